// SPDX-License-Identifier: Apache-2.0

package desk

// SubjectNumberSetting adds [#n] to the subject of replies to email.
const SubjectNumberSetting = "mail.subject-number"

// NumbersSubjects reports whether replies to email get [#n] in their subject.
func (r Reader) NumbersSubjects() bool {
	return settingOf(r.src, SubjectNumberSetting) == SettingOn
}

// StaffWroteSubject reports whether staff created a ticket and gave it a subject of their own, as
// opposed to the beginning of its first message.
func (r Reader) StaffWroteSubject(t *Ticket) bool {
	switch {
	case t.Parent != 0:
		return true
	case t.By == "" || t.SplitFrom != 0 || t.Subject == redactedMask:
		return false
	case t.Chat != 0:
		question := load[ChatMessage](r.src, chatMessageKey(t.Chat, 1))
		derived := question == nil || question.hasExcerpt(t.Subject) || t.Subject == firstWords(question.Text)
		return !derived && !isConfidential(r.src, t) && patronGaveAddress(r.src, t)
	}

	for e := range each[TicketEntry](r.src, Range{Prefix: string(t.key()), Limit: summaryPageSize}) {
		if e.Kind == EntryPublic {
			return t.Subject != e.Text && t.Subject != firstWords(e.Text)
		}
	}
	return true
}
