// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/audience"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

func isUnassigned(ticket *desk.Ticket, _ string) bool { return ticket.Assignee == "" }
func isAssignee(ticket *desk.Ticket, me string) bool  { return ticket.Assignee == me }
func isOpen(ticket *desk.Ticket, _ string) bool       { return ticket.State != desk.TicketClosed }

const (
	varAddress  = "address"
	varAssignTo = "whose"
	varAnswer   = "answer"
	varStatus   = "status"

	// varShownAddress is a hidden field that tells an emptied address from one that the form never had.
	varShownAddress = varShown + varAddress
)

const notCreated = "Not created"

const sendAnywayLabel = "Send the reply even if it seems meant for a colleague"

// assignByDepartment is the form value that assigns a ticket to the sender only if it stays
// in the chat's department. An existing ticket keeps its assignee.
const assignByDepartment = "auto"

// ticketFields builds the new-ticket form, prefilled from the current chat if there is one.
func ticketFields(s *formView) []Field {
	f := Field{Var: varTo, Label: "Department", Type: ListSingle, Required: s.place.isBot()}
	views := s.activeDepartments()
	canReply := true
	if s.chat != nil {
		partner := s.r.IsPartner(s.chat.Department)
		home := s.r.LibraryOf(s.chat.Department)
		canReply = !partner // the ticket goes to the patron's own library, which answers it
		views = slices.DeleteFunc(views, func(v desk.DepartmentView) bool {
			return home != nil && v.ID != s.chat.Department && (partner || !slices.Contains(home.Departments, v.ID))
		})
	}

	for _, v := range views {
		f.Options = append(f.Options, Option{Label: wording.OneLine(v.Name), Value: v.ID})
	}

	address := Field{Var: varAddress, Label: "Patron's email address", Type: TextSingle}
	subject := textField("Subject", s.place.isBot())
	switch {
	case s.chat != nil:
		f.Values = []string{s.r.IntakeDepartment(s.chat.Department)}
		if to := s.r.ReplyAddress(s.chat); to.Ticket != 0 {
			// A value would be copied to the chat, whose patron may be a different person.
			hint := "leave empty for the ticket's"
			if to.Email != "" {
				hint += ": " + wording.Inline(to.Email, 254)
			}
			if to.Proposed {
				hint += "; " + wording.Inline(s.chat.Email, 254) + " awaits approval"
			}
			address.Label += " (" + hint + ")"
		} else if s.chat.Email != "" {
			address.Values = []string{s.chat.Email}
		}
		if typed := s.r.TypedEmails(s.chat); len(typed) > 0 {
			// They may be someone else's, such as an employer's.
			address.Label += " (mentioned in the chat: " + wording.List(typed) + ")"
		}
		if s.chat.NoStore {
			subject.Label += " (this chat is not kept, but the ticket will be)"
		}
		if m, err := s.r.ChatMessage(s.chat.Number, 1); err == nil && wording.OneLine(m.Text) != "" {
			subject.Values = []string{wording.FirstWords(wording.OneLine(m.Body()), maxTicketSubject)}
		}
	case len(s.ownDepts) > 0:
		f.Values = []string{s.r.IntakeDepartment(s.ownDepts[0])}
	}

	if !s.r.CanOpenTicket(nil) { // a trainee's ticket is left to the chat's department
		if s.chat != nil && s.r.TicketNumberOf(s.chat) != 0 {
			address.Label += fmt.Sprintf(" (this chat is already ticket %d)", s.r.TicketNumberOf(s.chat))
			return []Field{address}
		}
		subject.Required = false
		return []Field{address, subject}
	}
	if !canReply {
		return []Field{address, subject, f}
	}

	assignTo := Field{
		Var:      varAssignTo,
		Label:    "Assigned to",
		Type:     ListSingle,
		Required: true,
		Values:   []string{string(desk.ForCreator)},
		Options: []Option{
			{Label: "Me", Value: string(desk.ForCreator)}, {Label: "Unassigned", Value: string(desk.ForDepartment)},
		},
	}

	if s.chat != nil && len(f.Options) > 1 {
		automatic := Option{Label: "Me, unless it changes department", Value: assignByDepartment}
		assignTo.Options = slices.Insert(assignTo.Options, 0, automatic)
		assignTo.Values = []string{assignByDepartment}
	}
	if len(f.Values) > 0 {
		colleagues, more := assigneeOptions(s, f.Values[0])
		assignTo.Options = append(assignTo.Options, colleagues...)
		if more {
			assignTo.Label += " (if a colleague is not listed, assign it afterwards)"
		}
	}

	answer := Field{Var: varAnswer, Label: "Reply (optional, sent by email)", Type: TextMulti}
	sendAnyway := Field{Var: audience.Field, Label: sendAnywayLabel, Type: Boolean, Values: []string{"0"}}
	return []Field{address, subject, f, assignTo, answer, statusField(), sendAnyway}
}

