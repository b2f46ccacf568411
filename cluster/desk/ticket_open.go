// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// Rate limits on acknowledgements to one address. The first applies to forms and chats, the others
// to incoming email.
const (
	formAcksPerDay  = 3
	mailAcksPerHour = 3
	mailAcksPerDay  = 10
)

// OpenTicket creates a ticket, manually or from a chat. If the chat has no email address, the
// patron is asked for one, the result's Value is "pending", and SetContact creates the ticket later.
// A chat has at most one ticket: a repeat returns its number (Value "exists") and updates the
// subject if one is given, and the address as SetContact does.
// Close also closes the chat, like CloseChat. For trainees, see
// ticket_trainee.go.
type OpenTicket struct {
	Chat        uint64 // 0 = no chat
	Department  string // "" = the chat's
	Subject     string // "" = the question's first words
	Name        string
	Email       string
	Text        string // the patron's question or, with Chat, a note
	Close       bool
	Tags        []string // passed to CloseChat
	SeenMessage uint64   // passed to CloseChat
	Force       bool     // passed to CloseChat

	Answer string          `since:"4"` // first reply, sent instead of an acknowledgement
	For    InitialAssignee `since:"4"`

	Question string `since:"6"` // ID of the RecordedQuestion that it follows up; ignored with Chat

	Assignee string `since:"6"` // account that gets a new ticket; overrides For

	// State is the resting state after Answer; "" = TicketPending. A ticket for a colleague or a
	// department stays open unless it is TicketClosed.
	State TicketState `since:"7"`

	Formatted bool `since:"7"` // Answer has markup; see TicketEntry.Formatted

	// Cc and Files require an Answer.
	Cc    []string `since:"7"`
	Files []string `since:"7"` // as ReplyWithFiles.Files

	Draft uint64 `since:"9"` // NewTicketDraft.Version of the form being sent, which must be current; 0 = none

	Holding bool `since:"9"` // as ReplyOptions.Holding

	// RemoveEmail removes the chat's address as SetContact does, so the patron is asked for another. It
	// excludes Email and Answer.
	RemoveEmail bool `since:"18"`
}

// FieldAnswer is the Error.Field for an invalid or missing OpenTicket.Answer.
const FieldAnswer = "answer"

// InitialAssignee selects the assignee of a new ticket.
type InitialAssignee string

// The values of InitialAssignee. By default, a chat's ticket is assigned to the chat's owner, and other
// tickets are left to their department.
const (
	ForCreator    InitialAssignee = "maker"
	ForDepartment InitialAssignee = "department"
)

func (x *OpenTicket) apply(s *state) (Result, error) {
	if err := checkDraftVersion(x.Draft, s.newTicketDraft().Version()); err != nil {
		return Result{}, err
	}

	if !mayOpenTicket(s.tx, s.actor(), get[Chat](s, chatKey(x.Chat))) {
		return Result{}, refuse(NotAllowed)
	}

	if err := firstError(
		checkShort(x.Subject, FieldSubject, maxSubject),
		checkShort(x.Name, FieldName, 200),
		checkEmail(x.Email),
		checkBody(x.Text, FieldText, true),
		checkBody(x.Answer, FieldAnswer, len(x.Cc)+len(x.Files) == 0),
		checkCc(x.Cc),
	); err != nil {
		return Result{}, err
	}

	if x.For != "" && x.For != ForCreator && x.For != ForDepartment {
		return Result{}, refuseField(Invalid, FieldFor)
	}
	if x.Department != "" && get[Department](s, departmentKey(x.Department)) == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if isArchived(s.tx, x.Department) {
		return Result{}, refuseField(Invalid, FieldArchived)
	}
	if x.Chat != 0 {
		chat, allowed := s.visibleChat(x.Chat, AnnotateChat)
		if allowed && s.lockedOut(x.Assignee, &Ticket{Chat: x.Chat, Department: cmp.Or(x.Department, chat.Department)}) {
			return Result{}, refuseField(NotAllowed, FieldUrgentAssignee)
		}

		result, err := x.fromChat(s)
		answered := err == nil && result.Ticket != 0 && x.Answer != "" && !x.Holding
		if answered {
			if chat = get[Chat](s, chatKey(x.Chat)); chat.Offer.Late && chat.Owner == s.staffActor() {
				s.withdrawLateOffer(chat)
				put(s, chat)
				result.Seq = s.meta.Seq
			}
		}
		return result, err
	}
	if x.Department == "" {
		return Result{}, refuseField(Invalid, FieldDepartment)
	}

	if x.Subject == "" && x.Text == "" {
		return Result{}, refuseField(Invalid, FieldSubject)
	}
	if err := s.checkTransferTarget(x.Department, s.staffActor(), ""); err != nil {
		return Result{}, refuseField(Invalid, FieldForeign)
	}

	x, err := x.scopedToLibrary(s, x.Department)
	if err != nil {
		return Result{}, err
	}

	subject := cmp.Or(x.Subject, firstWords(x.Text))
	t := s.newTicket(Ticket{
		Department: x.Department,
		Subject:    subject,
		Name:       x.Name,
		Email:      x.Email,
		By:         s.staffActor(),
	})
	s.linkQuestion(t, x.Question)

	if x.Text != "" {
		s.addEntry(t, TicketEntry{Kind: EntryPublic, From: FromPatron, By: t.By, Text: x.Text})
	}
	if x.Answer == "" {
		s.acknowledge(t, t.Email, formAcksPerDay, formAcksPerDay)
	}
	if err := x.assignAndAnswer(s, t, t.Department); err != nil {
		return Result{}, err
	}

	return Result{Seq: s.meta.Seq, Ticket: t.Number, Entry: t.Entries}, nil
}

