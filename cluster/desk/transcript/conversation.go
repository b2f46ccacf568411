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

// conversation is one as its rows have it. Who spoke isn't decided yet.
type conversation struct {
	desk.Conversation
	answerer string // as the file names them
	ticket   bool
	apart    bool // each message has a row of its own
	said     []said
}

// said is what somebody said.
type said struct {
	at   time.Time
	who  string // "" = the patron
	side desk.From
	note bool
	text string
}

// read reads the rows of a conversation.
func (f *File) read(p place) *conversation {
	row := f.table.At(p.rows[0])
	c := &conversation{ticket: f.Kind == desk.ImportedTickets}
	c.Opened, c.answerer = desk.At(p.opened), f.answerer(row.Cell("staff"))
	c.Staff = f.member(c.answerer)
	c.Department = cmp.Or(f.o.Departments[sheet.Key(row.Cell("department"))], f.o.Departments[""])
	c.PageURL = row.Cell("page")
	if len(c.PageURL) > 2000 {
		c.PageURL = ""
	}
	contact := c.readPatron(row)
	c.Tags = tags(row.Text("tags"))
	c.Score = rating(row.Cell("rating"), f.heading("rating"))
	c.Comment = plain(row.Text("comment"))
	question, details := plain(row.Text("question")), plain(row.Text("details"))
	first := details
	if f.apart {
		c.said, c.apart = f.messages(p), true
		if textColumn(f.table) == "comment" {
			c.Comment = ""
		}
	} else {
		text := row.Text("transcript")
		for _, more := range p.rows[1:] {
			text += "\n" + f.table.At(more).Text("transcript")
		}
		c.said = thread(plain(text), p.opened, f.o)
		first = cmp.Or(details, plain(row.Text("message")), question)
	}
	if first != "" && !c.has(first) {
		c.said = append([]said{{at: p.opened, side: desk.FromPatron, text: first}}, c.said...)
	}
	ended := c.end(row, f.o, p.opened)
	if answer := plain(row.Text("answer")); answer != "" && !c.has(answer) {
		c.said = append(c.said, said{at: ended, side: desk.FromStaff, who: c.answerer, text: answer})
	}
	if len(c.said) == 0 {
		return c
	}
	for _, note := range []string{contact, plain(row.Text("note"))} {
		if note != "" {
			c.said = append(c.said, said{at: ended, side: desk.FromStaff, who: c.answerer, note: true, text: note})
		}
	}
	if c.ticket {
		c.Subject = desk.CutBytes(sheet.Clean(cmp.Or(question, c.said[0].text)), 200)
		c.State, _ = ticketState(row.Cell("state"))
	}
	if !c.ticket || c.State == desk.TicketClosed {
		c.Ended = desk.At(ended)
	}
	if wait, ok := seconds(row.Cell("wait")); ok && c.Staff != "" {
		c.Claimed = min(c.Opened.Add(wait), desk.At(ended))
	} else if c.Staff != "" {
		c.Claimed = c.Opened
	}
	return c
}

// has reports whether somebody said a text already.
func (c *conversation) has(text string) bool {
	key := sheet.Key(text)
	return slices.ContainsFunc(c.said, func(s said) bool { return strings.Contains(sheet.Key(s.text), key) })
}

// end is when a conversation ended: as its row says, or with the last that was said.
func (c *conversation) end(row sheet.Row, o Options, opened time.Time) time.Time {
	ended := opened
	if at, err := rota.ParseMoment(row.Cell("ended"), o.Dates, o.Zone); err == nil {
		ended = at
	} else if lasted, ok := seconds(row.Cell("duration")); ok {
		ended = opened.Add(lasted)
	}
	for _, s := range c.said {
		if s.at.After(ended) {
			ended = s.at
		}
	}
	if ended.Before(opened) || ended.After(o.Now) {
		return opened
	}
	return ended
}

// seconds reads how long something took: in seconds, or as 0:02:30.
func seconds(cell string) (time.Duration, bool) {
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

func tags(cell string) (out []string) {
	for tag := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(",;|\n", r) }) {
		if tag = desk.CutBytes(sheet.Clean(tag), 64); tag != "" && len(out) < 20 {
			out = append(out, tag)
		}
	}
	return out
}

// heading is how the column of something is called.
func (f *File) heading(what string) string {
	for _, c := range f.Columns {
		if c.Holds == what {
			return c.Heading
		}
	}
	return ""
}

// rating makes a rating one of 1 to 5. The heading may say how many there were.
func rating(cell, heading string) uint64 {
	number, best, _ := strings.Cut(cell, "/")
	n, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	if err != nil || n < 1 {
		return 0
	}
	most := 5.0
	for _, of := range []float64{4, 10} {
		if said := strconv.Itoa(int(of)); strings.TrimSpace(best) == said || strings.HasSuffix(sheet.Key(heading), said) {
			most = of
		}
	}
	if n > most {
		return 0
	}
	return uint64(math.Round(1 + (n-1)*4/(most-1)))
}

var (
	address = regexp.MustCompile(`^[^\s@<>,;:"()]+@[^\s@<>,;:"()]+$`)
	link    = regexp.MustCompile(`(?is)<a\s[^>]*?href=["']?([^"'\s>]+)[^>]*>(.*?)</a>`)
	newLine = regexp.MustCompile(`(?i)<br\s*/?>|</(?:p|div|li|tr)>`)
	markup  = regexp.MustCompile(`(?i)</?[a-z][a-z0-9]*(?:\s[^>]*)?/?>`)
)

// plain is a text without the HTML that it is kept in elsewhere. Links keep their addresses.
func plain(text string) string {
	if strings.Contains(text, "<") {
		text = link.ReplaceAllStringFunc(text, func(a string) string {
			m := link.FindStringSubmatch(a)
			said := strings.TrimSpace(markup.ReplaceAllString(m[2], ""))
			if said == "" || said == m[1] || "mailto:"+said == m[1] {
				return strings.TrimPrefix(m[1], "mailto:")
			}
			return said + " (" + m[1] + ")"
		})
		text = markup.ReplaceAllString(newLine.ReplaceAllString(text, "\n"), "")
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
