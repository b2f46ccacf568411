// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// Limits on automatic mail to one address: what forms and chats may cause in a day, and what mail may in an hour and a day.
const (
	acksByForm     = 3
	acksByMailHour = 3
	acksByMailDay  = 10
)

// OpenTicket opens a ticket, for a chat or by hand. From a chat it needs the patron's address: without one the patron is asked, the reply's
// Value is "pending", and the ticket is opened when SetContact brings it. A chat has one ticket: asking again answers the same number
// (Value "exists") and sets a subject that is given. Close does what CloseChat would.
type OpenTicket struct {
	Chat       uint64 // 0 = by hand
	Department string // "" = the chat's
	Subject    string // "" = the question's first words
	Name       string
	Email      string
	Text       string // by hand: what the patron asked. From a chat: a note
	Close      bool
	Tags       []string // of CloseChat
	Got        uint64   // of CloseChat
	Force      bool     // of CloseChat

	Answer string    `since:"4"` // mailed to the patron at once, who gets no acknowledgement then
	For    TicketFor `since:"4"`
}

// TicketFor says whose a new ticket is.
type TicketFor string

// Whose a new ticket can be. By default the ticket of a chat goes to the chat's owner, and any other to its department.
const (
	ForMaker      TicketFor = "maker"
	ForDepartment TicketFor = "department"
)

func (x *OpenTicket) apply(s *state) (Reply, error) {
	if err := s.authorize(OpenTickets, Object{}); err != nil {
		return Reply{}, err
	}
	if err := firstError(
		checkShort(x.Subject, "subject", maxSubject), checkShort(x.Name, "name", 200), checkEmail(x.Email), checkBody(x.Text, "text", true),
		checkBody(x.Answer, "answer", true),
	); err != nil {
		return Reply{}, err
	}
	if x.For != "" && x.For != ForMaker && x.For != ForDepartment {
		return Reply{}, refuseField(Invalid, "for")
	}
	if x.Department != "" && get[Department](s, departmentKey(x.Department)) == nil {
		return Reply{}, refuseField(NotFound, "department")
	}
	if x.Chat != 0 {
		return x.fromChat(s)
	}
	if x.Department == "" {
		return Reply{}, refuseField(Invalid, "department")
	}
	if x.Subject == "" && x.Text == "" {
		return Reply{}, refuseField(Invalid, "subject")
	}
	if err := s.checkHelper(x.Department, s.staffActor(), ""); err != nil {
		return Reply{}, refuseField(Invalid, "foreign")
	}
	x, err := x.atHome(s, x.Department)
	if err != nil {
		return Reply{}, err
	}
	subject := cmp.Or(x.Subject, firstWords(x.Text))
	t := s.newTicket(Ticket{Department: x.Department, Subject: subject, Name: x.Name, Email: x.Email, By: s.staffActor()})
	if x.Text != "" {
		s.addEntry(t, TicketEntry{Kind: EntryPublic, From: FromPatron, By: t.By, Text: x.Text})
	}
	if x.Answer == "" {
		s.acknowledge(t, t.Email, acksByForm, acksByForm)
	}
	if err := x.begin(s, t); err != nil {
		return Reply{}, err
	}
	return Reply{Seq: s.meta.Seq, Ticket: t.Number, Entry: t.Entries}, nil
}

// atHome returns the command as it holds for a partner: the ticket of another library's patron stays in the department whose chat they answered,
// and its people answer it. Nobody makes a chat another library's ticket. asked is the department that the patron turned to.
func (x *OpenTicket) atHome(s *state, asked string) (*OpenTicket, error) {
	home, me := *x, get[Staff](s, staffKey(s.staffActor()))
	partner := isPartner(s.tx, me, asked)
	if partner || x.Department != "" && s.leaves(asked, x.Department) {
		home.Department = asked
	}
	if !partner && (home.Department == "" || !isPartner(s.tx, me, home.Department)) {
		return &home, nil
	}
	if home.For = ForDepartment; x.Answer != "" {
		return nil, refuseField(NotAllowed, "partner")
	}
	return &home, nil
}

// begin gives a new ticket to its maker, if they want it, and sends their answer.
func (x *OpenTicket) begin(s *state, t *Ticket) error {
	if by := s.staffActor(); x.For == ForMaker && by != "" {
		s.assign(t, by, "")
	}
	if x.Answer != "" {
		t.Acked = true // the answer says as much
		put(s, t)
	}
	return x.answer(s, t, t.Number)
}

