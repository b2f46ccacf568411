// SPDX-License-Identifier: Apache-2.0

// Package transcript imports chats and tickets from spreadsheet exports. A table has either one row
// per conversation, with the transcript in one cell, or one row per message. The package recognises
// the headings of LibAnswers, LibraryH3lp, Freshdesk, Zendesk, osTicket, Request Tracker, HESK and
// refdesk's own export.
package transcript

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// Per-file limits.
const (
	MaxFile = 128 << 20 // bytes
	// maxDateSamples is the number of rows examined to detect the day/month order.
	maxDateSamples       = 20_000
	maxConversationBytes = 2 << 20 // parsing takes many times this much memory
	maxAuthors           = 50_000  // distinct names in File.authorCounts
)

// Options configures Read.
type Options struct {
	Kind        desk.ImportKind // "" to detect it from the file
	Columns     sheet.Given
	Dates       rota.DateOrder
	Zone        *time.Location    // for timestamps without a zone
	Staff       []*desk.Staff     // accounts to match author names against
	Departments map[string]string // sheet.Key of a name in the file → ID; the key "" is the default
	Now         time.Time         // later timestamps are invalid
}

// File is a scanned export. It holds a summary and the location of each conversation, which At
// parses on demand.
type File struct {
	sheet.Report
	Kind        desk.ImportKind
	Departments []Department

	opts   Options
	table  *sheet.Table
	groups []rowGroup // sorted by opening time
	// authorCounts is the number of conversations in which each author appears.
	authorCounts  map[string]int
	rowPerMessage bool
}

// Department summarizes a department named in the file.
type Department struct {
	Name string
	ID   string // the local department that it maps to
	// Ended holds the end time of each conversation, or 0 for an open one.
	Ended []desk.Time
}

// rowGroup locates the rows of one conversation.
type rowGroup struct {
	opened time.Time
	rows   []sheet.Place // the first row, then continuation rows or further messages
}

func (g rowGroup) size() (n int) {
	for _, row := range g.rows {
		n += row.Len()
	}
	return n
}

// Names returns the recognised column headings for each field.
func Names() sheet.Names {
	return sheet.Names{
		"id":         "id number chatid ticketid questionid transcriptid chatnumber ticketnumber trackingid nummer numero",
		"kind":       "kind",
		"author":     "author authorname authoremail commentauthor commenter postedby updater updatername sender sendername autor auteur",
		"author id":  "authorid",
		"message":    "message messagetext messagebody commentbody commenttext nachricht mensaje",
		"sent":       "sent sentat commentcreated commentcreatedat commentdate commenttime messagedate messagetime postedat postedon",
		"public":     "public ispublic commentpublic",
		"private":    "private isprivate internal",
		"department": "department queue queuename dept widgetdepartment group groupname team abteilung departamento departement",
		"opened":     "opened timestamp date datetime asked askedon dateasked created createdat createdon createdtime datecreated createdate starttime chatstarted submitted begin geoffnet datum fecha | started",
		"ended":      "ended closed closedat closedon dateclosed endtime resolved resolvedat resolvedtime closedtime solvedat closeddate closedate dateresolved | lastupdated lastupdatedtime lastupdate updated updatedat",
		"duration":   "duration durationseconds chatduration",
		"wait":       "wait waittime waittimeseconds waitseconds",
		"staff":      "staff answerer answeredby owner ownername agentassigned assignedagent assignee assignedto agent operator librarian bearbeiter",
		"name":       "name fullname contactname patron patronname askedby asker customer requester requestername visitor visitorname guest guestname | from",
		"email": "email emailaddress mail contactinfo contact askeremail requesteremail patronemail patroncontact correo courriel fromemail useremail customeremail " +
			"requestor requestors requestoremail requestoremailaddress",
		"cc":         "cc ccs followers collaborators",
		"question":   "question initialquestion firstquestion subject title questiontitle issuesummary betreff frage pregunta asunto",
		"details":    "details detail questiondetails issuedetails description body moreinformation beschreibung",
		"transcript": "transcript conversation chattranscript chatlog thread replymessages verlauf | history tickethistory messages interactions replies comments",
		"answer":     "answer answers reply response lastreply antwort respuesta reponse",
		"tags":       "tags tag labels topics | helptopic category",
		"rating":     "rating score stars ratingoutof satisfaction",
		"comment":    "comment ratingcomment feedback",
		"note":       "note notes internalnote internalnotes",
		"page":       "page referrer url pageurl refurl",
		"state":      "state status ticketstatus currentstatus",
	}
}

// Read scans an export. If required columns are missing, it returns the error together with a File
// that describes the columns found. If o.Dates is unset and the day/month order is ambiguous, the
// error is a *rota.AmbiguousDates.
func Read(r io.Reader, o Options) (*File, error) {
	t, err := sheet.Read(r, sheet.Kind{
		Bytes: MaxFile,
		Large: "export a shorter time, and bring in one file after the other",
		Lines: 20_000,
		Names: Names(),
		Given: o.Columns,
	})
	if err != nil {
		return nil, err
	}

	f := &File{
		Kind:          o.Kind,
		Report:        t.Report(),
		opts:          o,
		table:         t,
		authorCounts:  map[string]int{},
		rowPerMessage: hasRowPerMessage(t),
	}
	if f.Kind == "" {
		f.Kind = f.detectKind()
	}

	switch {
	case !t.Has("opened"):
		return f, fmt.Errorf("no column says when a conversation began; the headings are %.300q", t.Heads)
	case !f.rowPerMessage && !t.Has("transcript", "question", "details", "message"):
		return f, fmt.Errorf("no column has what was said; the headings are %.300q", t.Heads)
	}

	rows, err := f.groupRows()
	if err != nil {
		return nil, err
	}

	notTicket := func(g rowGroup) bool { return sheet.Key(t.At(g.rows[0]).Cell("kind")) != "ticket" }
	if o.Kind == "" && !slices.ContainsFunc(rows, notTicket) {
		f.Kind = desk.ImportedTickets // as in refdesk's own ticket export
	}
	return f, f.scan(rows)
}

