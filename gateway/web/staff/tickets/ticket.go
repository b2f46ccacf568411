// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// ticketData is a ticket's thread with all that can be done with it.
type ticketData struct {
	*desk.Ticket
	List    listLinks
	Asked   uint64 // the number that was asked for, if it leads to another ticket
	Where   string
	To      string // the assignee's public name
	Entries []entryView
	Paging  session.Paging // Back has later entries, On earlier ones

	Recipients     []string
	Correspondents []correspondentView
	Apart          bool          // some of them asked in tickets that were merged into this one, and get an e-mail of their own
	Offers         bool          // one of them may be the patron's own address, and isn't the ticket's
	AlsoOpen       []otherTicket // of the same address
	OffList        offListView
	Unanswered     bool        // somebody waits for an answer
	Seen           uint64      // how much of the desk the page shows
	Draft          *desk.Draft // the reader's; empty if there is none
	Writers        writersView
	News           []entryView // what has come in since the answer was begun
	Doubtful       bool        // the patron is known by a held mail alone
	Unchecked      bool        // nobody has checked who sent the patron's last mail
	Keeper         string      // public name of its owner, if somebody covers for them
	Danger         bool        // its patron waits, and has written that they are in danger
	Departments    []desk.DepartmentView
	People         []person
	MorePeople     bool     // than are listed: others are typed
	AllTags        []string // that it may get
	FreeTags       bool     // its department takes any tag
	Signature      string   // below the answer that is being written
	Files          bool     // can go with an answer
	Chosen         []uploaded
	Undeliverable  []string // see desk.Reader.Undeliverable
	MailStalled    bool     // no mail account can send
	QuoteWithheld  bool     // the department quotes questions, but not to this unverified address
	typedAnswer
}

// typedAnswer is an answer that was not taken: the page comes back with it.
type typedAnswer struct {
	form.Mistake
	Typed   string
	Also    string   // further addresses
	ticks   bool     // its writer has set the ticks; else the desk does
	ticked  []string // whom they have named
	seen    uint64   // how much of the desk its writer had seen, if something has come in since
	files   []string // that were chosen for it
	doubted bool     // it was held back because the patron is doubtful
}

// doubtEntries is how many entries the page reads to see whether the patron is doubtful. Sending an answer reads all.
const doubtEntries = 50

// person is one to whom a ticket can be given.
type person struct {
	Account, Name string
	Away          string // the day on which they are back; "" = they aren't away
	Serves        bool   // works for the ticket's department
}

// entryView is an entry as the thread shows it.
type entryView struct {
	*desk.TicketEntry
	Who      string
	Time     session.Moment
	Held     string // why it was held, in words
	LeftOut  bool   // staff have judged it
	Mail     string // the state of its mail, in words
	Look     string // good, wait, bad: its colour
	What     string // what happened, of a system entry
	CanUndo  bool
	Resend   bool
	ResendTo []string // who would get it
	Doubt    bool     // staff decide whether its mail arrived
	Staff    bool
	Note     bool
	System   bool
	CanSplit bool
	Repeated bool        // the page shows the same answer to another patron
	Opens    uint64      // the ticket that a system entry leads to
	Names    []otherView // the other addresses of its mail
	ByMail   bool        // a member of staff wrote it in their mail program
	Unsent   string      // why that didn't go to the patron, in words

	Chat     []saidLine // of the question: what was said in the chat
	Original string     // address of the mail as it came
	Attached []attached
	Pictures []attached // those of the attachments that the thread shows
	Missing  []string   // what of the mail isn't here, in words

	Folded  bool   // a line shows it; a press opens it
	Summary string // its first words
}

// otherView is an other address of a mail, with what it has to do with it.
type otherView struct {
	desk.OtherAddress
	Role string
}

// stretch is some lines of a text that are quoted, or aren't.
type stretch struct {
	Text   string
	Quoted bool
}

