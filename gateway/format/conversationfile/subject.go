// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

// subjectHeading matches the headings of the field "question" that stand for a subject line.
var subjectHeading = lazyregexp.New(`subject|title|summary|betreff|titel|sujet|objet|titre|asunto|titulo`)

// ambiguousTitles are headings that, next to a subject, may mean the patron's job title, as in Freshdesk.
var ambiguousTitles = sheet.NewVocabulary("title titel titre titulo")

// readSubject returns the subject among the columns of the field "question", and the texts of the others.
func (c *conversation) readSubject(f *File, row sheet.Row) (subject string, questions []string) {
	if f.oneQuestion {
		return c.plainText(row.Text("question")), nil
	}

	for heading, cell := range row.Texts("question") {
		switch text := c.plainText(cell); {
		case subject == "" && subjectHeading().MatchString(sheet.Key(heading)):
			subject = text
		case text == "", text == subject, slices.Contains(questions, text):
		case ambiguousTitles.Has(heading):
			c.warn("«%.60s» was ignored, because another column has the subject; to keep it, map it to \"details\"", heading)
		default:
			questions = append(questions, text)
		}
	}

	if subject == "" && len(questions) > 0 {
		subject = questions[0]
	}
	return subject, slices.DeleteFunc(questions, func(text string) bool { return text == subject })
}

// LegacyAt is like At, but reads only one of the subject and question columns, as releases up to 0.7.0
// did. It serves to recognise what they imported. ok is false if the file has no second such column.
func (f *File) LegacyAt(n int) (c desk.Conversation, messages []desk.ImportedMessage, ok bool) {
	columns := 0
	for range f.table.At(f.groups[n].rows[0]).Texts("question") {
		columns++
	}
	if columns < 2 {
		return c, nil, false
	}

	legacy := *f
	legacy.oneQuestion = true
	c, messages = legacy.At(n)
	return c, messages, true
}

// checkText returns an error if the patrons' text is missing, or may be in a column on which the user
// must decide. An unattended import of subjects only gets a warning, unless staff still have to answer.
func (f *File) checkText() error {
	if f.rowPerMessage {
		return nil
	}

	t := f.table
	unread := unreadMessages(t)
	for _, c := range unread {
		f.Undecided = append(f.Undecided, sheet.ColumnQuestion{Field: "message", Headings: []string{c.Heading}})
	}

	for _, c := range unread {
		if f.opts.Review || !t.Has("question") || f.fillsOpenTicket(c) {
			f.MustChoose = c.Heading
			return fmt.Errorf("the column «%.60s» may hold the patrons' messages; map it to \"message\", or choose to ignore it", c.Heading)
		}
		f.Warn(0, "the column «%.60s» is ignored, so only subjects are imported; if it holds the patrons' messages, map it to \"message\"", c.Heading)
	}

	if !t.Has("transcript", "question", "details", "message") {
		f.MissingField = "question"
		return t.Missing("question", "no transcript, question or message column was found (in a log without text, any word will do as each row's question)")
	}
	return nil
}

// fillsOpenTicket reports whether a column has text for a ticket that is not closed.
func (f *File) fillsOpenTicket(c sheet.SampledColumn) bool {
	if f.Kind != desk.ImportedTickets {
		return false
	}

	for row := range f.table.Peek() {
		if c.TextIn(row) != "" && f.stateOf(&conversation{}, row) != desk.TicketClosed {
			return true
		}
	}
	return false
}

// unreadMessages returns the unrecognised columns of sentences, if the table has no other text from
// patrons than subjects. They may also be staff notes, so only the user can map them.
func unreadMessages(t *sheet.Table) (unread []sheet.SampledColumn) {
	if t.Has("details", "message") {
		return nil
	}

	_, columns := t.Sample()
	for _, c := range columns {
		switch {
		case c.Holds == "transcript" && !c.MostlyMatches(isCode), c.Holds == "question" && !subjectHeading().MatchString(sheet.Key(c.Heading)):
			return nil
		case c.Holds == "" && c.IsProse():
			unread = append(unread, c)
		}
	}
	return unread
}
