// SPDX-License-Identifier: Apache-2.0

package desk

// From identifies the side that wrote a line.
type From string

// The sides of a chat.
const (
	FromPatron From = "patron"
	FromStaff  From = "staff"
	FromSystem From = "system"
)

// LineKind is the type of a line.
type LineKind string

// The kinds of line.
const (
	TextLine LineKind = "text"
	NoteLine LineKind = "note" // staff only, never shown to patrons
	FileLine LineKind = "file" // a file; Text is its name, Reader.LineFile has the rest
)

// Line is an entry of a chat. Lines are numbered 1 to n within their chat, including notes.
type Line struct {
	Chat uint64
	Line uint64
	Seq  uint64 // seq of its LinePosted event
	At   Time
	From From
	By   string `departure:"history"` // account, for staff lines
	Kind LineKind
	ID   string // client-generated ID
	Text string `text:"words"`

	Redacted   bool // some of its text was removed
	CardMasked bool `since:"7"` // a payment card number was removed before it was stored

	// Holding marks a holding reply, such as "One moment, please". The patron keeps waiting.
	Holding bool `since:"6"`

	Answers AnswerSpan `since:"6"` // the part of Text that answers pre-chat questions
}

func (l *Line) table() Table        { return "line" }
func (l *Line) key() key            { return lineKey(l.Chat, l.Line) }
func lineKey(chat, line uint64) key { return key("").num(chat).num(line) }

// addLine appends a line to a chat and emits LinePosted. It masks card numbers; the reply's Value
// is "masked" then. The caller stores the chat.
func (s *state) addLine(chat *Chat, l Line) Result {
	chat.Lines++
	l.Chat = chat.Number
	l.Line = chat.Lines
	l.At = s.now
	s.displaceHeldByLine(&l)

	text, masked := s.maskLiveCards(l.Text)
	l.Text = text
	l.CardMasked = masked
	result := s.emitChat(chat, l.Kind != NoteLine, Event{
		Kind: LinePosted, Line: l.Line, Staff: l.By, Value: string(l.Kind), Session: s.env.Actor.Session,
	})

	l.Seq = result.Seq
	result.Line = l.Line
	add(s, &l)
	switch {
	case l.From == FromPatron:
		chat.PatronSeq = l.Seq
		chat.OutOfReach = false
		s.expectOwner(chat)
		s.stopSilenceTimer(chat)
	case l.From == FromStaff && l.Kind != NoteLine:
		if !chat.Answered && hasLeft(s.tx, chat) {
			s.markOutOfReach(chat)
		}

		chat.Answered = chat.Answered || !l.Holding
		if l.answers() {
			chat.Owed = false
			chat.Promise.Replied = chat.Promise.Until != 0
			if !chat.Promise.Replied {
				s.clearPromise(chat)
			}
			s.withdrawLateOffer(chat)
		}

		// A patron who is waiting for a promised reply is not silent.
		if chat.Promise.Until == 0 {
			s.startSilenceTimer(chat)
		}

		s.mailIfPatronLeft(chat)
	}

	if masked {
		result.Value = ResultMasked
	}
	return result
}

// PostLine adds a line to a chat: a patron's, a line by staff who own or have joined the chat, or a
// staff note.
type PostLine struct {
	Chat uint64
	ID   string // client-generated ID; may be empty for staff
	Kind LineKind
	Text string
	// Resend is a hash of id, addressee and body that the XMPP front end sets for lines with an id.
	// If the same account posted a line with the same Resend in a session that has ended, this is a
	// repeat (XEP-0198).
	Resend string

	Holding bool `since:"6"` // see Line.Holding; the front end decides
}

// asSent returns a copy without Holding, which can differ between retries.
func (x *PostLine) asSent() Command {
	sent := *x
	sent.Holding = false
	return &sent
}

func (x *PostLine) apply(s *state) (Result, error) {
	if err := firstError(checkText(x.Text, FieldText), checkIDs(x.ID, x.Resend)); err != nil {
		return Result{}, err
	}

	if s.env.Actor.Kind == PatronKind {
		chat, err := s.chat(x.Chat, WriteOwnChat)
		if err != nil {
			return Result{}, err
		}
		return s.addPatronText(chat, x.ID, x.Text)
	}

	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}
	return s.addStaffLine(x)
}