// Stretches takes the text of an entry apart that has answers between quoted lines.
func (x entryView) Stretches() (all []stretch) {
	for l := range strings.Lines(x.Text) {
		quoted := strings.HasPrefix(strings.TrimLeft(l, " \t"), ">")
		if n := len(all); n > 0 && (all[n-1].Quoted == quoted || strings.TrimSpace(l) == "") {
			all[n-1].Text += l
		} else {
			all = append(all, stretch{l, quoted})
		}
	}
	return all
}

// saidLine is a line of the chat that a ticket came from.
type saidLine struct {
	*desk.Line
	Who  string
	Time session.Moment
	Look string // of the line: patron, staff, staff-note, told
	File *attached
}

// attached is an attachment with the address that it is kept from, if it can be had.
type attached struct {
	desk.MailFile
	Link, Bytes string
}

// TicketPage is GET /tickets/{ticket}.
func (p *Pages) TicketPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.showTicket(w, r, who, n, typedAnswer{files: r.URL.Query()["file"]})
}

func (p *Pages) showTicket(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, typed typedAnswer) error {
	var t *ticketData
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) (err error) {
		if t, err = p.readTicket(rd, r, n, who.Account); err != nil {
			return err
		}
		if t.List, err = p.readLinks(rd, r, who.Account, t.Ticket); err != nil {
			return err
		}
		if p.deps.Signer != nil {
			if t.Signature, err = p.deps.Signer.Signature(rd, who.Account, t.Department); err != nil {
				return err
			}
		}
		t.typedAnswer = typed
		t.Doubtful = typed.doubted || rd.DoubtfulPatron(t.Ticket, doubtEntries)
		t.keepTicks()
		p.readNews(rd, t)
		return p.readChosen(rd, who, t)
	})
	if err != nil {
		return err
	}
	if t.Assignee != who.Account {
		p.NoteRead(r.Context(), who, desk.AuditTicket, t.Number)
	}
	fold(t.Entries, t.Paging.Back.URL == "", t.UnreadFor(who.Account))
	t.Files = p.deps.Files.Ready(r.Context())
	// The page is shown even if it can't be noted at the moment that the person has seen it.
	if t.UnreadFor(who.Account) > 0 || len(t.News) > 0 {
		if _, err := p.Do(r.Context(), who.Actor, desk.Key{}, &desk.MarkTicketRead{Ticket: t.Number, Seen: t.Seen}); err != nil {
			p.Log.DebugContext(r.Context(), "ticket not marked as seen", "err", err)
		}
	}
	return p.Render(w, r, who, "ticket", session.Page{
		Title: fmt.Sprintf("Ticket %d, %s", t.Number, wording.FirstWords(t.Subject, 80)), Section: "/tickets", Scripts: []string{"ticket.js"}, Data: t,
		Undo: undoForm(r, t.Seen, "values", valuesOf(t.Ticket)),
	})
}

func (p *Pages) readTicket(rd desk.Reader, r *http.Request, n uint64, me string) (*ticketData, error) {
	ticket, err := rd.Ticket(n)
	if err != nil {
		return nil, err
	}
	t := &ticketData{Ticket: ticket, Recipients: ticket.Recipients()}
	if n != ticket.Number {
		t.Asked = n
	}
	p.readAround(rd, t)
	p.readPeople(rd, t, me)
	p.readOffList(rd, t)
	p.readDelivery(rd, t)
	if t.Danger, err = inDanger(rd, ticket); err != nil {
		return nil, err
	}
	t.Unanswered, t.Seen = len(rd.Waits(ticket)) > 0, rd.Cursor().Seq
	found := rd.Thread(ticket, session.PartOf(r))
	t.Paging = session.NewPaging(r, ticketURL(ticket.Number), found, "Later entries", "Earlier entries")
	t.Unchecked = found.Before == "" && unchecked(found.Rows)
	for _, e := range slices.Backward(found.Rows) {
		x := p.entryView(rd, t, e)
		if err := p.addSaid(rd, &x); err != nil {
			return nil, err
		}
		if x.Resend {
			if x.ResendTo, err = rd.ResendGoesTo(e); err != nil {
				return nil, err
			}
		}
		x.CanSplit = rd.CanSplit(ticket, e)
		x.Pictures, x.Repeated = p.pictures(&x), e.Repeats(found.Rows)
		t.Entries = append(t.Entries, x)
	}
	t.Entries = placeLaterLines(t.Entries)
	return t, nil
}

