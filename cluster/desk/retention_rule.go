// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// RetentionRule describes how long a table's records are kept. docs/admin/privacy.md and the privacy page
// for patrons are generated from these rules.
type RetentionRule struct {
	Table Table
	Holds string // what they contain
	Until string // when they are deleted
	Why   string
	// Patrons selects the sentence on the privacy page. It is empty if the table has no patron
	// data.
	Patrons string
}

// Values of RetentionRule.Patrons. Each has a localised sentence.
const (
	RetainedChats     = "chats"
	RetainedFiles     = "files"
	RetainedMail      = "mail"
	RetainedSearches  = "searches"
	RetainedBans      = "bans"
	RetainedQuestions = "questions"
)

// Texts that several record types share.
const (
	untilDesk          = "the desk is decommissioned"
	untilAccount       = "the account is disabled or changed"
	untilRetentionEnds = "90 days after closing, or the department's retention period"
	untilDay           = "24 hours have passed"
	whyWork            = "required for operation"
)

// RetentionRules returns how long all records are kept, in the order of Tables.
func RetentionRules() (all []RetentionRule) {
	for _, t := range recordTypes {
		all = append(all, RetentionRule{t.zero.table(), t.holds, t.until, t.why, t.patrons})
	}
	return all
}

// DepartmentRetention describes how long a department keeps patrons' personal data.
type DepartmentRetention struct {
	ID, Name string
	Days     int
	NoStore  bool // it doesn't store chats at all
	Default  bool

	CloseAfter int // as in Department
}

// DepartmentRetentions returns every department's retention period. It is public information.
func (r Reader) DepartmentRetentions() (out []DepartmentRetention) {
	for _, d := range scanAuthorized[Department](r, ReadPublic, Range{}) {
		if d.ID != PracticeDepartment {
			days := int(d.RetentionPeriod() / (24 * time.Hour))
			out = append(out, DepartmentRetention{d.ID, d.PatronName(), days, d.NoStore, d.Default, int(d.CloseAfter)})
		}
	}
	return out
}
