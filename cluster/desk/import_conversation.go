// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Conversation is a chat or ticket from another system, with its original times.
type Conversation struct {
	Department string
	Opened     Time
	Claimed    Time // when staff claimed the chat; 0 = never
	Ended      Time
	State      TicketState // of a ticket
	Subject    string      // of a ticket
	Name       string
	Email      string
	Staff      string // who handled it: an account, or a display name if they have none
	Tags       []string
	Score      uint64 // 1–5; 0 = none
	Comment    string
	PageURL    string
	Cc         []string `since:"5"` // of a ticket

	Fields   []FieldValue `since:"6"` // only options of the department's custom fields are kept
	FollowUp bool         `since:"6"` // list an unclaimed chat under Missed chats

	Refs []SourceRef `since:"7"`

	Channel Channel `since:"8"` // of a ticket: one of ImportableChannels, or "" for ChannelImported
	Helped  bool    `since:"8"` // of an unclaimed chat: an FAQ answered it
}

// ImportableChannels returns the channels that an imported ticket can have.
func ImportableChannels() []Channel {
	return []Channel{ChannelChat, ChannelEmail, ChannelForm, ChannelSMS}
}

// ImportedMessage is a message of a Conversation.
type ImportedMessage struct {
	At   Time
	From From
	By   string // an account, or a display name if the author has none
	Note bool   // only for staff
	Text string
}

// ImportConversation imports a conversation, or more of its messages. It doesn't ring or send mail,
// but the search indexes it. Everything that identifies the patron is left out if the department's
// retention period is over. A conversation that was imported before and then erased is Ended (Field
// "erased").
type ImportConversation struct {
	Import string
	At     uint64 // index of the conversation in the import
	After  uint64 // messages imported so far
	Last   bool   // these are its last messages
	Conversation
	Messages []ImportedMessage
}

func (x *ImportConversation) apply(s *state) (Result, error) {
	i, err := s.runningImport(x.Import)
	if err != nil {
		return Result{}, err
	}

	d := get[Department](s, departmentKey(x.Department))
	switch {
	case x.At >= i.Count || len(x.Messages) == 0:
		return Result{}, refuseField(Invalid, "at")
	case d == nil || d.NoStore || d.ID == PracticeDepartment || !s.mayImportInto(i, d):
		return Result{}, refuseField(Invalid, FieldDepartment)
	}

	if err := x.check(s, i); err != nil {
		return Result{}, err
	}

	ended := x.Ended
	if x.Ended != 0 && s.now.Sub(x.Ended) >= d.RetentionPeriod() {
		x = x.masked(d, s.meta.Level)
	}

	number := i.First + x.At
	if x.After > 0 && isErased(s.tx, number) {
		return Result{}, nil // it was erased after its first messages were imported
	}
	if x.After == 0 {
		if erased := erasedImport(s.tx, i.Kind, &x.Conversation); erased != 0 && erased != number {
			return Result{}, refuseErased()
		}
	}

	e := Event{Kind: ConversationImported, Department: d.ID, Ref: s.meta.Seq + 1, N: uint64(len(x.Messages))}
	var stored bool
	if i.Kind == ImportedTickets {
		e.Ticket = number
		stored = x.storeTicket(s, number, e.Ref)
	} else {
		e.Chat = number
		stored = x.storeChat(s, number, e.Ref, ended)
	}

	if !stored {
		return Result{}, nil // a duplicate command
	}

	s.meta.Seq += e.N // reserve a seq per message; one event announces them all
	result := s.emit(e)
	s.recordImported(i, number, &x.Conversation, x.Last)
	return result, nil
}

func (x *ImportConversation) isClosed(kind ImportKind) bool {
	return kind == ImportedChats || x.State == TicketClosed
}

// check refuses data that the records can't hold, and times later than the import.
func (x *ImportConversation) check(s *state, i *Import) error {
	if x.Opened <= 0 || max(x.Opened, x.Claimed, x.Ended) > i.At || x.isClosed(i.Kind) != (x.Ended != 0) {
		return refuseField(Invalid, "time")
	}

	for _, l := range x.Messages {
		if l.At <= 0 || l.At > i.At {
			return refuseField(Invalid, "time")
		}
		if l.From != FromPatron && l.From != FromStaff && l.From != FromSystem {
			return refuseField(Invalid, "from")
		}
		if err := firstError(checkBody(l.Text, FieldText, false), s.checkImportedStaff(l.By)); err != nil {
			return err
		}
	}

	for _, t := range x.Tags {
		if !isPlainText(t, 64) {
			return refuseField(Invalid, FieldTags)
		}
	}

	for _, a := range x.Cc {
		if err := checkEmail(a); err != nil {
			return err
		}
	}

	if x.Score > 5 {
		return refuseField(Invalid, "score")
	}
	if x.Channel != "" && !slices.Contains(ImportableChannels(), x.Channel) {
		return refuseField(Invalid, "channel")
	}

	return firstError(
		checkShort(x.Subject, FieldSubject, maxSubject),
		checkShort(x.Name, FieldName, 200),
		checkEmail(x.Email),
		s.checkImportedStaff(x.Staff),
		checkBody(x.Comment, "comment", true),
		checkShort(x.PageURL, "page_url", 2000),
	)
}