// unchecked reports whether the provider has not vouched for the sender of the patron's last mail. Somebody who has seen an earlier one may have
// written it. The newest entry comes first.
func unchecked(entries []*desk.TicketEntry) bool {
	for _, e := range entries {
		if e.Kind == desk.EntryMailIn && e.From == desk.FromPatron && !e.Auto && e.Held == desk.NotHeld {
			return e.Auth != desk.AuthPass
		}
	}
	return false
}

// readAround reads what the forms offer.
func (p *Pages) readAround(rd desk.Reader, t *ticketData) {
	departments := rd.DepartmentNames()
	names := session.DepartmentNames(departments)
	t.Departments, t.Where = rd.Border(t.Department).Within(departments), names(t.Department)
	t.To, t.Keeper = holder(rd, t.Ticket, names), keeper(rd, t.Ticket)
	if dept := session.OrNil(rd.Department(t.Department)); dept != nil {
		t.FreeTags = len(dept.Tags) == 0
		t.AllTags = slices.DeleteFunc(slices.Clone(dept.Tags), func(x string) bool { return slices.Contains(t.Tags, x) })
	}
	t.Draft = cmp.Or(session.OrNil(rd.Draft(t.Number)), &desk.Draft{})
	staff := session.ReadHelpers(rd, t.Department, t.Assignee)
	t.MorePeople = staff.More
	for _, member := range staff.People {
		absence := rd.Absence(member.Account, p.Now())
		t.People = append(t.People, person{
			Account: member.Account, Name: member.Name, Away: p.day(absence.Until, "2 Jan"), Serves: slices.Contains(member.Departments, t.Department),
		})
	}
	slices.SortStableFunc(t.People, func(a, b person) int {
		return cmp.Or(trueFirst(a.Serves, b.Serves), strings.Compare(a.Name, b.Name))
	})
}

func (p *Pages) entryView(rd desk.Reader, t *ticketData, e *desk.TicketEntry) entryView {
	delivery := rd.Delivery(e)
	x := entryView{
		TicketEntry: e, Time: p.Moment(e.At), Look: mailColour(delivery), Mail: p.deliveryText(delivery),
		Staff: e.From == desk.FromStaff, Note: e.Kind == desk.EntryNote, System: e.Kind == desk.EntrySystem || e.Kind == desk.EntryMailOut,
	}
	switch {
	case e.By != "" && e.From == desk.FromStaff:
		x.Who = session.PublicName(rd, e.By)
	case e.Kind == desk.EntryMailOut && delivery != desk.OutSent:
		x.What = "Automatic acknowledgement to the patron."
	case e.Kind == desk.EntryMailOut:
		x.What = "The desk confirmed by e-mail that the question has arrived."
	case x.System:
		x.What = systemEntryText(e)
		shown := *e
		x.TicketEntry = &shown
		switch e.What {
		case "copy":
			x.What, shown.Text = "The same question also went to "+session.DepartmentNames(t.Departments)(e.Text)+".", ""
		case "bounced", "delayed":
			shown.Text = wording.DeliveryReport(e.Text)
		}
		x.Who = session.PublicName(rd, e.By)
	case e.Email != "" && e.Name != "":
		x.Who = e.Name + " <" + e.Email + ">"
	default:
		x.Who = cmp.Or(e.Email, t.Name, "Patron")
	}
	switch e.Held {
	case desk.HeldUnverified:
		x.Held = "Sender not verified: somebody else may have written this in their name. No answer went out. If you are sure of the sender, accept the e-mail; if not, leave it out."
	case desk.HeldUnknownSender:
		x.Held = "This address is new to the ticket. If it belongs to the patron or to somebody they asked to join, accept the e-mail; if not, leave it out."
		if e.Aside {
			x.Held = "This address is new to the ticket, and seems to reply to an e-mail that wasn’t for the patron. If it belongs to somebody you asked, accept the e-mail; if not, leave it out. They won’t get your answers to the patron."
		}
	case desk.HeldDismissed:
		x.Held, x.LeftOut = "Staff have left this e-mail out.", true
	}
	if e.Blob != "" && p.deps.Originals != nil {
		x.Original = fmt.Sprintf("/tickets/%d/entries/%d/original", e.Ticket, e.N)
	}
	if e.What == "split" || e.What == "split-from" {
		x.Opens = e.Ref
	}
	for _, o := range e.Others {
		if o.Email != e.Email {
			x.Names = append(x.Names, otherView{o, wording.OtherAddress(o.Kind)})
		}
	}
	x.ByMail = x.Staff && !x.System && e.Email != ""
	x.Unsent = wording.NotSent(e, x.Who)
	x.Attached, x.Missing = p.attachments(e), missing(e)
	x.CanUndo = e.Purpose == desk.MailAnswer && (e.Mail == desk.OutWanted || e.Mail == desk.OutQueued) && p.Now() < e.HoldUntil
	x.Doubt = e.Mail == desk.OutDoubtful
	x.Resend = rd.CanResend(e)
	if delivery == desk.OutCaptured && p.captures() { // expected in the demo
		x.Look = "wait"
		x.Resend = false
	}
	return x
}

