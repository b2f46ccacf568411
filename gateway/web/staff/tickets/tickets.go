// SPDX-License-Identifier: Apache-2.0

// Package tickets serves the staff pages for tickets, missed chats, the Outbox and search.
package tickets

import (
	"cmp"
	"context"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Deps holds the services that the node provides. Any of them may be nil.
type Deps struct {
	Originals Originals      // nil: original emails are unavailable
	Replier   Replier        // demo only
	Searcher  Searcher       // nil: search is unavailable
	Files     *files.Service // stores and serves files

	MailStalled func() bool // reports that no mail account can send
	MailFailing func() bool // reports that a mail account in use can't send or receive

	// MailHTML returns the sanitised HTML part of a raw email, or "". picture maps the name of an inline
	// image to its URL.
	MailHTML func(ctx context.Context, raw []byte, picture func(name string) string) template.HTML

	// OwnText returns the text of an incoming email without what it quotes from its ticket.
	OwnText func(ctx context.Context, e *desk.TicketEntry) (string, error)

	// EmailLibrary sends an email to the node's own SMTP listener. It is set in the demo only.
	EmailLibrary func(ctx context.Context, email DemoEmail) error
	// TextLibrary files a text from a phone number. It is set in the demo only.
	TextLibrary func(ctx context.Context, from, text string) error
}

// Pages holds the package's HTTP handlers.
type Pages struct {
	*session.Service
	deps    Deps
	backlog triage.BacklogCache
}

// New returns the ticket handlers.
func New(s *session.Service, deps Deps) *Pages { return &Pages{Service: s, deps: deps} }

// maxListedDrafts limits the drafts shown above the ticket list.
const maxListedDrafts = 5

// previewRunes is the length of the preview of a draft or message.
const previewRunes = 140

// maxAwaitedLength keeps the "Waiting for" badge from crowding out a row's subject.
const maxAwaitedLength = 30

// ticketRow is a ticket as the list shows it.
type ticketRow struct {
	*desk.Ticket
	Where    string              // the department's name
	To       string              // the assignee's public name
	Keeper   string              // see absentOwnerName
	Link     string              // ticket URL that remembers this list
	When     session.DisplayTime // end of the snooze, or else Ticket.Since
	Wait     string              // time elapsed since When, in lists of waiting tickets
	Status   string
	Channel  channel
	Preview  string
	Late     bool   // past the response target
	New      uint64 // number of unread entries
	HasDraft bool
	Danger   bool // see danger.FlagsTicket
	Typists  writersView
	Held     int    // number of held emails awaiting review
	Failure  string // see failureBadge
	Awaited  string // see wording.AwaitedTeams
	Silence  string // see wording.AwaitedTime
	Flagged  bool   // see desk.Reader.FirstPossibleRepeat
	Answered bool   // marked as spam, although staff have replied to the address before
}

// ticketsData is the template data for the ticket list.
type ticketsData struct {
	reader     string // the user's account
	Rows       []ticketRow
	List       ticketList
	Views      listViews
	Filters    []ticketFilter
	Most       int // number of tickets counted if the counts are truncated, else 0
	Paging     session.Paging
	Drafts     []draftRow
	MoreDrafts bool               // Drafts is truncated
	Helpers    session.Colleagues // assignees for bulk actions
	Tags       []string           // tags for bulk actions
	Days       []snoozeOption
	AwayUntil  string // the user's return date; "" if not away
	Self       string // URL of this page
	Seen       uint64 // event seq at which the page was read
	Overlooked []*desk.Ticket
	MailFails  bool // never set for admins, whose pages list all problems
	Several    bool // the desk has more than one department
	Open       bool // at least one row can be closed

	Departments []desk.DepartmentView // targets of a bulk move
	Unanswered  closeConfirmation
}

// draftRow is one of the user's unsent drafts.
type draftRow struct {
	Ticket uint64
	Note   bool // the draft has only a note
	Text   string
	Lost   bool // the user can no longer read the ticket, so Text is not shortened
}

// ListPage handles GET /tickets. With ?q=TEXT it redirects to a search limited to tickets.
func (p *Pages) ListPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if q := form.Line(r.URL.Query().Get("q")); q != "" {
		http.Redirect(w, r, "/search?q="+url.QueryEscape("is:ticket "+q), http.StatusSeeOther)
		return nil
	}

	backlog, err := p.backlog.Get(r.Context(), p.Store, p.Node())
	if err != nil {
		return err
	}

	data := ticketsData{reader: who.Account, List: parseList(r.URL.Query())}
	data.Self = "/tickets?" + data.List.query().Encode()
	data.MailFails = who.Role < desk.RoleAdmin && p.deps.MailFailing != nil && p.deps.MailFailing()
	err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		return p.readTickets(rd, r, backlog, &data)
	})
	if err != nil {
		return err
	}

	return p.Render(w, r, who, "tickets", session.Page{
		Title:   "Tickets",
		Section: "/tickets",
		Wide:    true,
		Undo:    undoForm(r, "back", data.Self),
		Data:    &data,
	})
}

