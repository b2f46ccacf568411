// SPDX-License-Identifier: Apache-2.0

// Package conversationfile imports chats and tickets from spreadsheet exports. A table has either one row
// per conversation, with the transcript in one cell, or one row per message. The package recognises
// the headings of LibAnswers, LibraryH3lp, Freshdesk, Zendesk, osTicket, Request Tracker, HESK, GLPI,
// OTOBO and refdesk's own export.
package conversationfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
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
	Columns     sheet.Overrides
	Dates       rota.DateOrder
	Zone        *time.Location    // for timestamps without a zone
	Staff       []*desk.Staff     // accounts to match author names against
	Departments map[string]string // sheet.Key of a name in the file → ID; the key "" is the default
	Now         time.Time         // later timestamps are invalid

	Fields map[string][]desk.CustomField // custom fields, by department ID

	Review bool // the user sees the mapping first, and must decide on a column that may hold messages
}

// File is a scanned export. It holds a summary and the location of each conversation, which At
// parses on demand.
type File struct {
	sheet.Report
	Kind        desk.ImportKind
	Departments []Department
	Pending     int // tickets that wait for the patron

	opts   Options
	table  *sheet.Table
	source *sheet.Table // table before chooseLayout
	groups []rowGroup   // sorted by opening time
	// authorCounts is the number of conversations in which each author appears.
	authorCounts  map[string]int
	rowPerMessage bool
	reusesIDs     bool // see dailyID
	staff         staffIndex
	warned        map[string]int // number of warnings by format
	notedStatuses map[string]bool
	oneQuestion   bool // see LegacyAt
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
	opened  time.Time
	inDoubt bool                // see isInDoubt
	rows    []sheet.RowPosition // the first row, then continuation rows or further messages
}

func (g rowGroup) size() (n int) {
	for _, row := range g.rows {
		n += row.Len()
	}
	return n
}

// Read scans an export. If required columns are missing, it returns the error together with a File
// that describes the columns found. If o.Dates is unset and the day/month order is ambiguous, the
// error is a *rota.AmbiguousDates.
func Read(r io.Reader, o Options) (*File, error) {
	t, err := sheet.Read(r, sheet.TableKind{
		Bytes:     MaxFile,
		Large:     "export shorter periods and import them separately",
		Lines:     20_000,
		Names:     Headings(),
		Overrides: o.Columns,

		Prefixes:   strings.Fields("chat ticket conversation session case request"),
		Unprefixed: []string{"name", "page"},
		HasColumns: func(t *sheet.Table) bool {
			detectColumns(t, o.Now)
			hasText := t.Has("transcript", "question") || textColumn(t) != "" || len(unreadMessages(t)) > 0
			return t.Has("opened", "sent") && hasText
		},
	})
	if err != nil {
		return nil, err
	}
	detectAnswers(t, o.Fields)

	detectColumns(t, o.Now)
	f := newFile(t, o)
	t = f.table
	if !t.Has("opened", "sent") {
		f.MissingField = "opened"
		return f, t.Missing("opened", "no start date column was found")
	}
	if err := f.checkText(); err != nil {
		return f, err
	}

	if err := t.CheckDateColumns("opened", "sent", "ended", "duration", "wait"); err != nil {
		return f, err
	}

	if heading := f.heading("opened"); zonedHeading().MatchString(heading) {
		f.Warn(0, "the heading «%.60s» names a time zone, but times without an offset are read in %s; "+
			"if they differ, choose a department in the file's time zone, or add the offset to each time", heading, o.Zone)
	}

	f.noteOtherKind()
	t.WarnOfDiscarded(&f.Report, f.mergedFields()...)
	rows, err := f.groupRows()
	if err != nil {
		return nil, err
	}

	f.mapAssignees(rows)
	err = f.scan(rows)
	f.noteHidden()
	return f, err
}

// newFile settles a table's layout and kind.
func newFile(t *sheet.Table, o Options) *File {
	f := &File{
		opts:          o,
		source:        t,
		reusesIDs:     takeDailyID(t),
		authorCounts:  map[string]int{},
		staff:         newStaffIndex(o.Staff),
		warned:        map[string]int{},
		notedStatuses: map[string]bool{},
	}
	f = f.readAs(t, hasRowPerMessage(t) || (f.reusesIDs && textColumn(t) != "")).chooseLayout()

	for i, c := range f.Columns { // so that confirming the columns gives the same reading
		if f.reusesIDs && c.Heading == f.preferredHeading("id") {
			f.Columns[i].Holds = dailyID
		}
	}
	return f
}

