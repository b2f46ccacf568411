// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"iter"
	"strings"
	"unicode/utf8"
)

// maxQuestionText is the longest text of a recorded question, in characters.
const maxQuestionText = 2000

// Values of Error.Field for the text of a recorded question.
const (
	FieldQuestionText        = "question_text"         // too long, or with control characters
	FieldQuestionTextOff     = "question_text_off"     // Department.RecordsText is not set
	FieldQuestionTextExpired = "question_text_expired" // the question's retention period is over
	FieldQuestionTextTicket  = "question_text_ticket"  // the question has a ticket
)

// QuestionText is what was asked in a RecordedQuestion. It is a separate record because fewer staff may
// read it, and because it expires. The patron's name is unknown, so retention deletes the text instead
// of masking it.
type QuestionText struct {
	ID         string // the fields other than Text repeat those of the RecordedQuestion
	Department string `departure:"history"`
	At         Time
	Text       string `text:"words"`
}

func (t *QuestionText) table() Table { return "question-text" }
func (t *QuestionText) key() key     { return recordedKey(t.ID) }

func (t *QuestionText) entries() []IndexEntry {
	return []IndexEntry{{byDepartment, string(departmentKey(t.Department).num(uint64(t.At)).word(t.ID))}}
}

// CheckQuestionText returns the reason why a question of this department cannot be given a text at
// now, or nil if it can.
func (d *Department) CheckQuestionText(q *RecordedQuestion, now Time) error {
	switch {
	case !d.RecordsText || q.Linked || q.Join.Number != 0:
		return refuseField(Invalid, FieldQuestionTextOff)
	case q.Ticket != 0:
		return refuseField(Invalid, FieldQuestionTextTicket)
	case now.Sub(q.At) >= d.RetentionPeriod():
		return refuseField(Invalid, FieldQuestionTextExpired)
	}
	return nil
}

// setQuestionText replaces a question's text. An empty text removes it, which is always allowed.
func (s *state) setQuestionText(d *Department, q *RecordedQuestion, text string) error {
	text = strings.TrimSpace(text)
	if text == "" {
		s.removeQuestionText(q)
		return nil
	}

	if err := d.CheckQuestionText(q, s.now); err != nil {
		return err
	}
	if text != cleanText(text) || utf8.RuneCountInString(text) > maxQuestionText {
		return refuseField(Invalid, FieldQuestionText)
	}

	text, _ = s.maskLiveCards(text)
	put(s, &QuestionText{ID: q.ID, Department: q.Department, At: q.At, Text: text})
	return nil
}

func (s *state) removeQuestionText(q *RecordedQuestion) {
	if t := get[QuestionText](s, q.key()); t != nil {
		remove(s, t)
	}
}

// expireQuestionTexts removes a batch of texts whose retention period is over.
func (s *state) expireQuestionTexts() (n int) {
	for _, d := range find[Department](s, Range{}) {
		oldest := Range{Index: byDepartment, Prefix: string(d.key()), Limit: batchRecords - n}
		n += removeExpired(s, oldest, func(t *QuestionText) bool { return s.now.Sub(t.At) >= d.RetentionPeriod() })
		if n >= batchRecords {
			break
		}
	}
	return n
}

// StoresQuestionText reports whether a department stores the text of recorded questions, or still has
// some from when it did. It is public information.
func (r Reader) StoresQuestionText(department string) bool {
	return loadOr(r.src, &Department{ID: department}).RecordsText ||
		scanFirst[QuestionText](r.src, Range{Index: byDepartment, Prefix: string(departmentKey(department))}) != nil
}

// QuestionText returns the text of a recorded question, or "" if it has none that the actor may read.
func (r Reader) QuestionText(id string) string {
	t := load[QuestionText](r.src, recordedKey(id))
	if t == nil {
		return ""
	}
	if _, _, err := recordedQuestion(r.src, *r.who, ReadQuestionText, id); err != nil {
		return ""
	}
	return t.Text
}

// QuestionTexts yields a department's recorded questions that have a text and were asked before a
// time (0 = any), newest first. It yields nothing unless the actor may read all of them.
func (r Reader) QuestionTexts(department string, before Time) iter.Seq2[*RecordedQuestion, string] {
	d := loadOr(r.src, &Department{ID: department})
	newest := Range{Index: byDepartment, Prefix: string(d.key()), Desc: true}
	if before != 0 {
		newest.After = string(d.key().num(uint64(max(before, 0))))
	}

	return func(yield func(*RecordedQuestion, string) bool) {
		if !Can(*r.who, ReadQuestionText, d.recordingObject("")) {
			return
		}
		for t := range each[QuestionText](r.src, newest) {
			if q := load[RecordedQuestion](r.src, t.key()); q != nil && !yield(q, t.Text) {
				return
			}
		}
	}
}