// answer sends the answer to the address that came with it, or else to the patron of the ticket asked, which goes on in t. Others whom
// that has in copy weren't named.
func (x *OpenTicket) answer(s *state, t *Ticket, asked uint64) error {
	if x.Answer == "" {
		return nil
	}
	var to []string
	if s.meta.Level >= level5 {
		own := s.loadTicket(asked)
		to = []string{cmp.Or(x.Email, own.Email)}
		own.list(to)
		put(s, own)
	}
	_, err := (&ReplyTicket{Ticket: t.Number, Text: x.Answer, State: TicketPending}).send(s, to)
	return err
}

// AnswersNewTickets reports whether the desk's feature level includes OpenTicket.Answer and For.
func (r Reader) AnswersNewTickets() bool {
	return FeatureLevel(r.src) >= level4
}

func (x *OpenTicket) fromChat(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}
	if err := chat.notPractice(); err != nil {
		return Reply{}, err
	}
	if x, err = x.atHome(s, chat.Department); err != nil {
		return Reply{}, err
	}
	if chat, err = x.closeChat(s, chat); err != nil {
		return Reply{}, err
	}
	x.giveContact(s, chat)
	t := ticketOf(s.tx, chat.Number)
	reply := Reply{Chat: chat.Number}
	switch {
	case t != nil:
		reply.Value = "exists"
		s.promiseMail(chat, x.Answer != "")
		s.endMissed(chat, s.staffActor())
		asked := t.Number
		if t = s.resolveTicket(t.Number); t == nil {
			return Reply{}, refuseField(NotFound, "ticket")
		}
		reply.Ticket = t.Number
		if s.meta.Level >= level3 && (x.Subject != "" || x.Text != "") { // the chat's staff may read it, others answer it
			if err := s.authorize(HandleTicket, ticketObject(s.tx, t)); err != nil {
				return Reply{}, err
			}
		}
		if x.Subject != "" && x.Subject != t.Subject {
			t.Subject = x.Subject
			s.saveTicket(t, "subject", "")
		}
		if err := x.answer(s, t, asked); err != nil {
			return Reply{}, err
		}
	case chat.Email == "" && x.Answer != "":
		return Reply{}, &Error{Code: NeedsEmail, Field: "email", Chat: chat.Number}
	case chat.Email == "":
		reply.Value = "pending"
		s.awaitAddress(chat, x)
	default:
		if t = s.newTicketFrom(chat, x.Department, x.Subject, s.staffActor()); x.Answer == "" {
			s.acknowledge(t, t.Email, acksByForm, acksByForm)
		}
		s.endMissed(chat, s.staffActor())
		if x.For == "" {
			s.keepTicket(t, chat, s.staffActor())
		}
		if err := x.begin(s, t); err != nil {
			return Reply{}, err
		}
		reply.Ticket, reply.Entry = t.Number, t.Entries
	}
	s.holdAnswer(chat)
	if t != nil && x.Text != "" {
		reply.Entry = s.addEntry(t, TicketEntry{Kind: EntryNote, From: FromStaff, By: s.staffActor(), Text: x.Text}).Entry
	}
	reply.Seq = s.meta.Seq
	return reply, nil
}

// giveContact stores a name and an address that come with the command.
func (x *OpenTicket) giveContact(s *state, chat *Chat) {
	if x.Name == "" && x.Email == "" {
		return
	}
	chat.Name = cmp.Or(x.Name, chat.Name)
	if x.Email != "" {
		chat.setEmail(x.Email)
	}
	put(s, chat)
	s.emitChat(chat, false, Event{Kind: ContactChanged})
}

// closeChat closes a claimed chat if Close is set. It comes first, so that the ticket is the last thing that the patron reads.
func (x *OpenTicket) closeChat(s *state, chat *Chat) (*Chat, error) {
	if !x.Close || chat.State != Claimed {
		return chat, nil
	}
	if _, err := (&CloseChat{Chat: x.Chat, Tags: x.Tags, Got: x.Got, Force: x.Force}).apply(s); err != nil {
		return nil, err
	}
	if chat = get[Chat](s, chatKey(x.Chat)); chat == nil {
		return nil, refuseField(NotFound, "chat")
	}
	return chat, nil
}

// endMissed ends a missed chat that has become a ticket.
func (s *state) endMissed(chat *Chat, by string) {
	if chat.State != Missed {
		return
	}
	chat.State, chat.ClosedAt, chat.ClosedBy = Ticketed, s.now, by
	put(s, chat)
}

