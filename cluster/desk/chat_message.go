// SPDX-License-Identifier: Apache-2.0

package desk

// From identifies the side that wrote a message.
type From string

// The sides of a chat.
const (
	FromPatron From = "patron"
	FromStaff  From = "staff"
	FromSystem From = "system"
)

// ChatMessageKind is the type of a message.
type ChatMessageKind string

// The kinds of message.
const (
	TextMessage ChatMessageKind = "text"
	NoteMessage ChatMessageKind = "note" // staff only, never shown to patrons
	FileMessage ChatMessageKind = "file" // a file; Text is its name, Reader.ChatMessageFile has the rest
)

// ChatMessage is one message, note or file in a chat. Messages are numbered 1 to n within their chat,
// including notes.
type ChatMessage struct {
	Chat   uint64
	Number uint64
	Seq    uint64 // seq of its ChatMessagePosted event
	At     Time
	From   From
	By     string `departure:"history"` // account, for staff messages
	Kind   ChatMessageKind
	ID     string // client-generated ID
	Text   string `text:"words"`

	Redacted   bool // some of its text was removed
	CardMasked bool `since:"7"` // a payment card number was removed before it was stored

	// Holding marks a holding reply, such as "One moment, please". The patron keeps waiting.
	Holding bool `since:"6"`

	Answers PreChatSpan `since:"6"` // the part of Text that answers pre-chat questions

	seen uint64 // PostChatMessage.Seen, while the message is being added
}

func (m *ChatMessage) table() Table        { return "line" }
func (m *ChatMessage) key() key            { return chatMessageKey(m.Chat, m.Number) }
func chatMessageKey(chat, line uint64) key { return key("").num(chat).num(line) }