// checkImportedStaff validates an imported staff name. It refuses a valid but unused account name, because
// an account created with it later would gain access to the conversation.
func (s *state) checkImportedStaff(who string) error {
	if validName(who) && get[Staff](s, staffKey(who)) == nil {
		return refuseField(NotFound, FieldStaff)
	}
	return checkShort(who, FieldStaff, 200)
}

// masked returns the conversation without anything that identifies its patron.
func (x *ImportConversation) masked(d *Department, level uint64) *ImportConversation {
	m := *x
	mask := masker{level: level}
	mask.LearnNames(x.Name)
	mask.learnFields(d, x.Fields)
	mask.learnNumbers(x.Subject, FromPatron)
	for _, l := range x.Messages {
		mask.learnNumbers(l.Text, l.From)
	}

	m.Name = ""
	m.Email = ""
	m.Cc = nil
	m.PageURL = ""
	m.Subject = mask.Mask(x.Subject)
	m.Comment = mask.Mask(x.Comment)
	m.Messages = make([]ImportedMessage, len(x.Messages))
	for i, l := range x.Messages {
		l.Text = mask.Mask(l.Text)
		m.Messages[i] = l
	}

	m.Ended = 0 // marks it as already past retention
	return &m
}

// importedToken takes the place of the patron's token in imported chats.
const importedToken = "imported"

// storeChat appends the messages to their chat, with seqs starting at seq. It returns false if x.After
// doesn't match the messages already stored. ended is the value of x.Ended before masking.
func (x *ImportConversation) storeChat(s *state, number, seq uint64, ended Time) bool {
	chat := loadOr(s.tx, x.newChat(s, number, ended))
	if x.After != chat.MessageCount {
		return false
	}
	chat.ClosedAt = ended

	for n, l := range x.Messages {
		chat.MessageCount++
		message := &ChatMessage{
			Chat:   number,
			Number: chat.MessageCount,
			Seq:    seq + uint64(n),
			At:     l.At,
			From:   l.From,
			By:     l.By,
			Kind:   TextMessage,
		}

		if l.Note {
			message.Kind = NoteMessage
		}

		message.Text, _ = s.maskLiveCards(l.Text)
		put(s, message)
		switch {
		case l.From == FromPatron:
			chat.PatronSeq = message.Seq
		case l.From == FromStaff && !l.Note:
			chat.Answered = true
		}

		chat.Received = message.Seq
		chat.Shown = message.Seq
	}

	put(s, chat)
	return true
}

func (x *ImportConversation) newChat(s *state, number uint64, ended Time) *Chat {
	chat := &Chat{
		Number:     number,
		ID:         x.Import,
		Token:      importedToken,
		Department: x.Department,
		State:      Closed,
		Owner:      x.Staff,
		ClosedBy:   x.Staff,
		Name:       x.Name,
		Email:      x.Email,
		PageURL:    x.PageURL,
		Tags:       s.distinctTags(x.Department, x.Tags),
		Fields:     s.choiceValues(x.Department, x.Fields),
		Score:      x.Score,
		Comment:    x.Comment,
		Opened:     x.Opened,
		Queued:     x.Opened,
		Since:      x.Opened,
		ClaimedAt:  x.Claimed,
		ClosedAt:   ended,
		Masked:     x.Ended == 0,
	}

	if x.Claimed == 0 { // never claimed
		chat.State = Dismissed
		chat.MissedAt = chat.ClosedAt
		chat.Helped = x.Helped
	}
	if x.FollowUp && x.Claimed == 0 && !chat.Masked && !chat.Helped {
		chat.State = Missed
		chat.ClosedAt = 0
	}
	return chat
}

// storeTicket does the same as storeChat for a ticket.
func (x *ImportConversation) storeTicket(s *state, number, seq uint64) bool {
	s.queuePolicy = queueSilent
	t := get[Ticket](s, ticketKey(number))
	if t == nil {
		t = &Ticket{
			Number:     number,
			Department: x.Department,
			State:      x.State,
			Subject:    x.Subject,
			Name:       x.Name,
			Email:      x.Email,
			Assignee:   x.Staff,
			Tags:       s.distinctTags(x.Department, x.Tags),
			Opened:     x.Opened,
			Updated:    x.Opened,
			Fields:     s.choiceValues(x.Department, x.Fields),
			Acked:      true,
			Channel:    x.Channel,
		}

		t.addCc(x.Cc)
		if t.State == TicketClosed {
			t.ClosedAt = x.Ended
		} else if s.assigneeDeparted(t) {
			t.Assignee = ""
		}
	}

	if x.After != t.Entries {
		return false
	}

	for n, l := range x.Messages {
		t.Entries++
		t.Updated = max(t.Updated, l.At)
		e := &TicketEntry{
			Ticket: number,
			N:      t.Entries,
			Seq:    seq + uint64(n),
			At:     l.At,
			Kind:   EntryPublic,
			From:   l.From,
			By:     l.By,
		}

		switch {
		case l.From == FromSystem:
			e.Kind = EntrySystem
		case l.Note:
			e.Kind = EntryNote
		}

		e.Text, _ = s.maskLiveCards(l.Text)
		put(s, e)
		s.summarizeEntry(t, e)
	}

	if x.Last {
		s.inferWaits(t)
	}

	put(s, t)
	return true
}