// ownTicketOf is like desk.Reader.TicketOf, but does not follow merges. It returns nil on error.
func ownTicketOf(r desk.Reader, chat uint64) *desk.Ticket {
	root, err := r.TicketOf(chat)
	if err != nil {
		return nil
	}

	for _, number := range append([]uint64{root.Number}, root.Parts...) {
		if t, err := r.UnmergedTicket(number); err == nil && t.Chat == chat {
			return t
		}
	}
	return nil
}

// statusField asks for a new ticket's status after its first reply. It defaults to open, because
// that reply often just announces the answer.
func statusField() Field {
	return Field{
		Var:      varStatus,
		Label:    "Status after sending the reply",
		Type:     ListSingle,
		Required: true,
		Values:   []string{string(desk.TicketOpen)},
		Options: []Option{
			{Label: "Open", Value: string(desk.TicketOpen)},
			{Label: "Waiting for patron", Value: string(desk.TicketPending)},
			{Label: "Closed", Value: string(desk.TicketClosed)},
		},
	}
}

// assigneeByDepartment resolves assignByDepartment.
func (cc *commandContext) assigneeByDepartment(x *ticketops.NewTicket) desk.InitialAssignee {
	if chat, _ := cc.chat(x.Chat); chat != nil && x.Department != "" && x.Department != chat.Department {
		return desk.ForDepartment
	}
	return desk.ForCreator
}

// maxAssigneeOptions limits the colleagues listed in the new-ticket form.
const maxAssigneeOptions = 100

// assigneeOptions lists the sender's colleagues in a department. Each value is "@" and an account.
// more reports whether the list is truncated.
func assigneeOptions(s *formView, department string) (options []Option, more bool) {
	staff, more := s.r.EnabledStaffOf(department, desk.RoleOperator, maxAssigneeOptions)
	for _, p := range staff {
		if p.Account != s.me {
			options = append(options, Option{Label: wording.OneLine(p.Name) + s.awaySuffix(p), Value: "@" + p.Account})
		}
	}
	return options, more
}

// maxTicketSubject limits the length of a subject derived from the patron's question.
const maxTicketSubject = 80

// readTicketForm converts the new-ticket form to command arguments.
func readTicketForm(inv *invocation, v formValues) string {
	var out []string
	if d := v.first(varTo); d != "" {
		out = append(out, "#"+strings.TrimPrefix(wording.OneLine(d), "#"))
	}

	inv.email = wording.OneLine(v.first(varAddress))
	inv.noEmail = inv.email == "" && v.first(varShownAddress) != ""
	if inv.email != "" {
		out = append(out, inv.email)
	}

	inv.args = strings.Join(append(out, v.line(varText)), " ")
	inv.answer = strings.TrimSpace(v.text(varAnswer))
	inv.checkAnswer = !v.checked(audience.Field)
	inv.status = desk.TicketState(v.first(varStatus))
	inv.assignTo = desk.InitialAssignee(v.first(varAssignTo))
	return ""
}