func (p *Pages) readTickets(rd desk.Reader, r *http.Request, backlog triage.Backlog, data *ticketsData) error {
	found, err := p.readList(rd, r, backlog, data.List, data.reader)
	if err != nil {
		return err
	}

	departments := rd.DepartmentNames()
	names := session.DepartmentNames(departments)
	data.Seen = rd.Cursor().Seq
	data.Unanswered = readCloseConfirmation(rd, r.URL.Query())
	data.Overlooked = rd.OverlookedTickets()
	data.AwayUntil = p.formatDate(rd, rd.OutOfOffice(data.reader, p.Now()).Until, longDateLayout)
	data.Drafts, data.MoreDrafts = readDrafts(rd)
	data.Paging = found.paging
	data.Several = len(departments) > 1
	data.Views = p.readViews(rd, data.List, data.reader, found)
	data.Filters = p.menuFilters(rd, data.List, data.reader, found, names)
	if found.more {
		data.Most = maxCounted
	}

	for i, t := range found.rows {
		x := ticketRow{
			Ticket:   t.Ticket,
			Link:     data.List.ticketURL(t.Ticket, found.first+i),
			Where:    names(t.Department),
			To:       assigneeName(rd, t.Ticket, names),
			When:     p.MomentFor(rd, t.Department, cmp.Or(t.SnoozedUntil, t.Since())),
			Late:     t.Late,
			New:      t.UnreadFor(data.reader),
			Held:     rd.CountHeldMail(t.Ticket),
			HasDraft: readDraft(rd, t.Number).HasContent(),
			Typists:  p.readWriters(rd, t.Ticket),
			Keeper:   absentOwnerName(rd, t.Ticket),
			Answered: t.Spam && rd.AnsweredElsewhere(t.Ticket),
			Failure:  failureBadge(rd, t.Ticket),
			Awaited:  wording.Truncate(wording.AwaitedTeams(rd, t.Ticket), maxAwaitedLength),
			Silence:  wording.AwaitedTime(rd, t.Ticket, p.Now()),
			Flagged:  rd.FirstPossibleRepeat(t.Ticket) != nil,
			Status:   statusLabels[t.List()],
			Preview:  readPreview(rd, t.Ticket),
		}
		if data.List.Waits() {
			x.Wait = wording.ShortDuration(p.Now().Sub(t.Since()))
		}

		if data.List.Waits() && t.AsksIfAnswered() {
			x.Status = "Closing"
		}

		x.Channel = readChannel(rd, t.Ticket)
		x.Danger = danger.FlagsTicket(rd, t.Ticket)

		data.Open = data.Open || t.State != desk.TicketClosed || t.Spam
		data.Rows = append(data.Rows, x)
	}

	if len(found.rows) > 0 {
		p.readBulkOptions(rd, data)
	}
	return nil
}

// maxScannedDrafts limits how many drafts the ticket list reads.
const maxScannedDrafts = 200

// readDrafts returns up to maxListedDrafts of the user's drafts, and whether there are more. It
// leaves out those in open tickets, which are marked in Mine and All open.
func readDrafts(rd desk.Reader) (rows []draftRow, more bool) {
	drafts := rd.Drafts(maxScannedDrafts + 1)
	more = len(drafts) > maxScannedDrafts

	open := desk.TicketFilter{Waiting: true}
	drafts = slices.DeleteFunc(drafts, func(d *desk.Draft) bool {
		t := session.OrNil(rd.Ticket(d.Ticket))
		return t != nil && t.Parent == 0 && open.Matches(nil, t)
	})

	for _, x := range drafts[:min(len(drafts), maxListedDrafts)] {
		row := draftRow{
			Ticket: x.Ticket,
			Text:   cmp.Or(x.Text(), x.Note, x.Forward.Text, "(no text yet)"),
			Note:   !x.HasReply() && x.HasNote(),
			Lost:   session.OrNil(rd.Ticket(x.Ticket)) == nil,
		}
		if !row.Lost {
			row.Text = wording.FirstWords(row.Text, previewRunes)
		}

		rows = append(rows, row)
	}

	return rows, more || len(drafts) > maxListedDrafts
}

// assigneeName returns the name of the assigned staff member or department, or "".
func assigneeName(rd desk.Reader, t *desk.Ticket, departments func(id string) string) string {
	switch {
	case t.Assignee != "":
		return session.StaffName(rd, t.Assignee)
	case t.With != "":
		return departments(t.With)
	}
	return ""
}

// readBulkOptions loads the snooze dates, assignees, departments and tags for bulk actions.
func (p *Pages) readBulkOptions(rd desk.Reader, data *ticketsData) {
	department := cmp.Or(data.List.Department, data.Rows[0].Department)
	data.Days = p.snoozeOptions(rd, department)
	data.Helpers = p.WithOutOfOffice(rd, session.ReadAssignees(rd, department))
	targets := rd.TenantScope(department).Within(rd.DepartmentNames())
	data.Departments = slices.DeleteFunc(targets, func(d desk.DepartmentView) bool { return d.Archived })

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

// readDepartment returns a department, or a placeholder with only the ID if it no longer exists.
func readDepartment(rd desk.Reader, id string) desk.Department {
	if d, err := rd.Department(id); err == nil {
		return *d
	}
	return desk.Department{ID: id}
}

// firstDepartment returns the user's first department, or "".
func firstDepartment(who *session.Identity) string {
	if len(who.Departments) == 0 {
		return ""
	}
	return who.Departments[0]
}

func ticketURL(n uint64) string { return "/tickets/" + strconv.FormatUint(n, 10) }