// readAs returns a copy of f that is not scanned yet, and has the column mapping of t.
func (f *File) readAs(t *sheet.Table, rowPerMessage bool) *File {
	other := *f
	other.Report = t.Report()
	other.table = t
	other.groups = nil
	other.rowPerMessage = rowPerMessage
	other.Kind = f.opts.Kind
	if other.Kind == "" {
		other.Kind = other.detectKind(hasRowPerMessage(f.source) && !f.reusesIDs)
	}
	return &other
}

// statesTickets reports whether each conversation is marked as a ticket, as in refdesk's own export.
func statesTickets(t *sheet.Table) bool {
	last := ""
	for row := range t.Peek() {
		kind := sheet.Key(row.Cell("kind"))
		continues := kind == "" && last != "" && row.Cell("id") == last
		if row.Whole && kind != "ticket" && !continues {
			return false
		}
		last = row.Cell("id")
	}
	return t.Has("kind")
}

// mergedFields lists the fields for which every column is read.
func (f *File) mergedFields() []string {
	fields := []string{"id", "question", "details", "message", "answer", "note", "custom", "linked", "transactions"}
	return slices.DeleteFunc(fields, func(field string) bool { return f.rowPerMessage && field == textColumn(f.table) })
}

// zonedHeading matches a time zone other than UTC. Abbreviations are too ambiguous to apply.
var zonedHeading = lazyregexp.New(`\b(?:[ECMP][SD]?T|CES?T|MES?Z|[BI]ST|AE[SD]T|Eastern|Central|Mountain|Pacific)\b|` +
	`(?:UTC|GMT) ?[+-]|(?:America|Europe|Asia|Africa|Australia)/`)

// detectKind infers chats or tickets from the columns. Wait times indicate chats. Details, answers,
// or a status without a referring page indicate tickets, and so do a help desk's comments with authors.
func (f *File) detectKind(hasAuthors bool) desk.ImportKind {
	t := f.table
	if statesTickets(t) {
		return desk.ImportedTickets
	}
	if t.Has("wait", "duration") {
		return desk.ImportedChats
	}

	id := sheet.Key(f.heading("id"))
	if (hasAuthors && !strings.Contains(id, "chat")) || (f.rowPerMessage && strings.Contains(id, "ticket")) {
		return desk.ImportedTickets
	}
	if t.Has("details", "answer") || (t.Has("question") && t.Has("message")) || (t.Has("state") && !t.Has("page")) {
		return desk.ImportedTickets
	}

	return desk.ImportedChats
}

// noteOtherKind warns if the columns contradict the kind, because a preview keeps the kind that was
// detected before the user mapped them.
func (f *File) noteOtherKind() {
	if !f.opts.Review {
		return
	}

	if detected := f.detectKind(false); detected != f.Kind && detected == f.detectKind(f.rowPerMessage) {
		f.Warn(0, "the rows are read as %s, but the columns suggest %s; check «Import as»", f.Kind, detected)
	}
}

var errTooMany = fmt.Errorf("there are more than %d conversations; export shorter periods and import them separately", desk.MaxImported)

// groupRows groups the table's rows by conversation.
func (f *File) groupRows() (out []rowGroup, err error) {
	last := ""
	known := map[string]int{} // conversation ID → 1-based index in out, if rowPerMessage
	for row := range f.table.Rows() {
		switch id := row.Cell("id"); {
		case !row.Whole:
			f.Skip(row.Line, "%s", row.Defect())
		case f.rowPerMessage && known[id] > 0 && id != "":
			g := &out[known[id]-1]
			g.rows = append(g.rows, row.Position)
		case len(out) > 0 && id != "" && id == last && openedAt(row) == "":
			out[len(out)-1].rows = append(out[len(out)-1].rows, row.Position)
		case len(out) == desk.MaxImported:
			return nil, errTooMany
		default:
			out = append(out, rowGroup{rows: []sheet.RowPosition{row.Position}})
			last = id
			if f.rowPerMessage {
				known[id] = len(out)
			}
		}
	}

	if f.reusesIDs && f.rowPerMessage {
		out = f.splitReused(out)
	}
	if len(out) > desk.MaxImported {
		return nil, errTooMany
	}
	if len(out) == 0 {
		err = errors.New("there are no conversations in the file")
	}
	return out, err
}

