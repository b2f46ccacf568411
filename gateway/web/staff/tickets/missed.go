// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// missedRow is a missed chat as the page shows it.
type missedRow struct {
	triage.Missed
	Where   string // the department's name
	When    session.DisplayTime
	Took    string // how long the patron waited
	Email   string
	Typed   []string // addresses in the patron's messages
	Owner   string   // who has claimed the chat or is assigned its ticket
	NotKept string   // see wording.ChatDeletionNotice
	Pending bool     // a ticket is waiting for the patron's email address

	WithheldText string // see wording.MessageWithheld; "" = no message is

	Tags        []string // the department's, for Answered; empty if it allows any
	TagRequired bool
}

func (p *Pages) newMissedRow(rd desk.Reader, m triage.Missed, department string) missedRow {
	row := missedRow{Missed: m, Where: department, When: p.MomentFor(rd, m.Department, m.Asked()), Took: wording.ShortDuration(m.Waited)}
	if m.Ticket != nil {
		row.Email = m.Ticket.Email
		row.Typed = rd.TicketTypedEmails(m.Ticket)
		if rd.TicketHasWithheldMessage(m.Ticket) {
			row.WithheldText = wording.MessageWithheld
		}
		row.Owner = stafftext.PublicNames(rd)(m.Ticket.Assignee)
		return row
	}

	row.Email = rd.ReplyAddress(m.Chat).Email
	d := session.OrNil(rd.Department(m.Department))
	row.NotKept = wording.ChatDeletionNotice(m.Chat, d)
	row.Typed = rd.TypedEmails(m.Chat)
	if m.Withheld {
		row.WithheldText = wording.MessageWithheld + " " + stafftext.HowToEmail(rd, m.Chat)
	}
	if d != nil {
		row.Tags = d.Tags
		row.TagRequired = !d.TagOptional && len(m.Chat.Tags) == 0
	}

	row.Pending = session.OrNil(rd.PendingTicket(m.Number)) != nil
	if m.Chat.State == desk.Claimed {
		row.Owner = stafftext.PublicNames(rd)(m.Chat.Owner)
	}
	return row
}

// MissedPage handles GET /missed, which lists missed chats: patrons in danger, then the oldest.
func (p *Pages) MissedPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	department := r.URL.Query().Get("department")
	data := struct {
		Rows        []missedRow
		Dismissed   dismissedList
		Departments []desk.DepartmentView
		Department  string
		Paging      session.Paging
		Directory   bool // a patron directory is available
	}{Department: department, Directory: p.Console.CanLookUp(r.Context(), who.Actor)}

	backlog, err := p.backlog.Get(r.Context(), p.Store, p.Node())
	if err != nil {
		return err
	}

	page := session.Page{Title: "Missed chats", Section: "/missed", Data: &data}
	if chats := r.URL.Query().Get("undo"); chats != "" {
		page.Undo = &session.Undo{Path: "/missed/restore", Fields: map[string]string{"chats": chats}}
	}

	return p.Show(w, r, who, "missed", page, func(rd desk.Reader) error {
		data.Dismissed = p.readDismissed(rd, department)
		data.Departments = rd.DepartmentNames()
		found := backlog.MissedPage(rd, department, session.RequestedPage(r))
		data.Paging = session.NewPaging(r, "/missed", found, "Earlier", "Later")
		names := session.DepartmentNames(data.Departments)

		for _, m := range found.Rows {
			data.Rows = append(data.Rows, p.newMissedRow(rd, m, names(m.Department)))
		}

		return nil
	})
}

// ClaimMissed handles POST /missed/{chat}/claim, which claims a missed chat for follow-up.
func (p *Pages) ClaimMissed(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	a, err := p.RunCommand(r, who, console.Conversation{Chat: n}, "claim", nil)
	if err != nil {
		return err
	}
	if a.Refused != nil {
		return p.RedirectWithError(w, r, "/missed", a.ForWeb())
	}
	if r.PostFormValue("open") == "board" { // without JavaScript, the form sends another value first
		return session.Redirect(w, r, fmt.Sprint("/board#chat-", n))
	}
	return p.RedirectWithSuccess(w, r, session.ChatURL(n), a.ForWeb())
}

