// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"regexp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// subjectHeading matches the headings of the field "question" that stand for a subject line.
var subjectHeading = regexp.MustCompile(`subject|title|summary|betreff|titel|sujet|objet|titre|asunto|titulo`)

// ambiguousTitles are headings that, next to a subject, may mean the patron's job title, as in Freshdesk.
var ambiguousTitles = sheet.NewVocabulary("title titel titre titulo")

// readSubject returns the subject among the columns of the field "question", and the texts of the others.
func (c *conversation) readSubject(f *File, row sheet.Row) (subject string, questions []string) {
	if f.oneQuestion {
		return c.plainText(row.Text("question")), nil
	}

	for heading, cell := range row.Texts("question") {
		switch text := c.plainText(cell); {
		case subject == "" && subjectHeading.MatchString(sheet.Key(heading)):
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
func (f *File) LegacyAt(n int) (c desk.Conversation, lines []desk.ImportedLine, ok bool) {
	columns := 0
	for range f.table.At(f.groups[n].rows[0]).Texts("question") {
		columns++
	}
	if columns < 2 {
		return c, nil, false
	}

	legacy := *f
	legacy.oneQuestion = true
	c, lines = legacy.At(n)
	return c, lines, true
}

// unreadMessages returns the headings of the unrecognised columns of sentences, if the table has no
// other text from patrons than subjects. They may also be staff notes, so the user must choose.
func unreadMessages(t *sheet.Table) (headings []string) {
	if t.Has("details", "message") {
		return nil
	}

	_, columns := t.Sample()
	for _, c := range columns {
		switch {
		case c.Holds == "transcript" && !c.Mostly(isCode), c.Holds == "question" && !subjectHeading.MatchString(sheet.Key(c.Heading)):
			return nil
		case c.Holds == "" && c.IsProse():
			headings = append(headings, c.Heading)
		}
	}
	return headings
}