// createTicket opens a ticket, optionally from a chat. Every answer includes the chat number, so
// that the ticket isn't confused with another chat's.
func createTicket(cc *commandContext, inv invocation) Response {
	trainee := !cc.canOpenTicket(nil)
	if trainee && inv.chat == 0 {
		return cc.askForTarget(inv)
	}

	x, why := cc.parseTicketArgs(inv)
	if why != "" {
		a := cc.refusef(notCreated, "%s", why)
		if inv.chat != 0 || inv.fromForm {
			return a
		}
		return a.withSteps(cc.exampleStep("Create one from a chat", "ticket", "NUMBER"),
			cc.formStep("Create one without a chat", "ticket", 0, "DEPARTMENT EMAIL SUBJECT"))
	}

	x.RemoveEmail = inv.noEmail && inv.chat != 0 && x.Email == ""

	doubts := get(cc, func(r desk.Reader) audience.ConfirmationReasons {
		return MissingFromReply(r, inv.chat, inv.answer, nil)
	})
	doubts.Passage = cc.passageForColleagues(inv.chat, inv.answer)
	if inv.checkAnswer && doubts.Question() != "" {
		question := cc.refusef(notCreated, "%s Edit the reply, or tick the last box to send it anyway.", doubts.Question())
		question.Unsent = inv.answer
		question.Field = audience.Field
		return question
	}

	notMoved := ""
	if chat, _ := cc.chat(inv.chat); trainee && chat != nil && x.Department != "" && x.Department != chat.Department {
		notMoved = "Trainees can't choose another department, but a colleague can move it."
		x.Department = ""
	}

	x.Answer = inv.answer
	x.State = inv.status
	x.For = inv.assignTo
	if x.For == assignByDepartment {
		x.For = cc.assigneeByDepartment(x)
	}

	colleague, forColleague := strings.CutPrefix(string(inv.assignTo), "@")
	if forColleague {
		x.Assignee = colleague
	}

	// Pass on an invalid address from the form, so that it is refused instead of becoming the subject.
	x.Email = cmp.Or(x.Email, inv.email)

	earlier := cc.earlierTicket(inv.chat)
	before := cc.redirection(inv.chat, 0).Entries
	created, err := cc.ticketOps().Create(cc.ctx, *x)
	response, ok := cc.outcome(inv, created.Result, err, notCreated)
	if !ok {
		response.Unsent = inv.answer
		if inv.fromForm && response.Refused != nil && response.Refused.Field == desk.FieldEmail {
			response = response.withText("%s", emailProblem(inv.email)).asRefused(notCreated)
			response.Field = varAddress
		}
		return response
	}

	number := response.Reply.Ticket
	hint := cc.ticketAddressHint(number)
	if inv.answer != "" && cc.mailStalledFor(number) {
		hint = " " + wording.ReplyQueued(true) + hint
	} else if inv.answer != "" {
		hint = " Your answer is on its way by email." + hint
	}

	switch {
	case inv.chat == 0:
		response.Ticket = number
		response.Text = fmt.Sprintf("You have created ticket %d.%s", number, hint)
	case response.Reply.Value == desk.ResultPending:
		response.Text = fmt.Sprintf("The patron in chat %d is being asked for an email address. The ticket is created once they give it, even if you close the chat.", inv.chat)
		if chat, _ := cc.chat(inv.chat); chat != nil && (chat.Left() || (chat.MissedAndNotBack() && len(chat.Attached) == 0)) {
			response.Text = fmt.Sprintf("No ticket yet: chat %d has no email address, and the patron has left. "+
				"It is created once you or they add one.", inv.chat)
		}
		cc.waitApplied(response.Reply)
		response = response.withSteps(cc.proposeTypedEmail(inv.chat)...)
	case response.Reply.Value == desk.ResultExists:
		changes := ""
		if trainee {
			hint = " Your colleagues will answer it."
			if x.Subject != "" {
				changes = " Trainees can't change its subject; add a note instead."
			}
		} else {
			changes = cc.finishRepeat(x, earlier) + cc.reassignRepeat(earlier.ticket, inv.assignTo)
		}

		response.Text = fmt.Sprintf("Chat %d is ticket %d.%s%s", inv.chat, number, changes, hint)
		if x.Email != "" {
			cc.waitApplied(response.Reply)
			response = cc.withRedirectNotice(response, inv.chat, x.Email, before)
		}
		if x.RemoveEmail {
			cc.waitApplied(response.Reply)
			response.Text += " The chat's email address is removed, and the patron is asked for another." + cc.keptAddressNotice(inv.chat)
		}
	default:
		whose := ""
		ticket, d := cc.ticket(number)
		if d != nil && x.Department != "" {
			whose = " for " + stafftext.DepartmentName(d, d.ID)
		}

		response.Text = fmt.Sprintf("Chat %d is now ticket %d%s.%s", inv.chat, number, whose, hint)
		if ticket == nil {
			response.Text = fmt.Sprintf("Chat %d is now ticket %d. %s will answer it.", inv.chat, number, cc.hiddenTicketOwner(x))
		}
	}

	if number != 0 && inv.answer == "" {
		response.Text += cc.noAcknowledgementNotice(inv.chat)
	}

	response.Text += addressTypoNotice(x.Email)
	if forColleague && !trainee {
		response.Text += " " + cc.newAssigneeNotice(created, colleague)
		if created.Assigned {
			response = response.withWarning(cc.outOfOfficeNotice(colleague, created.Ticket))
		}
	}
	if inv.answer != "" && len(response.Next) == 0 {
		cc.waitApplied(response.Reply)
		response = cc.withUndoSend(response, inv.chat)
	}
	return response.withWarning(notMoved)
}