// OpenTicketOfMissed handles POST /missed/{chat}/ticket, which creates a ticket from a missed chat.
func (p *Pages) OpenTicketOfMissed(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	email := form.Field(r, "email")
	reply, err := p.ops(r, who).Create(r.Context(), ticketops.NewTicket{Chat: n, Email: email})
	if e := session.Refusal(err, desk.Invalid, desk.NeedsEmail); e != nil && e.Field == desk.FieldEmail {
		message := fmt.Sprintf("No ticket was created: “%s” is not a valid email address.", wording.FirstWords(email, 80))
		return p.RedirectWithError(w, r, "/missed", message)
	}
	if e := session.Refusal(err, desk.Invalid); e != nil {
		return p.RedirectWithError(w, r, "/missed", "No ticket was created: "+wording.Refusal(e, nil)+".")
	}
	if err != nil {
		return err
	}
	if reply.Value == desk.ResultPending || reply.Ticket == 0 {
		message := fmt.Sprintf("Chat %d has no email address yet. If the patron still has the chat open, they are asked for one, and the ticket is created when they enter it.", n)
		return p.RedirectWithError(w, r, "/missed", message)
	}

	return p.RedirectWithSuccess(w, r, ticketURL(reply.Ticket), fmt.Sprintf("Chat %d continues as ticket %d.", n, reply.Ticket))
}

// DismissMissed handles POST /missed/{chat}/dismiss, which dismisses a missed chat with a reason.
func (p *Pages) DismissMissed(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	values := map[string][]string{"why": {r.PostFormValue("why")}}
	a, err := p.RunCommand(r, who, console.Conversation{Chat: n}, "dismiss", values)
	if err != nil {
		return err
	}
	if a.Refused != nil || a.Reply.Seq == 0 {
		return p.RedirectWithError(w, r, "/missed", a.ForWeb())
	}
	return p.RedirectWithSuccess(w, r, afterDismissal(n), a.ForWeb())
}

// MarkMissedAnswered handles POST /missed/{chat}/answered, for a chat whose last messages were emailed. It
// adds the chosen tags, and dismisses the chat.
func (p *Pages) MarkMissedAnswered(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if tags := form.Field(r, "tags"); tags != "" {
		a, err := p.RunCommand(r, who, console.Conversation{Chat: n}, "tag", map[string][]string{"tags": {tags}})
		if err != nil {
			return err
		}
		if a.Refused != nil || a.Failed {
			return p.RedirectWithError(w, r, "/missed", a.ForWeb())
		}
	}

	_, refused, err := p.submitOne(r, who, n, &desk.DismissChat{Chat: n, Why: "Marked as answered."})
	if err != nil {
		return err
	}
	if refused {
		return p.RedirectWithError(w, r, "/missed", fmt.Sprintf("Chat %d is no longer under Missed chats.", n))
	}
	return p.RedirectWithSuccess(w, r, afterDismissal(n), fmt.Sprintf("Chat %d is marked as answered.", n))
}

// afterDismissal returns the URL of the missed list, with Undo for the chats.
func afterDismissal(chats ...uint64) string {
	if len(chats) == 0 {
		return "/missed"
	}

	numbers := make([]string, len(chats))
	for i, n := range chats {
		numbers[i] = strconv.FormatUint(n, 10)
	}
	return withParam("/missed", "undo", strings.Join(numbers, " "))
}

// RestoreMissed handles POST /missed/restore, which undoes the dismissal of some chats.
func (p *Pages) RestoreMissed(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	numbers := parseSelection(strings.Fields(r.PostFormValue("chats")))
	restored := 0
	for _, n := range numbers {
		chat, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) *desk.Chat { return session.OrNil(rd.Chat(n)) })
		if err != nil {
			return err
		}
		if chat == nil || !chat.Restorable() { // UndoChat would undo something else
			continue
		}

		_, refused, err := p.submitOne(r, who, n, &desk.UndoChat{Chat: n})
		if err != nil {
			return err
		}
		if !refused {
			restored++
		}
	}

	return p.finishBulk(w, r, "/missed", restored, len(numbers)-restored, "chat", "restored",
		"dismissed too long ago, or changed in the meantime")
}

// lookUpData is the template data for finding a missed chat's patron in the directory.
type lookUpData struct {
	Chat    uint64
	Name    string // as the patron gave it
	First   string
	Query   string
	Problem string // why the lookup failed
	Found   []desk.Patron
	Total   int
	Tried   ticketops.RuledOutAddresses
	Email   triage.FollowUp
	Undone  uint64 // the ticket of a cancelled email whose text Email holds; 0 = none
}

