// SPDX-License-Identifier: Apache-2.0

package desk

import "unicode/utf8"

// MaxNotice is the longest notice or other text of a department, in characters.
const MaxNotice = 1000

// The values of [Error.Field] for a department's notices and texts.
const (
	FieldOutageNotice   = "outage_notice"
	FieldOutageUntil    = "outage_until"
	FieldUnansweredText = "unanswered_text"
	FieldAfterChatText  = "after_chat_text"
	FieldFormIntro      = "form_intro"
	FieldReceiptText    = "receipt_text"
	FieldEmailFooter    = "email_footer"
)

// DepartmentText refers to one of a department's notices and texts.
type DepartmentText struct {
	Field string // its [Error.Field], which is also its name in forms
	Text  *string
}

// Texts returns the notices and texts that the library writes for its patrons.
func (d *Department) Texts() []DepartmentText {
	return []DepartmentText{
		{"notice", &d.Greeting},
		{FieldOutageNotice, &d.OutageNotice},
		{"closed_notice", &d.OfflineMessage},
		{FieldUnansweredText, &d.UnansweredText},
		{FieldAfterChatText, &d.AfterChatText},
		{FieldFormIntro, &d.FormIntro},
		{FieldReceiptText, &d.ReceiptText},
		{FieldEmailFooter, &d.EmailFooter},
	}
}

func (d *Department) checkTexts() error {
	for _, t := range d.Texts() {
		if !validNotice(*t.Text) {
			return refuseField(Invalid, t.Field)
		}
	}
	return nil
}

func validNotice(text string) bool {
	return text == cleanText(text) && utf8.RuneCountInString(text) <= MaxNotice
}

// withOutageNotice puts the department's outage notice on a line before another notice.
func (d *Department) withOutageNotice(notice string) string {
	if d.OutageNotice == "" || notice == "" {
		return d.OutageNotice + notice
	}
	return d.OutageNotice + "\n" + notice
}

// settleOutageEnd refuses a new d.OutageUntil that has passed. The stored one can be in the past until
// its timer fires, and a new notice does not inherit it.
func (s *state) settleOutageEnd(d *Department) error {
	if d.OutageNotice == "" {
		d.OutageUntil = 0
	}
	if d.OutageUntil == 0 || d.OutageUntil > s.now {
		return nil
	}

	was := get[Department](s, d.key())
	if was == nil || was.OutageUntil != d.OutageUntil {
		return refuseField(Invalid, FieldOutageUntil)
	}
	if was.OutageNotice != d.OutageNotice {
		d.OutageUntil = 0
	}
	return nil
}

// scheduleOutageEnd sets the timer that removes a department's outage notice, or stops it if at is 0.
func (s *state) scheduleOutageEnd(department string, at Time) {
	putOrRemove(s, &Timer{Kind: TimerOutage, Name: department, At: at}, at != 0)
}

// outageDue removes an outage notice whose end has come, so that no reader has to compare times.
func (s *state) outageDue(department string) Result {
	d := get[Department](s, departmentKey(department))
	if d == nil {
		return Result{}
	}

	d.OutageNotice = ""
	d.OutageUntil = 0
	put(s, d)
	return s.emitDepartment(d)
}
