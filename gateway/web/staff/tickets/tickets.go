// SPDX-License-Identifier: Apache-2.0

// Package tickets has the pages on which questions are answered that no chat is open for: tickets with their answers and
// drafts, missed chats, the mails that went out, and the search over all of it.
package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Deps is what the pages of tickets get from the node. All of it may be nil.
type Deps struct {
	Originals Originals      // reads tickets' mails as they came; nil: they can't be had
	Replier   Replier        // answers as the patron; demo only
	Finder    desk.Finder    // nil: nothing can be searched
	Files     *files.Service // stores and serves files
	Signer    Signer         // nil: nobody knows what stands below an answer

	MailStalled func() bool // reports that no mail account can send
}

// Signer tells what stands below the answers that somebody writes.
type Signer interface {
	Signature(r desk.Reader, account, department string) (string, error)
}

// Pages is the pages of tickets, missed chats, outgoing mail and the search.
type Pages struct {
	*session.Service
	deps Deps
}

// New makes the pages of tickets.
func New(s *session.Service, deps Deps) *Pages { return &Pages{s, deps} }

// draftsOnPage is how many of one's drafts stand above the list.
const draftsOnPage = 5

// draftRunes is how much of a draft the list shows.
const draftRunes = 140

// ticketRow is a ticket as the list shows it.
type ticketRow struct {
	*desk.Ticket
	Where    string         // the department's name
	To       string         // the assignee's public name
	Keeper   string         // that of its owner, if somebody covers for them
	Link     string         // its page, from which one comes back to this list
	When     session.Moment // since when somebody waits for the library, or the ticket is as it is
	Late     bool           // they have waited longer than they should
	New      uint64         // what the reader hasn't seen
	HasDraft bool
	Danger   bool // see inDanger
	Writers  writersView
	Held     int  // mails that somebody has to judge
	Bounced  bool // an answer did not arrive
	Answered bool // it is spam, but the library has answered the address before
}

// ticketsData is the list with its filters.
type ticketsData struct {
	reader     string // account
	Rows       []ticketRow
	List       ticketList
	States     ticketFilter
	Filters    []ticketFilter
	Most       int // that were counted, if there are more
	Paging     session.Paging
	Drafts     []draftRow
	MoreDrafts bool               // than the page lists
	Helpers    session.Colleagues // to whom they can be given
	Tags       []string           // of the departments of the tickets
	Days       []returnDay
	AwayUntil  string // the day on which the reader is back; "" = they aren't away
	Self       string // this list
	Seen       uint64 // how much of the desk the page shows
	Overlooked []*desk.Ticket
	Several    bool // departments are on the desk
	Open       bool // something on it can be closed
}

// draftRow is a ticket in which the reader has written something that was not sent.
type draftRow struct {
	Ticket uint64
	Note   bool // it has no answer
	Text   string
	Lost   bool // the ticket is another department's by now: the text is here alone, and whole
}

// ListPage is GET /tickets.
func (p *Pages) ListPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := ticketsData{reader: who.Account, List: parseList(r.URL.Query())}
	data.Self = "/tickets?" + data.List.query().Encode()
	if err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error { return p.readTickets(rd, r, &data) }); err != nil {
		return err
	}
	return p.Render(w, r, who, "tickets", session.Page{Title: "Tickets", Section: "/tickets", Wide: true, Undo: undoForm(r, data.Seen, "back", data.Self), Data: &data})
}

func (p *Pages) readTickets(rd desk.Reader, r *http.Request, data *ticketsData) error {
	found, err := p.readList(rd, r, data.List, data.reader)
	if err != nil {
		return err
	}
	departments := rd.DepartmentNames()
	names := session.DepartmentNames(departments)
	data.Seen, data.Overlooked, data.AwayUntil = rd.Cursor().Seq, rd.Overlooked(), p.day(rd.Absence(data.reader, p.Now()).Until, dayInWords)
	data.Drafts, data.MoreDrafts = readDrafts(rd)
	data.Paging, data.Several = found.paging, len(departments) > 1
	data.States = p.states(rd, data.List, data.reader, found)
	if data.Filters = p.filters(rd, data.List, data.reader, found, names); found.more {
		data.Most = len(found.counted)
	}
	for i, t := range found.rows {
		x := ticketRow{
			Ticket: t.Ticket, Link: data.List.rowURL(t.Number, found.first+i), Where: names(t.Department), To: holder(rd, t.Ticket, names),
			When: p.Moment(cmp.Or(t.PostponedUntil, t.Since())), Late: t.Late, New: t.UnreadFor(data.reader), Held: rd.HeldIn(t.Ticket),
			HasDraft: session.OrNil(rd.Draft(t.Number)) != nil, Writers: p.readWriters(rd, t.Ticket), Keeper: keeper(rd, t.Ticket),
			Answered: t.Spam && rd.AnsweredElsewhere(t.Ticket), Bounced: rd.NotDelivered(t.Ticket),
		}
		if x.Danger, err = inDanger(rd, t.Ticket); err != nil {
			return err
		}
		data.Open = data.Open || t.State != desk.TicketClosed || t.Spam
		data.Rows = append(data.Rows, x)
	}
	if len(found.rows) > 0 {
		p.readBulk(rd, data)
	}
	return nil
}