// systemEntryText says what a system entry tells.
func systemEntryText(e *desk.TicketEntry) string {
	return cmp.Or(map[string]string{
		"no-answer":        "No answer needed.",
		"no-answer-undone": "“No answer needed” was taken back.",
		"back-in-chat":     fmt.Sprintf("Chat %d goes on, so the patron waits there.", e.Ref),
		"chat-dismissed":   fmt.Sprintf("Chat %d needs no follow-up.", e.Ref),
		"merged":           fmt.Sprintf("Merged into ticket %d.", e.Ref),
		"unmerged":         fmt.Sprintf("This ticket was merged into %d, and is separate again.", e.Ref),
		"unmerged-from":    fmt.Sprintf("Ticket %d is separate again.", e.Ref),
		"split":            "A message that came here has become a ticket of its own.",
		"split-from":       "This message first came in another ticket.",
		"back":             "It was put off until today, and is back.",
		"merged-from":      fmt.Sprintf("Ticket %d was merged into this one.", e.Ref),
		"reached":          fmt.Sprintf("Chat %d was missed, and this is somebody of that name. It may not have been them, so don’t mention what the chat was about until they do.", e.Ref),
		"bounced":          "An e-mail could not be delivered.",
		"delayed":          "An e-mail is delayed.",
		"mail-failed":      "An e-mail could not be sent.",
		"mail-doubtful":    "The mail server accepted an e-mail three times and never said what became of it. Ask the patron, or send it again.",
		"mail-arrived":     "The e-mail arrived.",
		"sent-again":       "An e-mail was sent again: nobody knew whether it had arrived.",

		desk.RequesterChanged:   "The patron’s email address was changed.",
		desk.RequesterCorrected: "The patron’s email address was changed in the chat.",
		desk.RequesterRenamed:   "The patron’s name was changed.",
		desk.RequesterKept: fmt.Sprintf("Another email address was given in chat %d. "+
			"Answers do not go there, because it may belong to a different person.", e.Ref),
	}[e.What], wording.FirstWords(strings.ReplaceAll(e.What, "-", " "), 80))
}

// finish leads to a ticket again, and says what was done or why it was not.
func (p *Pages) finish(w http.ResponseWriter, r *http.Request, n uint64, text string, err error) error {
	e := session.Refusal(err, desk.Invalid, desk.NeedsEmail, desk.NotFound, desk.Conflict, desk.Over, desk.Busy, desk.NewerLine)
	switch {
	case err == nil:
		return p.Done(w, r, backTo(r, n), text)
	case e == nil || e.Code == desk.NotFound && e.Field == "ticket":
		return err
	}
	return p.NotDone(w, r, backTo(r, n), "Nothing was changed: "+wording.Refusal(e, nil)+".")
}
