// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

// conversationHeading matches the key of a heading that names a conversation rather than a row, a
// patron or a desk.
var conversationHeading = lazyregexp.New(`^(?:chat|ticket|conversation|thread|case|session|transcript)+(?:id|no|nr|number|ref)?$`)

// layoutSample holds the leading rows of a table, which show whether it has one row per message.
type layoutSample struct {
	rows    []sheet.Row
	columns []sheet.SampledColumn
	repeats []repeatedID
}

// repeatedID holds the indexes of a row, and of the first row with the same ID.
type repeatedID struct{ row, first int }

// dailyID is the field for IDs that later conversations reuse. Its rows are always joined, but only
// within maxChatSpan.
const dailyID = "daily id"

// messageLayout names the columns with which a table can be read as one row per message.
type messageLayout struct {
	layoutSample
	id, text sheet.SampledColumn
	senders  []sheet.SampledColumn
	role     *sheet.SampledColumn
}

// findMessageLayout returns nil unless the table has repeating IDs with different messages.
func findMessageLayout(t *sheet.Table) *messageLayout {
	l := &messageLayout{}
	l.rows, l.columns = t.Sample()

	var ok bool
	if l.id, ok = l.findID(); !ok {
		return nil
	}
	if l.text, ok = l.findText(t, l.id); !ok {
		return nil
	}

	l.senders, l.role = l.findSenders()
	return l
}

// joined returns a copy of f that reads each row as a message.
func (l *messageLayout) joined(f *File) *File {
	t := f.table.Clone()
	t.Remap(l.id, "id")
	if l.text.Holds == "transcript" {
		t.Remap(l.text, "message")
	}

	if !t.Has("author", "author id") {
		for _, c := range slices.Backward(l.senders) {
			t.Remap(c, "author")
		}
		if l.role != nil {
			t.Remap(*l.role, "author role")
		}
	}
	return f.readAs(t, true)
}

// chooseLayout decides, once for the file, whether rows that share an ID are messages of one conversation,
// and returns that reading. Joining the rows of different patrons does more harm than splitting a
// conversation, so in doubt it only adds advice.
func (f *File) chooseLayout() *File {
	t := f.table
	l := findMessageLayout(t)
	if l == nil || t.Has("answer") {
		return f
	}

	// The import page submits every column, so only a changed one shows the user's intent.
	authorChosen := slices.ContainsFunc(l.columns, func(c sheet.SampledColumn) bool {
		return c.Holds == "author" && t.DefaultField(c.Heading) != "author"
	})
	named := conversationHeading().MatchString(sheet.Key(l.id.Heading))
	hasSender := slices.ContainsFunc(l.senders, func(c sheet.SampledColumn) bool { return c.Holds != "staff" })
	mayBePatronID := !named && (!hasSender || (t.Has("name") && l.senders[0].Holds != "name"))
	joined := l.joined(f)

	switch {
	case l.id.Holds == "id" && f.rowPerMessage:
		return joined
	case mayBePatronID && l.id.Holds != "id":
		return f
	case mayBePatronID, !named && l.id.Holds != "id":
	case authorChosen:
		return joined
	case !t.Has("author") && (!l.isConversation(l.id) || mixesPatrons(t, l.id, l.senders, f.staff)):
	default:
		dialogues, reusesIDs := joined.hasDialogues()
		if dialogues {
			joined.reusesIDs = reusesIDs
			return joined
		}
	}

	f.Warn(0, "rows with the same «%.60s» are kept apart, because they may be from different patrons; "+
		"if they are messages of one conversation, map %s", l.id.Heading, l.mappingToJoin())
	return f
}

// mappingToJoin describes the choices that make the rows join.
func (l *messageLayout) mappingToJoin() string {
	if len(l.senders) == 0 {
		return fmt.Sprintf("«%.60s» to %q", l.id.Heading, dailyID)
	}

	var choices []string
	suggest := func(c sheet.SampledColumn, field string) {
		if c.Holds != field {
			choices = append(choices, fmt.Sprintf("«%.60s» to %q", c.Heading, field))
		}
	}

	suggest(l.id, "id")
	suggest(l.senders[0], "author")
	if l.text.Holds == "transcript" {
		suggest(l.text, "message")
	}
	return strings.Join(choices, " and ")
}