// mailStalledFor reports whether a ticket's emails stay queued for lack of a mail account.
func (cc *commandContext) mailStalledFor(number uint64) bool {
	return cc.opts.mailStalled() || get(cc, func(r desk.Reader) bool {
		t, err := r.Ticket(number)
		return err == nil && r.LibraryMailDisabled(t.Department)
	})
}

// canOpenTicket is desk.Reader.CanOpenTicket for the sender.
func (cc *commandContext) canOpenTicket(chat *desk.Chat) bool {
	return get(cc, func(r desk.Reader) bool { return r.CanOpenTicket(chat) })
}

// hiddenTicketOwner names who answers a new ticket that the sender cannot read.
func (cc *commandContext) hiddenTicketOwner(x *ticketops.NewTicket) string {
	chat, _ := cc.chat(x.Chat)
	if chat == nil || get(cc, func(r desk.Reader) bool { return r.IsPartner(chat.Department) }) {
		return "The patron's own library"
	}

	urgent := get(cc, func(r desk.Reader) bool {
		_, err := r.Urgent(chat.Number)
		return err == nil
	})
	if urgent {
		return "A safeguarding contact or an admin"
	}
	return cc.snapshot().departmentName(cmp.Or(x.Department, chat.Department))
}

// newAssigneeNotice returns a sentence about the requested assignee of a new ticket.
func (cc *commandContext) newAssigneeNotice(created ticketops.Created, account string) string {
	name := cmp.Or(cc.snapshot().names[account], account)
	switch {
	case created.AssignError != nil:
		return "It could not be assigned: " + wording.Refusal(created.AssignError, nil) + "."
	case !created.Assigned:
		return "It will not be assigned to your colleague automatically: assign it once it exists."
	case created.Ticket == 0:
		return "It will be assigned to " + name + "."
	}
	return "It is assigned to " + name + "."
}

// outOfOfficeNotice is ticketops.Ops.OutOfOfficeNotice for the sender.
func (cc *commandContext) outOfOfficeNotice(account string, ticket uint64) string {
	return cc.ticketOps().OutOfOfficeNotice(cc.ctx, account, cc.now, ticket)
}

// emailProblem returns the validation message for a missing or invalid email address in the
// new-ticket form.
func emailProblem(input string) string {
	if input != "" {
		return wording.Quoted(input, 80) + " is not an email address."
	}
	return "enter the patron's email address to send your reply, or leave the reply blank and they will be asked for one."
}

// ticketAddressHint returns a sentence with the ticket's JID. It returns "" if the sender is
// already there, has no access to tickets or doesn't use XMPP.
func (cc *commandContext) ticketAddressHint(ticket uint64) string {
	if ticket == cc.in.Conversation.Ticket || cc.opts.TicketAddress == nil || !cc.canOpenTicket(nil) {
		return ""
	}
	return fmt.Sprintf(" Open %s to answer it.", wording.JIDLink(cc.opts.TicketAddress(ticket)))
}

// parseTicketArgs parses "[DEPARTMENT] [ADDRESS] [SUBJECT]". In a chat, a department's name without #
// counts only if no subject follows.
func (cc *commandContext) parseTicketArgs(inv invocation) (x *ticketops.NewTicket, why string) {
	x = &ticketops.NewTicket{Chat: inv.chat}
	rest := wording.OneLine(inv.args)
	switch m := matchDepartment(rest, cc.snapshot().deptViews); {
	case rest == "":
	case inv.fromForm && !cc.canOpenTicket(nil): // a trainee's form has no department
	case m.dept != nil && (strings.HasPrefix(rest, "#") || (m.exact && (inv.chat == 0 || emptyOrEmail(m.rest)))):
		x.Department = m.dept.ID
		rest = m.rest
	case strings.HasPrefix(rest, "#"):
		return nil, departmentMatchProblem(m) + "."
	}

	if first, more := wording.CutWord(rest); isEmailAddress(first) {
		x.Email = strings.Trim(first, "<>,;.")
		rest = more
	}

	x.Subject = rest
	if inv.chat == 0 && (x.Department == "" || x.Subject == "") {
		return nil, "without a chat, it needs a department and a subject."
	}
	return x, ""
}