// scopedToLibrary returns a copy of the command that keeps the ticket in the patron's library. origin is the
// department that the patron contacted. A partner library's staff can create a ticket only there,
// and must leave the reply to its own staff.
func (x *OpenTicket) scopedToLibrary(s *state, origin string) (*OpenTicket, error) {
	if err := s.checkAssignee(x.Assignee, origin); err != nil {
		return nil, err
	}

	scoped := *x
	me := get[Staff](s, staffKey(s.staffActor()))
	partner := isPartner(s.tx, me, origin)
	if partner || (x.Department != "" && s.leavesLibrary(origin, x.Department)) {
		scoped.Department = origin
	}
	if !partner && (scoped.Department == "" || !isPartner(s.tx, me, scoped.Department)) {
		return &scoped, nil
	}

	scoped.For = ForDepartment
	scoped.Assignee = ""
	if x.Answer != "" {
		return nil, refuseField(NotAllowed, FieldPartner)
	}
	return &scoped, nil
}

// checkAssignee returns an error unless account is "" or can be assigned a department's tickets.
func (s *state) checkAssignee(account, department string) error {
	if err := s.checkAssigneeRole(account); err != nil {
		return err
	}
	return s.checkTransferTarget(department, account, "")
}

// checkAssigneeRole returns an error unless account is "" or can be assigned tickets. Error.Staff is
// set if only their role prevents it.
func (s *state) checkAssigneeRole(account string) error {
	switch p := get[Staff](s, staffKey(account)); {
	case account == "" || p.worksAs(RoleOperator):
		return nil
	case p.enabled():
		return &Error{Code: NotFound, Field: FieldTo, Staff: account}
	}
	return refuseField(NotFound, FieldTo)
}

// assignIfAllowed assigns a new ticket, unless the account has lost access since it was chosen.
func (s *state) assignIfAllowed(t *Ticket, account string) {
	if s.checkAssignee(account, t.Department) == nil && !s.lockedOut(account, t) {
		s.assignByStaff(t, account, "")
	}
}

// assignAndAnswer assigns a new ticket as requested, and sends the first reply. origin is the
// department where the question was asked.
func (x *OpenTicket) assignAndAnswer(s *state, t *Ticket, origin string) error {
	if x.Assignee != "" {
		s.assignIfAllowed(t, x.Assignee)
	} else if by := s.staffActor(); x.For == ForCreator && by != "" && !s.lockedOut(by, t) {
		s.assign(t, by, "")
	}

	s.handOverNewTicket(t, origin)
	if x.Answer != "" {
		if x.For == ForDepartment {
			t.HandedOverBy = t.By
		}
		t.Acked = true // the reply doubles as the acknowledgement
		put(s, t)
	}
	return x.answer(s, t, t.Number, snoozeValues{})
}