// restore takes the subject and text from a ticket's cancelled email, if it was written for this chat.
func (d *lookUpData) restore(rd desk.Reader, ticket uint64) {
	t := session.OrNil(rd.UnmergedTicket(ticket))
	origin := session.OrNil(rd.Entry(ticket, 1))
	email := session.OrNil(rd.Entry(ticket, 2))
	if t == nil || origin == nil || email == nil || origin.Ref != d.Chat || email.Mail != desk.OutUndone {
		return
	}

	d.Undone = ticket
	d.Email.Subject = t.Subject
	d.Email.Text = email.Text
}

// LookUpPage handles GET /missed/{chat}/lookup. It searches the patron directory for ?q=, or by
// default for the name given in the chat.
func (p *Pages) LookUpPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	data := lookUpData{Chat: n, Query: form.Line(r.URL.Query().Get("q"))}
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		chat, err := rd.Chat(n)
		if err != nil {
			return err
		}
		if !chat.MissedAndNotBack() || chat.Email != "" {
			return &desk.Error{Code: desk.Ended}
		}

		data.Name = chat.Name
		data.Tried = ticketops.ReadRuledOutAddresses(rd, n)
		data.Email = triage.NewFollowUp(rd, chat)
		if ticket, ok := form.Number(r.URL.Query().Get("undone"), 1<<53); ok && ticket != 0 {
			data.restore(rd, ticket)
		}
		if m := session.OrNil(rd.ChatMessage(n, 1)); m != nil {
			data.First = wording.FirstWords(m.Text, 200)
		}
		return nil
	})
	if err != nil {
		return err
	}

	p.RecordRead(r.Context(), who, desk.AuditChat, n)
	if !r.URL.Query().Has("q") {
		data.Query = form.Line(data.Name)
	}

	if data.Query != "" {
		data.Found, data.Total, data.Problem, err = p.Console.LookUp(r.Context(), who.Actor, data.Query)
		if err != nil {
			return err
		}
	}

	return p.Render(w, r, who, "lookup", session.Page{
		Title:   fmt.Sprintf("Find the patron of chat %d", n),
		Section: "/missed",
		Data:    data,
	})
}

// ContactPatron handles POST /missed/{chat}/reach. It emails a person found in the directory to ask
// whether they started the chat.
func (p *Pages) ContactPatron(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	cmd := ticketops.PatronContact{
		Chat:    n,
		Name:    form.Field(r, "name"),
		Email:   form.Field(r, "email"),
		Subject: form.Field(r, "subject"),
		Text:    form.Text(r.PostFormValue("text")),
	}

	result, err := p.ops(r, who).ContactPatron(r.Context(), cmd)
	if e := session.Refusal(err, desk.Busy, desk.Exists, desk.NotAllowed, desk.Invalid); e != nil && e.Field != "" {
		reason := wording.Refusal(e, map[string]string{"chat": strconv.FormatUint(n, 10)})
		return p.RedirectWithError(w, r, "/missed", "Nothing was sent: "+reason+".")
	}
	if err != nil {
		return err
	}
	message := fmt.Sprintf("%s will be asked by email whether they tried to chat. Their reply will appear in this ticket.", cmd.Name)
	return p.RedirectWithSuccess(w, r, afterSend(ticketURL(result.Ticket)), message)
}

// MarkWrongPerson handles POST /tickets/{ticket}/wrong-person, for a look-up email that went to someone of
// the same name.
func (p *Pages) MarkWrongPerson(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	chat, _ := form.Number(r.PostFormValue("chat"), 1<<53)
	_, message, err := p.ops(r, who).MarkWrongPerson(r.Context(), n, chat)
	if e := session.Refusal(err, desk.NotFound); e != nil && e.Field == desk.FieldChat {
		return p.RedirectWithError(w, r, ticketURL(n), "Nothing was changed: this ticket is no longer linked to that chat.")
	}
	return p.finish(w, r, n, message, err)
}

// reachedText explains where a look-up ticket came from. chat is 0 after Wrong person.
func reachedText(chat uint64) string {
	if chat == 0 {
		return "This patron was looked up by name for a missed chat."
	}
	return fmt.Sprintf("Chat %d was missed, and this patron has the same name. "+
		"It may be a different person, so don’t mention what the chat was about until they do.", chat)
}
