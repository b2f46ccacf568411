// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/internal/htmltext"
	"refdesk/gateway/format/sheet"
)

// conversation is a parsed chat or ticket whose authors are not yet classified as patron or staff.
type conversation struct {
	desk.Conversation
	assignee      string // the assignee's name in the file
	ticket        bool
	rowPerMessage bool
	messages      []message
	queue         string        // the department's name in the file
	question      string        // the patron's first message, if it has its own column
	wait          time.Duration // negative if unknown
	inDoubt       bool          // see isInDoubt
	warnings      []warning
}

func (c *conversation) warn(format string, args ...any) {
	c.warnings = append(c.warnings, warning{format, args})
}

// plainText converts a cell that may be HTML.
func (c *conversation) plainText(cell string) string {
	text, warnings := htmltext.Lines(cell)
	for _, w := range warnings {
		c.warn("%s", w)
	}
	return text
}

// texts returns the distinct texts in all columns of the fields.
func (c *conversation) texts(row sheet.Row, fields ...string) (out []string) {
	for _, field := range fields {
		for _, cell := range row.Texts(field) {
			if text := c.plainText(cell); text != "" && !slices.Contains(out, text) {
				out = append(out, text)
			}
		}
	}
	return out
}

// message is one message or note of a conversation.
type message struct {
	at     time.Time
	exact  bool   // the file gives its own time, to the second
	author string // "" means the patron
	email  string // from the message's own row
	from   desk.From
	note   bool
	text   string
}

// parseConversation parses the rows of one conversation.
func (f *File) parseConversation(g rowGroup) *conversation {
	row := f.table.At(g.rows[0])
	c := &conversation{ticket: f.Kind == desk.ImportedTickets}
	c.Opened = desk.TimeOf(g.opened)
	c.assignee = f.parseAssignee(row.Cell("staff"))
	c.Staff = f.staff.resolve(c.assignee)
	c.queue = row.Cell("department")
	c.Department = f.departmentOf(row)
	c.PageURL = row.Cell("page")
	if len(c.PageURL) > 2000 {
		c.warn("the page's URL is too long and was ignored")
		c.PageURL = ""
	}

	contact := c.readPatron(row)
	c.Fields = parseFields(row.Cell("fields"))
	c.readAnswers(row, f.opts.Fields[c.Department])
	c.Refs = f.sourceRefs(row)
	c.FollowUp, _ = sheet.Bool(row.Cell("follow up"))
	c.Helped, _ = sheet.Bool(row.Cell("helped"))
	c.Tags = parseTags(row.Text("tags"))
	if len(c.Tags) > maxTags {
		c.warn("only the first %d tags are kept", maxTags)
		c.Tags = c.Tags[:maxTags]
	}

	c.Score = parseRating(row.Cell("rating"), f.heading("rating"))
	if cell := row.Cell("rating"); c.Score == 0 && cell != "" && cell != "0" {
		c.warn("the rating «%.60s» was ignored; write it as a number from 1 to 5", cell)
	}
	if !f.rowPerMessage || textColumn(f.table) != "comment" {
		c.Comment = c.plainText(row.Text("comment"))
	}

	subject, questions := c.readSubject(f, row)
	c.readMessages(f, g, row, subject, questions)
	ended := c.endTime(row, f.opts, g.opened)
	ended = c.readWait(row, f.opts.Now, g.opened, ended)
	for _, answer := range c.texts(row, "answer") {
		if !c.hasAnswer(answer) {
			c.messages = append(c.messages, message{at: ended, from: desk.FromStaff, author: c.assignee, text: answer})
		}
	}
	if len(c.messages) == 0 {
		return c
	}

	notes := append([]string{contact}, c.texts(row, "note")...)
	if c.ticket {
		notes = append(notes, c.Comment) // tickets have no rating comment
		c.Subject = desk.CutBytes(textutil.Clean(cmp.Or(subject, c.messages[0].text)), maxSubject)
		c.State = f.stateOf(c, row)
		c.inDoubt = f.isInDoubt(c, row)
		if c.inDoubt {
			c.State = desk.TicketState(f.opts.Columns.Answer(unansweredDoubt))
		}
		c.readChannel(row.Cell("channel"))
	}
	for _, note := range notes {
		if note != "" {
			c.messages = append(c.messages, message{at: ended, from: desk.FromStaff, author: c.assignee, note: true, text: note})
		}
	}

	if !c.ticket || c.State == desk.TicketClosed {
		c.Ended = desk.TimeOf(ended)
	}
	return c
}

// departmentOf returns the ID of the department into which a row goes.
func (f *File) departmentOf(row sheet.Row) string {
	return cmp.Or(f.opts.Departments[sheet.Key(row.Cell("department"))], f.opts.Departments[""])
}

const (
	maxSubject = 200 // bytes
	maxTags    = 20
)