// takeDailyID turns the columns of dailyID into ID columns, and reports whether there are any.
func takeDailyID(t *sheet.Table) bool {
	if !t.Has(dailyID) {
		return false
	}

	_, columns := t.Sample()
	for _, c := range columns {
		if c.Holds == dailyID {
			t.Remap(c, "id")
		}
	}
	return true
}

// preferredHeading returns the heading of the column that is read first for a field, or "".
func (f *File) preferredHeading(field string) string {
	for heading := range f.table.At(sheet.RowPosition{}).Texts(field) {
		return heading
	}
	return ""
}

// noteJoined says that rows were joined, if any were, and how to choose another reading.
func (f *File) noteJoined() {
	if !f.rowPerMessage || !slices.ContainsFunc(f.groups, func(g rowGroup) bool { return len(g.rows) > 1 }) {
		return
	}

	id := f.preferredHeading("id")
	author := f.preferredHeading("author")
	note := fmt.Sprintf("rows with the same «%.60s» are joined as messages of one conversation", id)
	if f.reusesIDs {
		note += ", until another patron has that number over twelve hours later"
	}

	note += "; to keep all rows apart, ignore that column"
	if author != "" && !f.table.Has("name") {
		note += fmt.Sprintf(` and map «%.60s» to "name"`, author)
	}
	f.Warn(0, "%s", note)

	if !f.table.Has("author", "author id", "author role") {
		f.Warn(0, `no column names the senders, so all messages are read as the patron's; if there is one, map it to "author"`)
	}
	f.noteDoubtfulJoin(id)
}

// noteDoubtfulJoin warns about the first conversation that may have the rows of several patrons.
func (f *File) noteDoubtfulJoin(heading string) {
	for _, g := range f.groups {
		last := f.table.At(g.rows[len(g.rows)-1])
		ended, dated := f.sentAt(last)
		line := g.rows[0].Line()

		switch id := last.Cell("id"); {
		case len(g.rows) == 1:
		case id == "0", sheet.IsScientific(id):
			f.Warn(line, "%d rows are joined by «%.40s», which may not be a real ID; check that they are one patron's", len(g.rows), id)
			return
		case f.Kind == desk.ImportedChats && !f.reusesIDs && dated && ended.Sub(g.opened) > maxChatSpan:
			f.Warn(line, "this chat lasts over twelve hours; if the numbers are reused for other patrons, map «%.60s» to %q", heading, dailyID)
			return
		}
	}
}

// findID returns the most likely column of repeating IDs, and sets s.repeats.
func (s *layoutSample) findID() (id sheet.SampledColumn, ok bool) {
	var named, generic, unknown []sheet.SampledColumn
	for _, c := range s.columns {
		isNamed := conversationHeading().MatchString(sheet.Key(c.Heading))
		switch {
		case isNamed && (c.Holds == "id" || ((c.Holds == "" || c.Holds == "transcript") && c.MostlyMatches(isCode))):
			named = append(named, c)
		case c.Holds == "id":
			generic = append(generic, c)
		case c.Holds == "" && c.MostlyMatches(isCode):
			unknown = append(unknown, c)
		}
	}

	all := slices.Concat(named, generic, unknown)
	if len(all) == 0 {
		return id, false
	}

	id = all[0]
	for row, cell := range id.Cells {
		if first := slices.Index(id.Cells, cell); first < row && cell != "" {
			s.repeats = append(s.repeats, repeatedID{row, first})
		}
	}
	return id, len(s.repeats) > 0
}

// isCode reports whether a cell is a number or an ID such as C-101.
func isCode(cell string) bool {
	return !strings.ContainsFunc(cell, unicode.IsSpace) && strings.ContainsAny(cell, "0123456789")
}