// answer sends x.Answer to x.Email or else to the requester of the ticket original, whose merge
// root is t, and to x.Cc. Other Cc addresses are left out, because the author was not shown them.
// snooze is what t had before the chat's wait moved to it. It resumes if the reply ends that wait.
func (x *OpenTicket) answer(s *state, t *Ticket, original uint64, snooze snoozeValues) error {
	if x.Answer == "" {
		return nil
	}

	undo := s.beginSend(t.Number, x.State, append([]string{x.Email}, x.Cc...))
	own := s.loadTicket(original)
	to := []string{cmp.Or(x.Email, own.Email)}
	own.addListed(to)
	own.addCc(x.Cc)
	if !allParticipate([]*Ticket{own}, x.Cc) {
		return refuseField(Busy, FieldCc)
	}

	to = append(to, x.Cc...)
	put(s, own)

	files, err := s.filesToAttach(t, x.Files)
	if err != nil {
		return err
	}

	answer := &ReplyTicket{Ticket: t.Number, Text: x.Answer, State: cmp.Or(x.State, TicketPending), Formatted: x.Formatted}
	answer.Holding = x.Holding
	result, err := answer.send(s, to)
	if err != nil {
		return err
	}

	woken := snooze.Until != 0 && t.SnoozedUntil == 0 && x.State != TicketClosed
	if woken && s.loadTicket(original).requesterWait() == nil {
		s.setSnooze(t, snooze)
		put(s, t)
	}

	s.finishSend(undo, result)
	if len(files) > 0 {
		s.attachUploads(result, files)
	}
	return nil
}

func (x *OpenTicket) fromChat(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}
	if err := chat.checkNotPractice(); err != nil {
		return Result{}, err
	}

	switch {
	case x.RemoveEmail && x.Email != "":
		return Result{}, refuseField(Invalid, FieldEmail)
	case x.RemoveEmail && x.Answer != "":
		return Result{}, &Error{Code: NeedsEmail, Field: FieldEmail, Chat: chat.Number}
	}

	trainee := !Can(s.actor(), OpenTickets, AccessObject{})
	if trainee {
		if x, err = x.leftToDepartment(s); err != nil {
			return Result{}, err
		}
	}

	x, err = x.scopedToLibrary(s, chat.Department)
	if err != nil {
		return Result{}, err
	}

	chat, err = x.closeChat(s, chat)
	if err != nil {
		return Result{}, err
	}

	x.inheritPending(s) // x is a copy by now
	previous := chat.Email
	x.updateContact(s, chat)
	if x.RemoveEmail {
		s.removeEmail(chat)
	}

	t := ticketOf(s.tx, chat.Number)
	result := Result{Chat: chat.Number}
	switch {
	case t != nil && !t.canTakeOver(chat):
		result.Value = ResultExists
		if x.Email != "" {
			s.correctAddress(t, chat, previous)
		}

		var snooze snoozeValues
		if root := s.resolveTicket(t.Number); root != nil {
			snooze = valuesOf(root).Snooze
		}

		s.promiseMail(chat, x.Answer != "")
		if trainee {
			s.reopenForTrainee(chat)
		}

		if chat.EmailRemoved() && patronAddress(s.tx, chat) == "" {
			s.askContact(chat)
			s.emitChat(chat, true, Event{Kind: ContactWanted, Staff: s.staffActor()})
		}

		s.endMissed(chat, s.staffActor())
		original := t.Number
		t = s.resolveTicket(t.Number)
		if t == nil {
			return Result{}, refuseField(NotFound, FieldTicket)
		}

		result.Ticket = t.Number
		// Staff who can read the chat are not necessarily allowed to change its ticket.
		if x.Subject != "" || x.Text != "" {
			if err := s.authorize(HandleTicket, ticketObject(s.tx, t)); err != nil {
				return Result{}, err
			}
		}

		if x.Subject != "" && x.Subject != t.Subject {
			t.Subject = s.maskNewSubject(x.Subject)
			s.saveTicket(t, ValueSubject, "")
		}
		if err := x.answer(s, t, original, snooze); err != nil {
			return Result{}, err
		}
	case chat.Email == "" && x.Answer != "":
		return Result{}, &Error{Code: NeedsEmail, Field: FieldEmail, Chat: chat.Number}
	case chat.Email == "":
		result.Value = ResultPending
		s.awaitAddress(chat, x)
	default:
		if t == nil {
			t = s.newTicketFrom(chat, x.Department, x.Subject, s.staffActor())
		} else {
			t = s.takeOverQuietTicket(chat, x.Department, x.Subject)
		}

		if x.Answer == "" {
			s.acknowledge(t, t.Email, formAcksPerDay, formAcksPerDay)
		}

		s.endMissed(chat, s.staffActor())
		if x.For == "" && x.Assignee == "" {
			s.assignToChatOwner(t, chat, s.staffActor())
		}
		if err := x.assignAndAnswer(s, t, chat.Department); err != nil {
			return Result{}, err
		}

		result.Ticket = t.Number
		result.Entry = t.Entries
	}

	s.scheduleAnswerMail(chat)
	if t != nil && x.Text != "" {
		result.Entry = s.addEntry(t, TicketEntry{
			Kind: EntryNote,
			From: FromStaff,
			By:   s.staffActor(),
			Text: x.Text,
		}).Entry
	}

	result.Seq = s.meta.Seq
	return result, nil
}