// ticketFrom opens the ticket of a chat that has an address, and tells the patron its number.
func (s *state) ticketFrom(chat *Chat, department, subject, by string) *Ticket {
	t := s.newTicketFrom(chat, department, subject, by)
	s.acknowledge(t, t.Email, acksByForm, acksByForm)
	s.endMissed(chat, by)
	return t
}

// newTicketFrom opens the ticket of a chat that has an address. Its first entry stands for the question: the text is the chat's own.
func (s *state) newTicketFrom(chat *Chat, department, subject, by string) *Ticket {
	question := loadOr(s.tx, &Line{Chat: chat.Number, Line: 1}).Text
	department, subject = cmp.Or(department, chat.Department), cmp.Or(subject, firstWords(question))
	remove(s, &PendingTicket{Chat: chat.Number})
	s.stopTimers(chat.Number, DueAddress)
	t := s.newTicket(Ticket{
		Department: department, Subject: subject, Name: chat.Name, Email: chat.Email, Locale: chat.Locale, Chat: chat.Number, Tags: chat.Tags, By: by,
		Verified: chat.Verified, StandsIn: chat.FollowUp == InTicket,
	})
	if question != "" {
		if s.meta.Level >= level3 && !chat.NoStore { // the lines of a chat that isn't to be kept will be gone
			question = ""
		}
		s.addEntry(t, TicketEntry{Kind: EntryPublic, From: FromPatron, Text: question, Ref: chat.Number})
	}
	if s.meta.Level >= level5 {
		s.beginTicket(chat, t)
	}
	return t
}

// keepTicket assigns the ticket of a chat to the chat's owner, if they asked for it and leave it in the department. Somebody who signs out
// leaves tickets to others.
func (s *state) keepTicket(t *Ticket, chat *Chat, by string) {
	if s.meta.Level >= level4 && by != "" && by == chat.Owner && t.Department == chat.Department && s.mayKeep(by, t) {
		s.assign(t, by, "")
	}
}

// AskQuestion opens a ticket from the question form, without a chat. The front end keys it (KeyQuestion), so that a repeat answers the same
// number.
type AskQuestion struct {
	ID         string // the client's own id
	Department string
	Question   string
	Name       string
	Email      string
	Locale     string

	Blob     string     `since:"4"` // hash of a mail that has the files which came with the question; "" = none came
	BlobSize uint64     `since:"4"`
	Files    []MailFile `since:"4"`
}

func (x *AskQuestion) refers() []string { return []string{x.Blob} }

func (x *AskQuestion) apply(s *state) (Reply, error) {
	if err := firstError(
		checkText(x.Question, "question"), checkShort(x.Name, "name", 200), checkEmail(x.Email), checkShort(x.Locale, "locale", 35),
	); err != nil {
		return Reply{}, err
	}
	switch {
	case !plain(x.ID, 64):
		return Reply{}, refuseField(Invalid, "id")
	case x.Email == "":
		return Reply{}, refuseField(NeedsEmail, "email")
	case get[Department](s, departmentKey(x.Department)) == nil:
		return Reply{}, refuseField(NotFound, "department")
	case x.Blob != "" && !hexHash(x.Blob), (x.Blob == "") != (len(x.Files) == 0), len(x.Files) > maxFiles,
		slices.ContainsFunc(x.Files, func(f MailFile) bool { return !plain(f.Name, maxSubject) || checkShort(f.Type, "", 200) != nil }):
		return Reply{}, refuseField(Invalid, "file")
	}
	t := s.newTicket(Ticket{
		Department: x.Department, Subject: firstWords(x.Question), Name: x.Name, Email: x.Email, Locale: x.Locale,
	})
	t.Unread = 1
	s.addEntry(t, TicketEntry{
		Kind: EntryPublic, From: FromPatron, Name: x.Name, Email: x.Email, Text: x.Question, Blob: x.Blob, BlobSize: x.BlobSize, Files: x.Files,
	})
	s.acknowledge(t, t.Email, acksByForm, acksByForm)
	return Reply{Seq: s.meta.Seq, Ticket: t.Number, Entry: t.Entries}, nil
}

// TakesQuestionFiles reports whether the desk's feature level includes AskQuestion.Files.
func (r Reader) TakesQuestionFiles() bool {
	return FeatureLevel(r.src) >= level4
}

// KeyQuestion is the kind of key of AskQuestion; principal: "form", id: the client's.
const KeyQuestion = "question"

// maxSubject is the longest subject, in bytes: 200 runes of any script.
const maxSubject = 800