// readMessages reads the transcript, preceded by the parts of the question that it doesn't repeat.
func (c *conversation) readMessages(f *File, g rowGroup, row sheet.Row, subject string, questions []string) {
	var opening []string
	if f.rowPerMessage {
		c.rowPerMessage = true
		c.messages = c.parseMessageRows(f, g)
		if textColumn(f.table) != "details" {
			opening = c.texts(row, "details")
		}
	} else {
		opening = c.texts(row, "details", "message")
		parts := []string{row.Text("transcript")}
		for _, more := range g.rows[1:] {
			parts = append(parts, f.table.At(more).Text("transcript"))
		}

		text := c.plainText(strings.Join(parts, "\n"))
		if last := len(opening) - 1; text == "" && last >= 0 && !c.ticket && isTranscript(opening[last]) {
			text = opening[last] // LibraryH3lp calls this column "text"
			opening = opening[:last]
		}

		c.messages = parseTranscript(text, g.opened, f.opts)
		if len(c.messages) == 1 && c.messages[0].from == desk.FromSystem {
			c.warn("the transcript names no speakers and is kept as one text; start each message like «10:02 Mia: »")
		}
	}

	questions = slices.DeleteFunc(questions, func(text string) bool { return slices.Contains(opening, text) })
	opening = append(questions, opening...)

	keptAsSubject := c.ticket && len(subject) <= maxSubject && (len(opening) > 0 || f.rowPerMessage)
	if subject != "" && !keptAsSubject && !slices.Contains(opening, subject) {
		opening = slices.Insert(opening, 0, subject)
	}

	var missing []message
	for _, text := range opening {
		c.question = text
		if !c.opensWith(text, g.opened) {
			missing = append(missing, message{at: g.opened, from: desk.FromPatron, text: text})
		}
	}
	c.messages = append(missing, c.messages...)
}

// repeats reports whether a message is text again. Exports may truncate a text, or keep only its
// first line.
func repeats(message, text string) bool {
	const minTruncated = 20

	firstLine, _, _ := strings.Cut(message, "\n")
	if strings.TrimSpace(firstLine) == text {
		return true
	}

	message = textutil.Clean(message)
	text = textutil.Clean(text)
	return strings.EqualFold(message, text) || (len(text) >= minTruncated && strings.HasPrefix(message, strings.TrimRight(text, ".…")))
}

// hasAnswer reports whether the transcript already has a staff message with this text.
func (c *conversation) hasAnswer(text string) bool {
	return slices.ContainsFunc(c.messages, func(msg message) bool {
		return msg.from != desk.FromPatron && !msg.note && repeats(msg.text, text) && !c.isPatron(msg.author)
	})
}

// endTime returns the later of the row's end time and the last message. It returns opened if that
// is implausible.
func (c *conversation) endTime(row sheet.Row, o Options, opened time.Time) time.Time {
	date, clock := sheet.SplitTimestamp(row, "ended")
	ended, err := rota.ParseTimestamp(date+" "+clock, o.Dates, o.Zone)
	switch {
	case date == "" && clock != "":
		ended = messageTime("", clock, opened, o)
	case err != nil:
		if len(date) > 1 { // a single digit is a flag
			c.warn("the end time «%.60s» was ignored; write it as 2026-12-24 17:30", date)
		}
		ended = opened.Add(max(0, c.readDuration(row, "duration", longestChat)))
	}

	for _, msg := range c.messages {
		if msg.at.After(ended) {
			ended = msg.at
		}
	}

	if ended.Before(opened) || ended.After(o.Now) {
		return opened
	}
	return ended
}

// readWait sets c.wait and returns the end time. If a chat's wait exceeds its length, the other system
// measured that length from the claim, so the chat ends later.
func (c *conversation) readWait(row sheet.Row, now, opened, ended time.Time) time.Time {
	length := ended.Sub(opened)
	c.wait = c.readDuration(row, "wait", length)

	switch {
	case c.wait <= length, c.ticket:
		c.wait = min(c.wait, length)
	case ended.Add(c.wait).After(now):
		c.warn("the wait of %s would end in the future, and was ignored", c.wait)
		c.wait = -1
	default:
		return ended.Add(c.wait)
	}
	return ended
}

func parseTags(cell string) (out []string) {
	for tag := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(",;|\n", r) }) {
		tag = desk.CutBytes(textutil.Clean(tag), 64)
		if tag != "" {
			out = append(out, tag)
		}
	}
	return out
}

// heading returns the heading of the first column for field.
func (f *File) heading(field string) string {
	for _, c := range f.Columns {
		if c.Holds == field {
			return c.Heading
		}
	}
	return ""
}

// parseRating scales a rating to 1-5, or returns 0. The cell or heading may indicate a 4- or
// 10-point scale.
func parseRating(cell, heading string) uint64 {
	number, outOf, _ := strings.Cut(cell, "/")
	n, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(number), ",", ".", 1), 64)
	if err != nil || n < 1 {
		return 0
	}

	scale := 5.0
	for _, points := range []float64{4, 10} {
		if label := strconv.Itoa(int(points)); strings.TrimSpace(outOf) == label || strings.HasSuffix(sheet.Key(heading), label) {
			scale = points
		}
	}

	if n > scale {
		return 0
	}
	return uint64(math.Round(1 + (n-1)*4/(scale-1)))
}

var emailPattern = lazyregexp.New(`^[^\s@<>,;:"()]+@[^\s@<>,;:"()]+$`)