// addStaffLine adds a staff note or a staff message to the patron.
func (s *state) addStaffLine(x *PostLine) (Result, error) {
	var chat *Chat
	var err error
	kind := TextLine
	if x.Kind == NoteLine {
		kind = NoteLine
		chat, err = s.chat(x.Chat, AnnotateChat)
	} else {
		chat, err = s.writableChat(x.Chat)
	}

	if err != nil {
		return Result{}, err
	}

	result := s.addLine(chat, Line{
		From:    FromStaff,
		By:      s.env.Actor.ID,
		Kind:    kind,
		ID:      x.ID,
		Text:    x.Text,
		Holding: x.Holding && kind == TextLine,
	})
	put(s, chat)
	s.recordResend(x.Resend, result)
	return result, nil
}

// addPatronText adds a text line from the patron.
func (s *state) addPatronText(chat *Chat, id, text string) (Result, error) {
	return s.addPatronLine(chat, Line{Kind: TextLine, ID: id, Text: text})
}

// addPatronLine adds a line by the patron. It reopens a chat that was missed or closed recently.
func (s *state) addPatronLine(chat *Chat, l Line) (Result, error) {
	if chat.State == Closed {
		window := s.timeout(ClockReopen)
		if _, opens := s.env.Command.(*OpenChat); opens || chat.Ending == EndedSilent || chat.EndedWaiting() {
			window = s.timeout(ClockResumable)
		}
		if chat.Masked || chat.Ending == EndedBanned || s.now.Sub(chat.ClosedAt) >= window {
			return Result{}, chat.refuseOver()
		}
	}

	if chat.State == Dismissed || chat.State == Ticketed || chat.Masked {
		return Result{}, &Error{Code: Ended, At: chat.ClosedAt, Chat: chat.Number}
	}

	requeue := chat.State == Missed ||
		(chat.State == Closed && (chat.EndedWaiting() || len(sessionsOf(s.tx, chat.Owner)) == 0))
	if chat.State == Closed && chat.Ending != EndedAway {
		chat.Since = s.now // a new question starts a new wait
	}
	if chat.State == Closed && !requeue {
		s.reopenChat(chat)
	}

	chat.patronReturns(s.now)
	if requeue {
		s.requeueEnded(chat)
	}

	l.From = FromPatron
	result := s.addLine(chat, l)
	s.checkAddressCode(chat, l.Text)
	put(s, chat)
	return result, nil
}

// reopenChat returns an ended chat to its owner.
func (s *state) reopenChat(chat *Chat) Result {
	chat.ClosedAt = 0
	chat.ClosedBy = ""
	chat.State = Claimed
	chat.ToTag = false
	chat.Undo = Undo{}
	if chat.Ending == EndedSilent || chat.Ending == EndedBanned {
		chat.Ending = ""
	}

	s.stopTimers(chat.Number, DuePurge)
	put(s, chat)
	result := s.emitChat(chat, true, Event{Kind: ChatReopened, Staff: chat.Owner})
	if chat.Owner == "" || !s.connected(chat.Owner) {
		s.startOperatorTimers(chat)
		put(s, chat)
	}
	return result
}

// resend remembers a line by its content, so that a client that repeats it after a broken
// connection doesn't post it twice.
type resend struct {
	Account string `departure:"own"`
	Hash    string
	Session string
	Reply   Result
	At      Time
}

func resendKey(account, hash string) key { return key("").word(account).word(hash) }
func (r *resend) table() Table           { return "resend" }
func (r *resend) key() key               { return resendKey(r.Account, r.Hash) }
func (r *resend) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(r.At)))}}
}

// checkIDs validates a message's client-generated ID and Resend hash. Both may be empty.
func checkIDs(id, resend string) error {
	return firstError(checkShort(id, FieldID, 256), checkShort(resend, "resend", 64))
}

// resentReply returns the reply to the same line if it was posted in a session that has ended.
func (s *state) resentReply(hash string) (Result, bool) {
	if hash == "" {
		return Result{}, false
	}

	r := get[resend](s, resendKey(s.env.Actor.ID, hash))
	if r == nil || r.Session == s.env.Actor.Session || s.now.Sub(r.At) > s.timeout(ClockHeld) {
		return Result{}, false
	}
	if o := get[Session](s, key("").word(r.Session)); o != nil && o.Live() {
		return Result{}, false
	}
	return r.Reply, true
}

func (s *state) recordResend(hash string, result Result) {
	if hash != "" {
		put(s, &resend{Account: s.env.Actor.ID, Hash: hash, Session: s.env.Actor.Session, Reply: result, At: s.now})
	}
}
