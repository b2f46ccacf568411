// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"context"
	"html/template"
	"net/http"
	"regexp"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// Replier simulates a patron's reply to an outgoing email, through the normal inbound path. It lets
// the demo show a thread without a mail server.
type Replier interface {
	Reply(ctx context.Context, mailID uint64, text string) error
}

// mailRow is one row of the outbox.
type mailRow struct {
	*desk.MailOut
	Subject string
	At      session.DisplayTime
	State   mailState
}

// mailState describes an email's delivery status for display.
type mailState struct {
	Word  string              // "sent", "not sent yet", …
	Kind  string              // CSS class: good, wait or bad
	Until session.DisplayTime // end of the undo window, or time of the next retry
	Why   string              // last error from the mail server
	Late  bool
}

// outboxData is the template data for the Outbox.
type outboxData struct {
	Mails   []mailRow
	Paging  session.Paging
	Waiting int  // number of unsent emails on this page
	Capture bool // demo mode: email is captured instead of sent
	Stalled bool // no mail account can send

	Suspended bool // an email on this page waits for its library's disabled account

	Compose *DemoEmail // nil outside the demo
	Phone   *phoneView // nil outside the demo
	form.ValidationError
}

// mailData is the template data for one outgoing email.
type mailData struct {
	form.ValidationError
	mailRow
	From     string
	Text     string
	HTML     template.HTML
	Attached []string
	MayReply bool
	Soon     bool // a simulated reply will be possible once it is sent
	Draft    string
}

// lateAfter is how long an email can be queued before it is flagged as late.
const lateAfter = 2 * time.Minute

// stateOf describes an email's delivery status.
func (p *Pages) stateOf(m *desk.MailOut, zone *time.Location) mailState {
	s := mailState{Why: m.LastError, Kind: "wait", Word: "not sent yet"}
	switch m.Delivery() {
	case desk.OutCaptured:
		if p.capturesMail() {
			return mailState{Kind: "wait", Word: "kept by the demo"}
		}
		return mailState{Kind: "bad", Word: "not sent", Why: "the desk had no mail account"}
	case desk.OutExpired:
		return mailState{Kind: "bad", Word: "not sent", Why: m.LastError}
	case desk.OutSent:
		s.Kind = "good"
		s.Word = "sent"
	case desk.OutFailed:
		s.Kind = "bad"
		s.Word = "rejected"
		if m.WasCancelled() {
			s.Word = "not sent"
		}
	case desk.OutUndone:
		s.Word = "cancelled"
	case desk.OutOutcomeUnknown:
		s.Word = "unconfirmed: checking the Sent folder"
	case desk.OutUnconfirmed:
		s.Kind = "bad"
		s.Word = "unconfirmed: review it in the ticket"
	case desk.OutClaimed, desk.OutDataSent:
		s.Word = "sending"
	case desk.OutDeferred:
		if m.NotBefore > p.Now() {
			s.Until = p.MomentIn(zone, m.NotBefore)
		}
	case desk.OutQueued:
		if m.HoldUntil > p.Now() {
			s.Word = "held, can be undone"
			s.Until = p.MomentIn(zone, m.HoldUntil)
		}
	}

	s.Late = s.Kind == "wait" && m.State != desk.OutUndone && p.Now().Sub(max(m.QueuedAt, m.HoldUntil)) > lateAfter
	return s
}

func (p *Pages) mailRow(rd desk.Reader, m *desk.MailOut) mailRow {
	zone := p.ticketZone(rd, m.Ticket)
	subject := cmp.Or(mailSubject(m.Body), "Mail "+strconv.FormatUint(m.ID, 10))
	return mailRow{MailOut: m, Subject: subject, At: p.MomentIn(zone, cmp.Or(m.SentAt, m.QueuedAt)), State: p.stateOf(m, zone)}
}

// OutboxPage handles GET /outbox.
func (p *Pages) OutboxPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showOutbox(w, r, who, sampleEmail, nil)
}