// addChatMessage appends a message to a chat and emits ChatMessagePosted. It masks card numbers; the
// result's Value is "masked" then. The caller stores the chat.
func (s *state) addChatMessage(chat *Chat, m ChatMessage) Result {
	chat.MessageCount++
	m.Chat = chat.Number
	m.Number = chat.MessageCount
	m.At = s.now
	s.displaceHeldByMessage(&m)

	text, masked := s.maskLiveCards(m.Text)
	m.Text = text
	m.CardMasked = masked
	result := s.emitChat(chat, m.Kind != NoteMessage, Event{
		Kind: ChatMessagePosted, MessageNumber: m.Number, Staff: m.By, Value: string(m.Kind), Session: s.env.Actor.Session,
	})

	m.Seq = result.Seq
	result.MessageNumber = m.Number
	add(s, &m)
	switch {
	case m.From == FromPatron:
		chat.notePatronMessage(m.Seq, m.seen)
		chat.OutOfReach = false
		s.expectOwner(chat)
		s.stopSilenceTimer(chat)
	case m.From == FromStaff && m.Kind != NoteMessage:
		if !chat.Answered && hasLeft(s.tx, chat) {
			s.markOutOfReach(chat)
		}

		chat.Answered = chat.Answered || !m.Holding
		if m.answers() {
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

// PostChatMessage adds a message to a chat: a patron's, one by staff who own or have joined the chat,
// or a staff note.
type PostChatMessage struct {
	Chat uint64
	ID   string // client-generated ID; may be empty for staff
	Kind ChatMessageKind
	Text string
	// Resend is a hash of id, addressee and body that the XMPP front end sets for messages with an id.
	// If the same account posted a message with the same Resend in a session that has ended, this is a
	// repeat (XEP-0198).
	Resend string

	Holding bool `since:"6"`  // see ChatMessage.Holding; the front end decides
	Danger  bool `since:"17"` // see Chat.Danger; the front end decides

	// Seen is the seq up to which a patron had seen the chat when they sent the message; 0 = all of it.
	Seen uint64 `since:"18"`
}

// asSent returns a copy without Holding and Danger, which can differ between retries.
func (x *PostChatMessage) asSent() Command {
	sent := *x
	sent.Holding = false
	sent.Danger = false
	return &sent
}

func (x *PostChatMessage) apply(s *state) (Result, error) {
	if err := firstError(checkText(x.Text, FieldText), checkIDs(x.ID, x.Resend)); err != nil {
		return Result{}, err
	}

	if s.env.Actor.Kind == PatronKind {
		chat, err := s.chat(x.Chat, WriteOwnChat)
		if err != nil {
			return Result{}, err
		}

		s.markDanger(chat, x.Danger)
		return s.addPatronMessage(chat, ChatMessage{Kind: TextMessage, ID: x.ID, Text: x.Text, seen: x.Seen})
	}

	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}
	return s.addStaffChatMessage(x)
}

// addStaffChatMessage adds a staff note or a staff message to the patron.
func (s *state) addStaffChatMessage(x *PostChatMessage) (Result, error) {
	var chat *Chat
	var err error
	kind := TextMessage
	if x.Kind == NoteMessage {
		kind = NoteMessage
		chat, err = s.chat(x.Chat, AnnotateChat)
	} else {
		chat, err = s.writableChat(x.Chat)
	}

	if err != nil {
		return Result{}, err
	}

	result := s.addChatMessage(chat, ChatMessage{
		From:    FromStaff,
		By:      s.env.Actor.ID,
		Kind:    kind,
		ID:      x.ID,
		Text:    x.Text,
		Holding: x.Holding && kind == TextMessage,
	})
	put(s, chat)
	s.recordResend(x.Resend, result)
	return result, nil
}

// addPatronMessage adds a message by the patron. It reopens a chat that was missed or closed recently.
func (s *state) addPatronMessage(chat *Chat, m ChatMessage) (Result, error) {
	if chat.State == Closed {
		window := s.timeout(TimeoutReopen)
		if _, opens := s.env.Command.(*OpenChat); opens || chat.CloseReason == EndedSilent || chat.EndedWaiting() {
			window = s.timeout(TimeoutResumable)
		}
		if chat.Masked || chat.CloseReason == EndedBanned || s.now.Sub(chat.ClosedAt) >= window {
			return Result{}, chat.refuseOver()
		}
	}

	if chat.State == Dismissed || chat.State == Ticketed || chat.Masked {
		return Result{}, &Error{Code: Ended, At: chat.ClosedAt, Chat: chat.Number}
	}

	requeue := chat.State == Missed ||
		(chat.State == Closed && (chat.EndedWaiting() || len(sessionsOf(s.tx, chat.Owner)) == 0))
	if chat.State == Closed && chat.CloseReason != EndedAway {
		chat.Since = s.now // a new question starts a new wait
	}
	if chat.State == Closed && !requeue {
		s.reopenChat(chat)
	}

	chat.patronReturns(s.now)
	if requeue {
		s.requeueEnded(chat)
	}

	m.From = FromPatron
	result := s.addChatMessage(chat, m)
	s.checkAddressCode(chat, m.Text)
	put(s, chat)
	return result, nil
}

// reopenChat returns an ended chat to its owner.
func (s *state) reopenChat(chat *Chat) Result {
	chat.ClosedAt = 0
	chat.ClosedBy = ""
	chat.State = Claimed
	chat.ToTag = false
	chat.Undo = ChatUndo{}
	if chat.CloseReason == EndedSilent || chat.CloseReason == EndedBanned {
		chat.CloseReason = ""
	}

	s.stopTimers(chat.Number, TimerPurge)
	put(s, chat)
	result := s.emitChat(chat, true, Event{Kind: ChatReopened, Staff: chat.Owner})
	if chat.Owner == "" || !s.connected(chat.Owner) {
		s.startOperatorTimers(chat)
		put(s, chat)
	}
	return result
}

// resend remembers a message by its content, so that a client that repeats it after a broken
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

// resentReply returns the result of the same message if it was posted in a session that has ended.
func (s *state) resentReply(hash string) (Result, bool) {
	if hash == "" {
		return Result{}, false
	}

	r := get[resend](s, resendKey(s.env.Actor.ID, hash))
	if r == nil || r.Session == s.env.Actor.Session || s.now.Sub(r.At) > s.timeout(TimeoutHeldText) {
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