// scan validates and sorts the conversations, and collects their authors and departments. It skips
// those without a valid date or any message.
func (f *File) scan(rows []rowGroup) error {
	if f.opts.Dates == rota.UnknownOrder {
		var dates rota.DateSamples
		for _, g := range rows[:min(len(rows), maxDateSamples)] {
			row := f.table.At(g.rows[0])
			dates.Add(row.Line, openedAt(row))
			dates.Add(row.Line, sheet.Timestamp(row, "ended"))
		}

		order, err := dates.Order()
		if err != nil {
			return err
		}
		f.opts.Dates = order
	}

	departments := map[string]*Department{}
	statuses := sheet.NewMapper(&f.Report, f.opts.Columns, false)
	var guessed []rowGroup
	unanswered := false
	for _, g := range rows {
		if f.rowPerMessage {
			f.sortMessages(g.rows)
		}

		row := f.table.At(g.rows[0])
		opened, err := rota.ParseTimestamp(openedAt(row), f.opts.Dates, f.opts.Zone)
		switch {
		case openedAt(row) == "":
			f.Skip(row.Line, "there is no date")
			continue
		case err != nil:
			f.Skip(row.Line, "%s", err)
			continue
		case opened.After(f.opts.Now):
			f.Skip(row.Line, "%s is in the future", openedAt(row))
			continue
		}

		if g.size() > maxConversationBytes {
			f.Skip(row.Line, "it is longer than %d MB", maxConversationBytes>>20)
			continue
		}

		g.opened = opened
		c := f.parseFromStart(&g)
		if len(c.messages) == 0 {
			f.Skip(row.Line, "it has no messages")
			continue
		}

		for _, w := range c.warnings {
			f.warn(row.Line, w)
		}
		if len(guessed) <= maxSimilarWarnings && c.identifySpeakers(f).guessed {
			guessed = append(guessed, g)
		}

		counted := map[string]bool{}
		for _, s := range c.messages {
			if name := sheet.Key(s.author); !counted[name] && (f.authorCounts[name] > 0 || len(f.authorCounts) < maxAuthors) {
				counted[name] = true
				f.authorCounts[name]++
			}
		}

		if c.ticket {
			f.listStatus(statuses, c, row)
			g.inDoubt = c.inDoubt
			unanswered = unanswered || (!c.inDoubt && !c.staffWroteLast())
		}
		if c.State == desk.TicketPending {
			f.Pending++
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

	// Guesses depend on authorCounts, which is complete only now.
	for _, g := range guessed {
		f.warn(f.table.At(g.rows[0]).Line, f.parseConversation(g).identifySpeakers(f).warning())
	}
	if unanswered && !f.table.Has("state") {
		f.Warn(0, "there is no status column, so tickets are imported as closed, even unanswered ones that are over %d days old; "+
			"to keep some open, add a column Status with open or closed", recentDays)
	}

	f.noteJoined()
	slices.SortStableFunc(f.Remarks, func(a, b sheet.Warning) int { return a.Line - b.Line })

	slices.SortStableFunc(f.groups, func(a, b rowGroup) int { return a.opened.Compare(b.opened) })
	for _, d := range departments {
		f.Departments = append(f.Departments, *d)
	}

	slices.SortFunc(f.Departments, func(a, b Department) int { return strings.Compare(a.Name, b.Name) })
	if len(f.groups) == 0 {
		return f.NoRowsError("the file has no rows that can be imported")
	}
	return nil
}

// parseFromStart is like parseConversation, but moves the start of a chat with only a date to its first
// timestamp. Otherwise the chat would wait from midnight.
func (f *File) parseFromStart(g *rowGroup) *conversation {
	c := f.parseConversation(*g)
	first := slices.IndexFunc(c.messages, func(m message) bool { return m.from == "" })
	if c.ticket || first < 0 || !hasOnlyDate(f.table.At(g.rows[0]), g.opened) {
		return c
	}

	g.opened = c.messages[first].at
	return f.parseConversation(*g)
}

func hasOnlyDate(row sheet.Row, opened time.Time) bool {
	return isMidnight(opened) && !strings.Contains(openedAt(row), ":")
}

func isMidnight(at time.Time) bool { return at.Format(time.TimeOnly) == "00:00:00" }

// openedAt returns the unparsed start time of a row.
func openedAt(row sheet.Row) string {
	return cmp.Or(sheet.Timestamp(row, "opened"), sheet.Timestamp(row, "sent"), row.Cell("opened"))
}

// maxSimilarWarnings keeps a problem that affects every row from crowding out the other warnings.
const maxSimilarWarnings = 50

// warning is an unformatted remark about a conversation.
type warning struct {
	format string
	args   []any
}

func (f *File) warn(line int, w warning) {
	f.warned[w.format]++
	switch n := f.warned[w.format]; {
	case n <= maxSimilarWarnings:
		f.Warn(line, w.format, w.args...)
	case n == maxSimilarWarnings+1:
		f.Warn(line, w.format+" (later rows with this problem are not listed)", w.args...)
	}
}

// Zone returns the time zone used to interpret the file's timestamps.
func (f *File) Zone() *time.Location { return f.opts.Zone }

// Len returns the number of conversations.
func (f *File) Len() int { return len(f.groups) }

// At parses conversation n, counting from 0 in order of opening time, and returns it with its
// messages.
func (f *File) At(n int) (desk.Conversation, []desk.ImportedMessage) {
	c := f.parseConversation(f.groups[n])
	messages := c.lines(f)
	return c.Conversation, messages
}
