// SPDX-License-Identifier: Apache-2.0

package faqops

import "refdesk/cluster/desk"

// Patch holds the fields of a desk.FAQ to change. A nil field keeps its stored value.
type Patch struct {
	Question  *string
	Answer    *string
	Also      *[]string
	Topics    *[]string
	Language  *string
	Library   *string
	State     *desk.FAQState
	Owner     *string
	ReviewDue *desk.Time
	OldID     *string
	OldURL    *string
}

// Apply returns faq with the patch applied. It keeps faq.Updated, by which the desk detects a
// concurrent edit.
func (p Patch) Apply(faq desk.FAQ) desk.FAQ {
	set(&faq.Question, p.Question)
	set(&faq.Answer, p.Answer)
	set(&faq.Also, p.Also)
	set(&faq.Topics, p.Topics)
	set(&faq.Language, p.Language)
	set(&faq.Library, p.Library)
	set(&faq.State, p.State)
	set(&faq.Owner, p.Owner)
	set(&faq.ReviewDue, p.ReviewDue)
	set(&faq.OldID, p.OldID)
	set(&faq.OldURL, p.OldURL)
	return faq
}

func set[T any](field, value *T) {
	if value != nil {
		*field = *value
	}
}
