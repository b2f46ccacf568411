// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"cmp"
	"html"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
)

// conversation is a parsed chat or ticket whose authors are not yet classified as patron or staff.
type conversation struct {
	desk.Conversation
	assignee      string // the assignee's name in the file
	ticket        bool
	rowPerMessage bool
	messages      []message
}

// message is one message or note of a conversation.
type message struct {
	at     time.Time
	author string // "" means the patron
	from   desk.From
	note   bool
	text   string
}

// parseConversation parses the rows of one conversation.
func (f *File) parseConversation(g rowGroup) *conversation {
	row := f.table.At(g.rows[0])
	c := &conversation{ticket: f.Kind == desk.ImportedTickets}
	c.Opened = desk.At(g.opened)
	c.assignee = f.parseAssignee(row.Cell("staff"))
	c.Staff = f.resolveStaff(c.assignee)
	c.Department = cmp.Or(f.opts.Departments[sheet.Key(row.Cell("department"))], f.opts.Departments[""])
	c.PageURL = row.Cell("page")
	if len(c.PageURL) > 2000 {
		c.PageURL = ""
	}

	contact := c.readPatron(row)
	c.Tags = parseTags(row.Text("tags"))
	c.Score = parseRating(row.Cell("rating"), f.heading("rating"))
	c.Comment = htmlToText(row.Text("comment"))
	question := htmlToText(row.Text("question"))
	details := htmlToText(row.Text("details"))
	first := details

	if f.rowPerMessage {
		c.messages = f.parseMessageRows(g)
		c.rowPerMessage = true
		if textColumn(f.table) == "comment" {
			c.Comment = ""
		}
	} else {
		text := row.Text("transcript")
		for _, more := range g.rows[1:] {
			text += "\n" + f.table.At(more).Text("transcript")
		}
		c.messages = parseTranscript(htmlToText(text), g.opened, f.opts)
		first = cmp.Or(details, htmlToText(row.Text("message")), question)
	}

	if first != "" && !c.containsText(first) {
		c.messages = append([]message{{at: g.opened, from: desk.FromPatron, text: first}}, c.messages...)
	}

	ended := c.endTime(row, f.opts, g.opened)
	if answer := htmlToText(row.Text("answer")); answer != "" && !c.containsText(answer) {
		c.messages = append(c.messages, message{at: ended, from: desk.FromStaff, author: c.assignee, text: answer})
	}
	if len(c.messages) == 0 {
		return c
	}

	for _, note := range []string{contact, htmlToText(row.Text("note"))} {
		if note != "" {
			c.messages = append(c.messages, message{at: ended, from: desk.FromStaff, author: c.assignee, note: true, text: note})
		}
	}

	if c.ticket {
		c.Subject = desk.CutBytes(sheet.Clean(cmp.Or(question, c.messages[0].text)), 200)
		c.State, _ = ticketState(row.Cell("state"))
	}
	if !c.ticket || c.State == desk.TicketClosed {
		c.Ended = desk.At(ended)
	}

	if wait, ok := parseDuration(row.Cell("wait")); ok && c.Staff != "" {
		c.Claimed = min(c.Opened.Add(wait), desk.At(ended))
	} else if c.Staff != "" {
		c.Claimed = c.Opened
	}
	return c
}

// containsText reports whether any message already contains text.
func (c *conversation) containsText(text string) bool {
	key := sheet.Key(text)
	return slices.ContainsFunc(c.messages, func(msg message) bool { return strings.Contains(sheet.Key(msg.text), key) })
}

// endTime returns the later of the row's end time and the last message. It returns opened if that
// is implausible.
func (c *conversation) endTime(row sheet.Row, o Options, opened time.Time) time.Time {
	ended := opened
	if at, err := rota.ParseMoment(row.Cell("ended"), o.Dates, o.Zone); err == nil {
		ended = at
	} else if lasted, ok := parseDuration(row.Cell("duration")); ok {
		ended = opened.Add(lasted)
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

// parseDuration parses a number of seconds or a duration such as 0:02:30.
func parseDuration(cell string) (time.Duration, bool) {
	total := 0.0
	for part := range strings.SplitSeq(cell, ":") {
		n, err := strconv.ParseFloat(strings.TrimSpace(part), 64)
		if err != nil || n < 0 || n > 1e9 {
			return 0, false
		}
		total = total*60 + n
	}

	return time.Duration(total * float64(time.Second)), total < 1e9
}

func parseTags(cell string) (out []string) {
	for tag := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(",;|\n", r) }) {
		tag = desk.CutBytes(sheet.Clean(tag), 64)
		if tag != "" && len(out) < 20 {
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
	n, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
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

var (
	emailPattern = regexp.MustCompile(`^[^\s@<>,;:"()]+@[^\s@<>,;:"()]+$`)
	linkTag      = regexp.MustCompile(`(?is)<a\s[^>]*?href=["']?([^"'\s>]+)[^>]*>(.*?)</a>`)
	breakTag     = regexp.MustCompile(`(?i)<br\s*/?>|</(?:p|div|li|tr)>`)
	anyTag       = regexp.MustCompile(`(?i)</?[a-z][a-z0-9]*(?:\s[^>]*)?/?>`)
)

// htmlToText converts HTML to plain text, keeping the URLs of links.
func htmlToText(text string) string {
	if strings.Contains(text, "<") {
		text = linkTag.ReplaceAllStringFunc(text, func(a string) string {
			m := linkTag.FindStringSubmatch(a)
			label := strings.TrimSpace(anyTag.ReplaceAllString(m[2], ""))
			if label == "" || label == m[1] || "mailto:"+label == m[1] {
				return strings.TrimPrefix(m[1], "mailto:")
			}
			return label + " (" + m[1] + ")"
		})
		text = anyTag.ReplaceAllString(breakTag.ReplaceAllString(text, "\n"), "")
	}

	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == '\u00a0':
			return ' '
		case r < ' ' && r != '\n' && r != '\t', r == 0x7f, r == utf8.RuneError:
			return -1
		}
		return r
	}, html.UnescapeString(text)))
}