// findText returns the column of single messages. ok is false if the rows hold whole transcripts, or
// are mere duplicates.
func (s *layoutSample) findText(t *sheet.Table, id sheet.SampledColumn) (text sheet.SampledColumn, ok bool) {
	field := textColumn(t)
	for _, c := range s.columns {
		switch {
		case c.Heading == id.Heading:
		case c.Holds == "transcript":
			continued := slices.ContainsFunc(s.repeats, func(r repeatedID) bool { return openedAt(s.rows[r.row]) == "" })
			return c, field == "" && !continued && s.varies(c) && !c.MostlyMatches(isCode) && !slices.ContainsFunc(c.Cells, isTranscript)
		case c.Holds == field && field != "" && !ok:
			text = c
			ok = s.varies(c) && !c.MostlyMatches(isTranscript)
		}
	}
	return text, ok
}

// varies reports whether a column changes between rows with the same ID.
func (s *layoutSample) varies(c sheet.SampledColumn) bool {
	return slices.ContainsFunc(s.repeats, func(r repeatedID) bool { return c.Cells[r.row] != c.Cells[r.first] })
}

// findSenders returns the columns of names, and the one of roles, that change within a conversation.
// There are two of names if each row has either the patron's or the staff member's.
func (s *layoutSample) findSenders() (senders []sheet.SampledColumn, role *sheet.SampledColumn) {
	notRole := func(cell string) bool { return cell != "" && sideNamed(cell) == "" }
	byField := map[string][]sheet.SampledColumn{}
	for _, c := range s.columns {
		switch {
		case !s.varies(c), c.Holds == "" && !c.MostlyMatches(isName):
		case c.Holds == "" && !slices.ContainsFunc(c.Cells, notRole):
			role = &c
		default:
			byField[c.Holds] = append(byField[c.Holds], c)
		}
	}

	// Names have more distinct values than a flag or a direction.
	distinct := func(c sheet.SampledColumn) int { return len(slices.Compact(slices.Sorted(slices.Values(c.Cells)))) }
	slices.SortStableFunc(byField[""], func(a, b sheet.SampledColumn) int { return distinct(b) - distinct(a) })

	if len(byField["name"]) > 0 {
		return append(byField["name"], byField["staff"]...), role
	}
	senders = slices.Concat(byField["author"], byField[""], byField["staff"], byField["email"])
	return senders[:min(len(senders), 1)], role
}

func isName(cell string) bool {
	const maxWords = 4
	return len(strings.Fields(cell)) <= maxWords && !strings.ContainsAny(cell, "0123456789")
}

// isConversation reports whether the repeats are more than stray duplicates, a numbering that restarts,
// or a session in the sense of a term or a time of day.
func (s *layoutSample) isConversation(id sheet.SampledColumn) bool {
	const maxRowsPerRepeat = 5

	day := func(row int) string {
		opened, _ := sheet.SplitTimestamp(s.rows[row], "opened")
		sent, _ := sheet.SplitTimestamp(s.rows[row], "sent")
		return opened + sent
	}

	key := sheet.Key(id.Heading)
	maySpanDays := conversationHeading().MatchString(key) && key != "session"
	related := 0
	for _, r := range s.repeats {
		if maySpanDays || day(r.row) == day(r.first) {
			related++
		}
	}
	return 2*related > len(s.repeats) && maxRowsPerRepeat*related >= len(s.rows)
}

// mixesPatrons reports whether any ID in the whole table has the email addresses of two patrons. An
// address counts as a staff member's if the row or an account says so, or if it occurs under several IDs.
func mixesPatrons(t *sheet.Table, id sheet.SampledColumn, senders []sheet.SampledColumn, staff staffIndex) bool {
	onlyID := map[string]string{} // by address; "" if it has several
	for row := range t.Peek() {
		sender := ""
		if len(senders) > 0 {
			sender = senders[0].TextIn(row)
		}

		_, addresses := parseAddresses(strings.ToLower(row.Cell("email") + "," + sender))
		if len(addresses) == 0 || staff.proves(addresses[0]) || staff.proves(sender) || staffWords.HasWord(row.Cell("author role")) {
			continue
		}

		current := id.TextIn(row)
		if earlier, seen := onlyID[addresses[0]]; seen && earlier != current {
			current = ""
		}
		onlyID[addresses[0]] = current
	}

	hasPatron := map[string]bool{}
	for _, conversation := range onlyID {
		if conversation != "" && hasPatron[conversation] {
			return true
		}
		hasPatron[conversation] = true
	}
	return false
}
