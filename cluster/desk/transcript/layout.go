// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// conversationHeading matches the key of a heading that names a conversation rather than a row, a
// patron or a desk.
var conversationHeading = regexp.MustCompile(`^(?:chat|ticket|conversation|thread|case|session)+(?:id|no|nr|number|ref)?$`)

// layoutSample holds the leading rows of a table, which show whether it has one row per message.
type layoutSample struct {
	rows    []sheet.Row
	columns []sheet.SampledColumn
	repeats []repeatedID
}

// repeatedID holds the indexes of a row, and of the first row with the same ID.
type repeatedID struct{ row, first int }

// detectMessageRows recognises a table with one row per message by its repeating IDs, and maps its
// columns to match. Joining the rows of different patrons does more harm than splitting a conversation,
// so in doubt it only returns advice.
func detectMessageRows(t *sheet.Table, staff staffIndex) (found bool, advice string) {
	var s layoutSample
	s.rows, s.columns = t.Sample()
	id, ok := s.findID()
	if !ok || t.Has("answer") {
		return false, ""
	}

	text, ok := s.findText(t, id)
	if !ok {
		return false, ""
	}

	senders, role := s.findSenders()
	named := conversationHeading.MatchString(sheet.Key(id.Heading))
	const apart = "rows with the same «%.60s» are kept apart%s; if they are messages of one conversation, map «%.60s» to %q"

	switch {
	case id.Holds == "id" && hasRowPerMessage(t):
	case !named && !slices.ContainsFunc(senders, func(c sheet.SampledColumn) bool { return c.Holds != "staff" }):
		return false, ""
	case !named && t.Has("name") && senders[0].Holds != "name": // the ID may be the patron's
		return false, ""
	case !named && id.Holds != "id":
		return false, fmt.Sprintf(apart, id.Heading, "", id.Heading, "id")
	case t.Has("author"):
	case !s.isConversation(id), mixesPatrons(t, id, senders, staff):
		if len(senders) == 0 {
			return false, ""
		}
		return false, fmt.Sprintf(apart, id.Heading, ", because they may be from different patrons", senders[0].Heading, "author")
	}

	t.Remap(id, "id")
	if text.Holds == "transcript" {
		t.Remap(text, "message")
	}
	if t.Has("author", "author id") {
		return true, ""
	}

	for _, c := range slices.Backward(senders) {
		t.Remap(c, "author")
	}
	if role != nil {
		t.Remap(*role, "author role")
	}
	if !t.Has("author", "author role") {
		advice = `no column names the senders, so all messages are read as the patron's; if there is one, map it to "author"`
	}
	return true, advice
}

// findID returns the most likely column of repeating IDs, and sets s.repeats.
func (s *layoutSample) findID() (id sheet.SampledColumn, ok bool) {
	var named, generic, unknown []sheet.SampledColumn
	for _, c := range s.columns {
		isNamed := conversationHeading.MatchString(sheet.Key(c.Heading))
		switch {
		case isNamed && (c.Holds == "id" || ((c.Holds == "" || c.Holds == "transcript") && c.Mostly(isCode))):
			named = append(named, c)
		case c.Holds == "id":
			generic = append(generic, c)
		case c.Holds == "" && c.Mostly(isCode):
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
			return c, field == "" && !continued && s.varies(c) && !c.Mostly(isCode) && !slices.ContainsFunc(c.Cells, isTranscript)
		case c.Holds == field && field != "" && !ok:
			text = c
			ok = s.varies(c) && !c.Mostly(isTranscript)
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
		case !s.varies(c), c.Holds == "" && !c.Mostly(isName):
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
		opened, _ := rota.SplitTimestamp(s.rows[row], "opened")
		sent, _ := rota.SplitTimestamp(s.rows[row], "sent")
		return opened + sent
	}

	key := sheet.Key(id.Heading)
	maySpanDays := conversationHeading.MatchString(key) && key != "session"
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
			sender = senders[0].In(row)
		}

		_, addresses := parseAddresses(strings.ToLower(row.Cell("email") + "," + sender))
		if len(addresses) == 0 || staff.proves(addresses[0]) || staff.proves(sender) || staffWords.HasWord(row.Cell("author role")) {
			continue
		}

		current := id.In(row)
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