// emptyOrEmail reports whether text is empty or starts with an email address. A department name
// followed by such text can't be the start of a subject.
func emptyOrEmail(text string) bool {
	first, _ := wording.CutWord(text)
	return first == "" || isEmailAddress(first)
}

// showOrRenameTicket handles !ticket inside a ticket: it sets the subject, or shows the ticket
// number if none is given.
func showOrRenameTicket(cc *commandContext, inv invocation) Response {
	if subject := wording.OneLine(inv.args); subject != "" {
		return cc.setTicketField(inv, "subject", subject)
	}
	if a, ok := cc.withConversation(cc.answerf(""), inv.ticket); ok && cc.atBot() {
		a.Text = strings.TrimSpace(a.Text)
		return a
	}
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil && ticket.Chat != 0 {
		return cc.answerf("This is ticket %d, from chat %d.", inv.ticket, ticket.Chat)
	}
	return cc.answerf("This is ticket %d.", inv.ticket)
}

func (cc *commandContext) setTicketField(inv invocation, field, value string) Response {
	const failure = "Not set"
	switch field {
	case "subject":
		result, err := cc.ticketOps().SetSubject(cc.ctx, inv.ticket, value)
		if result.Ticket != nil {
			value = result.Ticket.Subject
		}
		return cc.outcomeOrFail(inv, result.Reply, err, failure).
			withText("Subject of ticket %d is now %s", inv.ticket, wording.WithFullStop(value))
	case "status", "state":
		state := desk.TicketState(strings.ToLower(trimFullStop(value)))
		if string(state) == stafftext.StatusText(desk.TicketPending) || state == "waiting" {
			state = desk.TicketPending
		}
		return cc.setTicketState(inv, state, failure, "Status of ticket %d is now %s.", inv.ticket, stafftext.StatusText(state))
	}
	return cc.setField(inv, field, value)
}

// claimTicket assigns a ticket to the sender. A bare number only opens it.
func claimTicket(cc *commandContext, inv invocation) Response {
	if inv.bareNumber {
		return cc.showTicket(inv)
	}
	response := cc.editTicket(inv, ticketops.Assign(ticketops.Assignment{To: cc.me()}), "Not claimed")
	response.Open = inv.ticket
	return response.withText("Ticket %d is yours.%s", inv.ticket, cc.ticketAddressHint(inv.ticket))
}

func releaseTicket(cc *commandContext, inv invocation) Response {
	_, draft := cc.draft(inv.ticket)
	response := cc.editTicket(inv, ticketops.Assign(ticketops.Assignment{}), "Not released")
	return response.withText("Ticket %d is now unassigned.", inv.ticket).withDraftLeft(draft)
}

// showTicket opens a ticket's conversation and marks it as read.
func (cc *commandContext) showTicket(inv invocation) Response {
	ticket, err := cc.ticketOps().Get(cc.ctx, inv.ticket, nil)
	if err != nil {
		cc.err = cmp.Or(cc.err, desk.IgnoreHidden(err))
		return cc.notFound(inv)
	}
	if ticket.UnreadFor(cc.me()) > 0 {
		cc.markTicketRead(ticket.Number, 0)
	}

	noun := "Ticket "
	if ticket.Parent != 0 {
		noun = "Forward "
	}

	response := Response{Ticket: ticket.Number, Open: ticket.Number}
	if cc.opts.TicketAddress == nil {
		return response.withText("%s%s", noun, cc.snapshot().ticketLine(ticket))
	}

	response.Text = noun + cc.snapshot().shortTicketLine(ticket) // TicketIntro has the rest
	if ticket.Number == cc.in.Conversation.Ticket {
		return response
	}
	return response.withLink("Answer it", wording.JIDLink(cc.opts.TicketAddress(ticket.Number)))
}