func (p *Pages) showOutbox(w http.ResponseWriter, r *http.Request, who *session.Identity, email DemoEmail, formErr error) error {
	data := outboxData{Capture: p.capturesMail(), Stalled: p.mailStalled()}
	if p.deps.EmailLibrary != nil {
		data.Compose = &email
	}

	page := session.Page{Title: "Outbox", Section: "/outbox", Data: &data, Err: formErr}
	return p.Show(w, r, who, "outbox", page, func(rd desk.Reader) error {
		if p.deps.TextLibrary != nil {
			data.Phone = p.readDemoPhone(rd, r)
		}

		all := rd.Outbox(session.RequestedPage(r))
		data.Paging = session.NewPaging(r, "/outbox", all, "Newer", "Older")
		for _, m := range all.Rows {
			row := p.mailRow(rd, m)
			if row.State.Kind == "wait" && m.State != desk.OutUndone {
				data.Waiting++
				data.Suspended = data.Suspended || isSuspended(rd, m)
			}
			data.Mails = append(data.Mails, row)
		}

		return nil
	})
}

// isSuspended reports whether m is a ticket's email that its library's mail accounts cannot send.
func isSuspended(rd desk.Reader, m *desk.MailOut) bool {
	if m.Purpose != desk.MailAnswer && m.Purpose != desk.MailAck {
		return false
	}

	t, err := rd.UnmergedTicket(m.Ticket)
	return err == nil && rd.LibraryMailDisabled(t.Department)
}

// MailPage handles GET /outbox/{mail}.
func (p *Pages) MailPage(w http.ResponseWriter, r *http.Request, who *session.Identity, m *desk.MailOut) error {
	if m.Ticket != 0 {
		p.RecordRead(r.Context(), who, desk.AuditTicket, m.Ticket)
	}
	return p.showMail(w, r, who, m, mailData{}, nil)
}

// personalLink matches the secret links in staff email that grant or revoke access. The Outbox
// hides them, because only the recipient may see them.
var personalLink = regexp.MustCompile(`(/link/)\S+`)

func (p *Pages) showMail(
	w http.ResponseWriter, r *http.Request, who *session.Identity, m *desk.MailOut, data mailData, formErr error,
) error {
	row, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) mailRow { return p.mailRow(rd, m) })
	if err != nil {
		return err
	}

	data.HTML, err = p.htmlPart(r, who, m)
	if err != nil {
		return err
	}

	data.mailRow = row
	data.From, data.Text, data.Attached = mailText(m.Body)
	if m.Purpose == desk.MailNotice {
		data.Text = personalLink.ReplaceAllString(data.Text, "$1…")
	}
	data.MayReply = p.mayReply(m) && m.State == desk.OutSent
	data.Soon = p.mayReply(m) && m.State != desk.OutSent
	return p.Render(w, r, who, "mail", session.Page{Title: data.Subject, Section: "/outbox", Data: &data, Err: formErr})
}

// Mail loads the mail that a request names.
func (p *Pages) Mail(r *http.Request, who *session.Identity) (m *desk.MailOut, err error) {
	id, err := strconv.ParseUint(r.PathValue("mail"), 10, 64)
	if err != nil {
		return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldMail}
	}

	m, err = session.Read(p.Service, r, who, desk.Reader.MailOut, id)
	if err == nil {
		p.loadLargeBody(r, m)
	}
	return m, err
}

func (p *Pages) mayReply(m *desk.MailOut) bool {
	return p.capturesMail() && m.Purpose != desk.MailNotice && m.Purpose != desk.MailStaff && len(m.Body) > 0
}

// ReplyAsPatron handles POST /outbox/{mail}/reply, in the demo only.
func (p *Pages) ReplyAsPatron(w http.ResponseWriter, r *http.Request, who *session.Identity, m *desk.MailOut) error {
	if !p.mayReply(m) {
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldMail}
	}
	if m.State != desk.OutSent { // the page is stale, or the email is still in its undo window
		return p.showMail(w, r, who, m, mailData{ValidationError: form.Conflict("", "")}, nil)
	}

	text := form.Text(r.PostFormValue("text"))
	if text == "" || len(text) > desk.MaxBody {
		wrong := form.Invalid("Enter the patron’s reply, up to 32,000 characters.", "text")
		return p.showMail(w, r, who, m, mailData{Draft: text}, wrong.Err())
	}
	if err := p.deps.Replier.Reply(r.Context(), m.ID, text); err != nil {
		return err
	}

	return p.RedirectWithSuccess(w, r, ticketURL(m.Ticket), "The patron’s reply has arrived by email.")
}