// updateContact copies the command's name and email address to the chat.
func (x *OpenTicket) updateContact(s *state, chat *Chat) {
	if x.Name == "" && x.Email == "" {
		return
	}

	renamePatron(chat, cmp.Or(x.Name, chat.Name))
	if x.Email != "" {
		s.setChatEmail(chat, x.Email)
		s.noteStaffAddress(chat)
	}

	put(s, chat)
	s.emitChat(chat, false, Event{Kind: ContactChanged})
}

// closeChat closes a claimed chat if Close is set. It comes first, so that the ticket is the last
// thing that the patron reads.
func (x *OpenTicket) closeChat(s *state, chat *Chat) (*Chat, error) {
	if !x.Close || chat.State != Claimed {
		return chat, nil
	}

	closing := &CloseChat{Chat: x.Chat, Tags: x.Tags, SeenMessage: x.SeenMessage, Force: x.Force}
	if _, err := closing.apply(s); err != nil {
		return nil, err
	}

	chat = get[Chat](s, chatKey(x.Chat))
	if chat == nil {
		return nil, refuseField(NotFound, FieldChat)
	}
	return chat, nil
}

// endMissed ends a missed chat that has become a ticket.
func (s *state) endMissed(chat *Chat, by string) {
	if chat.State != Missed {
		return
	}
	chat.State = Ticketed
	chat.ClosedAt = s.now
	chat.ClosedBy = by
	put(s, chat)
}

// ticketFrom creates the ticket of a chat that has an email address, and acknowledges it.
func (s *state) ticketFrom(chat *Chat, department, subject, by string) *Ticket {
	t := s.newTicketFrom(chat, department, subject, by)
	s.acknowledge(t, t.Email, formAcksPerDay, formAcksPerDay)
	s.endMissed(chat, by)
	return t
}

// newTicketFrom creates the ticket of a chat that has an email address. Its first entry refers to
// the chat's opening question instead of copying it.
func (s *state) newTicketFrom(chat *Chat, department, subject, by string) *Ticket {
	question := loadOr(s.tx, &ChatMessage{Chat: chat.Number, Number: 1})
	department = cmp.Or(department, chat.Department)
	subject = cmp.Or(subject, firstWords(question.Text))
	unanswered := chat.MissedAndNotBack() || chat.FollowUp == WaitInTicket
	promisedInChat := s.owesTicket(chat) && chat.ClaimedAt != 0
	wrappedUp := chat.Undecided && by != "" && by == chat.Owner

	remove(s, &PendingTicket{Chat: chat.Number})
	s.stopTimers(chat.Number, TimerAddress)

	t := s.newTicket(Ticket{
		Department: department,
		Subject:    subject,
		Name:       chat.Name,
		Email:      chat.Email,
		Locale:     chat.Locale,
		Chat:       chat.Number,
		Tags:       s.movedTags(chat.Tags, chat.Department, department),
		Fields:     s.choiceValues(department, chat.Fields),
		By:         by,
		Verified:   chat.Verified,
		StandsIn:   chat.FollowUp == WaitInTicket,
		Missed:     unanswered && !promisedInChat && !wrappedUp,
	})

	if question.Text != "" {
		e := TicketEntry{Kind: EntryPublic, From: FromPatron, Ref: chat.Number, Answers: question.Answers}
		if chat.NoStore { // NoStore messages get purged, so those are copied
			e.Text = question.Text
		}
		s.addEntry(t, e)
	}

	s.beginTicket(chat, t)
	return t
}

// assignToChatOwner assigns a chat's ticket to the chat's owner, if they requested it and it stays in the
// department. It is not used at sign-out, where tickets are left to colleagues.
func (s *state) assignToChatOwner(t *Ticket, chat *Chat, by string) {
	requestedByOwner := by != "" && by == chat.Owner
	if requestedByOwner && t.Department == chat.Department && s.mayKeepTicket(by, t) {
		s.assign(t, by, "")
	}
}

