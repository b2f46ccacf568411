// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/console"
	"refdesk/gateway/danger"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// missedRow is a missed chat as the page shows it.
type missedRow struct {
	desk.MissedChat
	Where   string // the department's name
	When    session.Moment
	Took    string // how long the patron waited
	Email   string
	Danger  bool // the patron has written that they are in danger
	Pending bool // a ticket waits for an address
}

// MissedPage is GET /missed: the chats that nobody took. Who asked first comes first.
func (p *Pages) MissedPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	department := r.URL.Query().Get("department")
	data := struct {
		Rows        []missedRow
		Departments []desk.DepartmentView
		Department  string
		Paging      session.Paging
		Directory   bool // there is one to look people up in
	}{Department: department, Directory: p.Console.CanLookUp(r.Context(), who.Actor)}
	return p.Show(w, r, who, "missed", session.Page{Title: "Missed chats", Section: "/missed", Data: &data}, func(rd desk.Reader) error {
		data.Departments = rd.DepartmentNames()
		found := rd.MissedPage(department, session.PartOf(r))
		data.Paging = session.NewPaging(r, "/missed", found, "Earlier", "Later")
		names := session.DepartmentNames(data.Departments)
		for _, m := range found.Rows {
			x := missedRow{MissedChat: m, Where: names(m.Department), When: p.Moment(m.At), Took: wording.Roughly(m.Waited)}
			chat, err := rd.Chat(m.Number)
			if err != nil {
				return err
			}
			x.Email, x.Pending = chat.Email, session.OrNil(rd.PendingTicket(m.Number)) != nil
			if x.Danger, err = danger.InChat(rd, chat); err != nil {
				return err
			}
			data.Rows = append(data.Rows, x)
		}
		return nil
	})
}

// ClaimMissed is POST /missed/{chat}/claim: somebody follows it up.
func (p *Pages) ClaimMissed(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	a, err := p.RunCommand(r, who, console.Place{Chat: n}, "claim", nil)
	if err != nil {
		return err
	}
	if a.Refused != nil {
		return p.NotDone(w, r, "/missed", a.OnPage())
	}
	return p.Done(w, r, session.ChatURL(n), a.OnPage())
}

// OpenTicketOfMissed is POST /missed/{chat}/ticket: it goes on by mail.
func (p *Pages) OpenTicketOfMissed(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	email := form.Field(r, "email")
	reply, err := p.Submit(r, who, &desk.OpenTicket{Chat: n, Email: email})
	if e := session.Refusal(err, desk.Invalid, desk.NeedsEmail); e != nil && e.Field == "email" {
		return p.NotDone(w, r, "/missed", fmt.Sprintf("No ticket was made: “%s” can’t be an e-mail address.", wording.FirstWords(email, 80)))
	}
	if err != nil {
		return err
	}
	if reply.Value == "pending" || reply.Ticket == 0 {
		return p.NotDone(w, r, "/missed", fmt.Sprintf("%d has no address yet. If the patron's page is still open, it asks for one now; the ticket is made as soon as it arrives.", n))
	}
	return p.Done(w, r, ticketURL(reply.Ticket), fmt.Sprintf("Chat %d goes on as ticket %d.", n, reply.Ticket))
}

// DismissMissed is POST /missed/{chat}/dismiss: nobody needs to follow it up, and why.
func (p *Pages) DismissMissed(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	a, err := p.RunCommand(r, who, console.Place{Chat: n}, "dismiss", map[string][]string{"why": {r.PostFormValue("why")}})
	if err != nil {
		return err
	}
	if a.Refused != nil || a.Reply.Seq == 0 {
		return p.NotDone(w, r, "/missed", a.OnPage())
	}
	return p.Done(w, r, "/missed", a.OnPage())
}

// lookUpData is who may be the patron of a missed chat.
type lookUpData struct {
	Chat    uint64
	Name    string // as the patron gave it
	First   string
	Query   string
	Problem string // why nobody was looked up
	Found   []desk.Patron
	Total   int
	Text    string // all that they are written
}

// LookUpPage is GET /missed/{chat}/lookup: people of the patron directory with the name that was given, or another.
func (p *Pages) LookUpPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	data := lookUpData{Chat: n, Query: form.Line(r.URL.Query().Get("q"))}
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		chat, err := rd.Chat(n)
		if err != nil {
			return err
		}
		if !chat.Unreached() || chat.Email != "" {
			return &desk.Error{Code: desk.Over}
		}
		data.Name, data.Text = chat.Name, locale.ReachText(chat.Locale)
		if l := session.OrNil(rd.Line(n, 1)); l != nil {
			data.First = wording.FirstWords(l.Text, 200)
		}
		return nil
	})
	if err != nil {
		return err
	}
	p.NoteRead(r.Context(), who, desk.AuditChat, n)
	if !r.URL.Query().Has("q") {
		data.Query = form.Line(data.Name)
	}
	if data.Query != "" {
		if data.Found, data.Total, data.Problem, err = p.Console.LookUp(r.Context(), who.Actor, data.Query); err != nil {
			return err
		}
	}
	return p.Render(w, r, who, "lookup", session.Page{Title: fmt.Sprintf("Find the patron of chat %d", n), Section: "/missed", Data: data})
}

// ReachPatron is POST /missed/{chat}/reach: somebody who was found by name is asked whether it was them.
func (p *Pages) ReachPatron(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	chat, err := session.Read(p.Service, r, who, desk.Reader.Chat, n)
	if err != nil {
		return err
	}
	x := &desk.ReachPatron{Chat: n, Name: form.Field(r, "name"), Email: form.Field(r, "email"), Text: locale.ReachText(chat.Locale)}
	reply, err := p.Submit(r, who, x)
	if e := session.Refusal(err, desk.Busy, desk.Exists, desk.NotAllowed); e != nil && e.Field != "" {
		return p.NotDone(w, r, "/missed", "Nothing was sent: "+wording.Refusal(e, map[string]string{"chat": strconv.FormatUint(n, 10)})+".")
	}
	if err != nil {
		return err
	}
	return p.Done(w, r, ticketURL(reply.Ticket), fmt.Sprintf("%s is asked whether it was them. The answer comes to this ticket.", x.Name))
}