// readDrafts reads the drafts that stand above the list, and whether the reader has more.
func readDrafts(rd desk.Reader) (rows []draftRow, more bool) {
	drafts := rd.Drafts(draftsOnPage + 1)
	for _, x := range drafts[:min(len(drafts), draftsOnPage)] {
		row := draftRow{Ticket: x.Ticket, Text: cmp.Or(x.Text(), x.Note), Note: x.Text() == "", Lost: session.OrNil(rd.Ticket(x.Ticket)) == nil}
		if !row.Lost {
			row.Text = wording.FirstWords(row.Text, draftRunes)
		}
		rows = append(rows, row)
	}
	return rows, len(drafts) > draftsOnPage
}

// holder returns the public name of a ticket's assignee, or else that of the other department that has it, or "".
func holder(rd desk.Reader, t *desk.Ticket, departments func(id string) string) string {
	switch {
	case t.Assignee != "":
		return session.PublicName(rd, t.Assignee)
	case t.With != "":
		return departments(t.With)
	}
	return ""
}

// readBulk reads what the selected tickets can be given.
func (p *Pages) readBulk(rd desk.Reader, data *ticketsData) {
	department := cmp.Or(data.List.Department, data.Rows[0].Department)
	data.Days, data.Helpers = p.returnDays(rd, department), session.ReadHelpers(rd, department)
	seen := map[string]bool{}
	for _, row := range data.Rows {
		if !seen[row.Department] {
			seen[row.Department] = true
			data.Tags = append(data.Tags, readDepartment(rd, row.Department).Tags...)
		}
	}
	slices.Sort(data.Tags)
	data.Tags = slices.Compact(data.Tags)
}

// readDepartment reads a department. One that doesn't exist any more has nothing but its id.
func readDepartment(rd desk.Reader, id string) desk.Department {
	if d, err := rd.Department(id); err == nil {
		return *d
	}
	return desk.Department{ID: id}
}

// firstDepartment returns the first of somebody's departments, or "".
func firstDepartment(who *session.Identity) string {
	if len(who.Departments) == 0 {
		return ""
	}
	return who.Departments[0]
}

func ticketURL(n uint64) string { return "/tickets/" + strconv.FormatUint(n, 10) }

// newTicketData is the form for a ticket by hand: a question that came by telephone or at the counter.
type newTicketData struct {
	form.Mistake
	desk.OpenTicket
	Departments []desk.DepartmentView
}

// NewPage is GET /tickets/new.
func (p *Pages) NewPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showNewTicket(w, r, who, desk.OpenTicket{Department: firstDepartment(who)}, nil)
}

func (p *Pages) showNewTicket(w http.ResponseWriter, r *http.Request, who *session.Identity, x desk.OpenTicket, formErr error) error {
	data := newTicketData{OpenTicket: x}
	page := session.Page{Title: "New ticket", Section: "/tickets", Data: &data, Err: formErr}
	return p.Show(w, r, who, "newticket", page, func(rd desk.Reader) error {
		for _, d := range rd.DepartmentNames() {
			if rd.Border(d.ID).OfStaff(&who.Staff) != desk.Stranger {
				data.Departments = append(data.Departments, d)
			}
		}
		return nil
	})
}

// Create is POST /tickets/new.
func (p *Pages) Create(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x := desk.OpenTicket{
		Department: r.PostFormValue("department"), Subject: form.Field(r, "subject"), Name: form.Field(r, "name"), Email: form.Field(r, "email"),
		Text: form.Text(r.PostFormValue("text")), Answer: form.Text(r.PostFormValue("answer")), For: desk.ForMaker,
	}
	if r.PostFormValue("shared") != "" {
		x.For = desk.ForDepartment
	}
	reply, err := p.Submit(r, who, &x)
	if err != nil {
		return p.showNewTicket(w, r, who, x, session.Explain(err, func(e *desk.Error) form.Mistake {
			if e.Field == "subject" && x.Subject == "" {
				return form.Wrong("Please write the question, or at least a subject.", "")
			}
			if e.Code == desk.NeedsEmail {
				return form.Wrong("Add the patron’s e-mail address, so that your answer has somewhere to go.", "email")
			}
			return form.Wrong(wording.RefusalSentence(e), "")
		}, desk.Invalid, desk.NotFound, desk.NeedsEmail))
	}
	said := fmt.Sprintf("Ticket %d is open.", reply.Ticket)
	if x.Answer != "" {
		said += " " + wording.ReplyQueued(p.mailStalled())
	}
	if _, gone := session.Read(p.Service, r, who, desk.Reader.Ticket, reply.Ticket); gone != nil {
		return p.Done(w, r, "/tickets", said+" Its department looks after it.")
	}
	return p.Done(w, r, ticketURL(reply.Ticket), said)
}