// AskQuestion creates a ticket from the question form. The front end sets an idempotency key
// (KeyQuestion), so that a retry returns the same number. If an OptionRoute sends the ticket to another
// department, the result's Value is its ID.
type AskQuestion struct {
	ID         string // the client's own id
	Department string
	Question   string
	Name       string
	Email      string
	Locale     string

	Blob     string     `since:"4"` // hash of an email that contains the attachments; "" = none
	BlobSize uint64     `since:"4"`
	Files    []MailFile `since:"4"`

	Answers    []FieldValue `since:"6"` // to the pre-chat questions
	FieldLines uint64       `since:"7"` // as OpenChat.FieldLines
	Subject    string       `since:"7"` // "" = the question's first words

	ExtraLines uint64 `since:"8"` // see PreChatSpan.Extra

	Staff string `since:"18"` // the account that the patron asks for
}

// asSent returns a copy without Staff, so that a retry compares equal even if they have withdrawn meanwhile.
func (x *AskQuestion) asSent() Command {
	sent := *x
	sent.Staff = ""
	return &sent
}

func (x *AskQuestion) fileHashes() []string { return []string{x.Blob} }

func (x *AskQuestion) apply(s *state) (Result, error) {
	textErr := checkText(x.Question, "question")
	if textErr != nil && x.FieldLines > 0 { // fields do not count towards MaxText
		textErr = checkBody(x.Question, "question", false)
	}

	if err := firstError(
		textErr,
		checkShort(x.Subject, FieldSubject, maxSubject),
		checkShort(x.Name, FieldName, 200),
		checkEmail(x.Email),
		checkShort(x.Locale, "locale", 35),
	); err != nil {
		return Result{}, err
	}

	form := loadOr(s.tx, &Department{ID: intakeDepartment(s.tx, x.Department)})
	invalidFile := func(f MailFile) bool { return !isPlainText(f.Name, maxSubject) || checkShort(f.Type, "", 200) != nil }
	switch {
	case !isPlainText(x.ID, 64):
		return Result{}, refuseField(Invalid, FieldID)
	case x.Email == "" && !form.EmailOptional:
		return Result{}, refuseField(NeedsEmail, FieldEmail)
	case get[Department](s, departmentKey(x.Department)) == nil, !takesQuestions(s.tx, x.Department):
		return Result{}, refuseField(NotFound, FieldDepartment)
	case x.Blob != "" && !isHexHash(x.Blob), (x.Blob == "") != (len(x.Files) == 0), len(x.Files) > maxFiles,
		slices.ContainsFunc(x.Files, invalidFile):
		return Result{}, refuseField(Invalid, FieldFile)
	}

	t := s.fileBlockedPost(x, form)
	if t == nil {
		t = x.open(s, "")
		if !form.NoUnverifiedAck { // even if the ticket was routed to another department
			s.acknowledge(t, t.Email, formAcksPerDay, formAcksPerDay)
		}
	}

	result := Result{Seq: s.meta.Seq, Ticket: t.Number, Entry: t.Entries}
	if t.Department != form.ID {
		result.Value = t.Department
	}
	return result, nil
}

// open creates and routes the ticket for a valid question. An assignee overrides the account that the patron
// asked for, which overrides the route's.
func (x *AskQuestion) open(s *state, assignee string) *Ticket {
	form := loadOr(s.tx, &Department{ID: intakeDepartment(s.tx, x.Department)})
	answers := s.preChatAnswers(form.ID, x.Answers)
	department, routedTo, tags := s.routeOf(form, answers)
	asked := x.askedAssignee(s, form.ID, department)
	assignee = cmp.Or(assignee, asked, routedTo)

	t := s.newTicket(Ticket{
		Department: department,
		Subject:    cmp.Or(x.Subject, firstWords(x.Question)),
		Name:       x.Name,
		Email:      x.Email,
		Locale:     x.Locale,
		Tags:       tags,
		AskedFor:   asked != "",
	})

	t.Unread = 1
	t.Fields = answers
	s.addEntry(t, x.entry(s, form))

	if assignee != "" {
		s.assign(t, assignee, "")
		s.cover(t)
	}
	return t
}

// entry returns the ticket entry for a question that was asked on a department's form.
func (x *AskQuestion) entry(s *state, form *Department) TicketEntry {
	return TicketEntry{
		Kind:     EntryPublic,
		From:     FromPatron,
		Name:     x.Name,
		Email:    x.Email,
		Text:     x.Question,
		Answers:  s.locateAnswers(form.ID, x.Question, x.FieldLines, x.ExtraLines),
		Blob:     x.Blob,
		BlobSize: x.BlobSize,
		Files:    x.Files,
	}
}

// KeyQuestion is the IdempotencyKey.Kind of AskQuestion. The principal is "form", and the client chooses the
// ID.
const KeyQuestion = "question"

// maxSubject is the longest subject, in bytes: 200 runes of any script.
const maxSubject = 800