// detectKind infers chats or tickets from the columns. Wait times indicate chats. Details, answers,
// or a status without a referring page indicate tickets.
func (f *File) detectKind() desk.ImportKind {
	t := f.table
	if t.Has("wait", "duration") {
		return desk.ImportedChats
	}
	if f.rowPerMessage && !strings.Contains(sheet.Key(f.heading("id")), "chat") {
		return desk.ImportedTickets
	}
	if t.Has("details", "answer") || (t.Has("question") && t.Has("message")) || (t.Has("state") && !t.Has("page")) {
		return desk.ImportedTickets
	}

	return desk.ImportedChats
}

// groupRows groups the table's rows by conversation.
func (f *File) groupRows() (out []rowGroup, err error) {
	last := ""
	known := map[string]int{} // conversation ID → 1-based index in out, if rowPerMessage
	for row, ok := f.table.Next(); ok; row, ok = f.table.Next() {
		switch id := row.Cell("id"); {
		case !row.Whole:
			f.Skip(row.Line, "its quotation marks don't match")
		case f.rowPerMessage && known[id] > 0 && id != "":
			g := &out[known[id]-1]
			g.rows = append(g.rows, row.Place)
		case len(out) > 0 && id != "" && id == last && row.Cell("opened") == "":
			out[len(out)-1].rows = append(out[len(out)-1].rows, row.Place)
		case len(out) == desk.MaxImported:
			return nil, fmt.Errorf(
				"there are more than %d conversations; export a shorter time, and bring in one file after the other",
				desk.MaxImported)
		default:
			out = append(out, rowGroup{rows: []sheet.Place{row.Place}})
			last = id
			if f.rowPerMessage {
				known[id] = len(out)
			}
		}
	}

	if len(out) == 0 {
		err = errors.New("there are no conversations in the file")
	}
	return out, err
}

// scan validates and sorts the conversations, and collects their authors and departments. It skips
// those without a valid date or any message.
func (f *File) scan(rows []rowGroup) error {
	if f.opts.Dates == rota.Unsure {
		var dates []string
		for _, g := range rows[:min(len(rows), maxDateSamples)] {
			row := f.table.At(g.rows[0])
			dates = append(dates, row.Cell("opened"), row.Cell("ended"))
		}

		order, err := rota.OrderOf(dates)
		if err != nil {
			return err
		}
		f.opts.Dates = order
	}

	departments := map[string]*Department{}
	unknown := map[string]bool{}
	for _, g := range rows {
		if f.rowPerMessage {
			f.sortMessages(g.rows)
		}

		row := f.table.At(g.rows[0])
		opened, err := rota.ParseMoment(row.Cell("opened"), f.opts.Dates, f.opts.Zone)
		switch {
		case row.Cell("opened") == "":
			f.Skip(row.Line, "there is no date")
			continue
		case err != nil:
			f.Skip(row.Line, "%s", err)
			continue
		case opened.After(f.opts.Now):
			f.Skip(row.Line, "%s is still to come", row.Cell("opened"))
			continue
		}

		if g.size() > maxConversationBytes {
			f.Skip(row.Line, "it is longer than %d MB", maxConversationBytes>>20)
			continue
		}

		g.opened = opened
		c := f.parseConversation(g)
		if len(c.messages) == 0 {
			f.Skip(row.Line, "nothing was said in it")
			continue
		}

		counted := map[string]bool{}
		for _, s := range c.messages {
			if name := sheet.Key(s.author); !counted[name] && (f.authorCounts[name] > 0 || len(f.authorCounts) < maxAuthors) {
				counted[name] = true
				f.authorCounts[name]++
			}
		}

		state := row.Cell("state")
		if _, known := ticketState(state); c.ticket && !known && !unknown[state] {
			unknown[state] = true
			f.Note(row.Line, "the state «%.60s» isn't known, so tickets with it count as closed; if they aren't, write «open» there", state)
		}

		f.groups = append(f.groups, g)
		name := row.Cell("department")
		d := departments[sheet.Key(name)]
		if d == nil {
			d = &Department{Name: name, ID: c.Department}
			departments[sheet.Key(name)] = d
		}
		d.Ended = append(d.Ended, c.Ended)
	}

	slices.SortStableFunc(f.groups, func(a, b rowGroup) int { return a.opened.Compare(b.opened) })
	for _, d := range departments {
		f.Departments = append(f.Departments, *d)
	}

	slices.SortFunc(f.Departments, func(a, b Department) int { return strings.Compare(a.Name, b.Name) })
	if len(f.groups) == 0 {
		return f.Nothing("nothing in the file can be brought in")
	}
	return nil
}

// Zone returns the time zone used to interpret the file's timestamps.
func (f *File) Zone() *time.Location { return f.opts.Zone }

// Len returns the number of conversations.
func (f *File) Len() int { return len(f.groups) }

// At parses conversation n, counting from 0 in order of opening time, and returns it with its
// messages.
func (f *File) At(n int) (desk.Conversation, []desk.ImportedLine) {
	c := f.parseConversation(f.groups[n])
	lines := c.lines(f)
	return c.Conversation, lines
}
