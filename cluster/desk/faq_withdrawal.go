// SPDX-License-Identifier: Apache-2.0

package desk

// DraftReason says why an FAQ is a draft. It is empty for a draft that was last saved before level 8.
type DraftReason string

const (
	draftUnpublished DraftReason = "unpublished" // it was created as a draft, or an import made it one
	draftWithdrawn   DraftReason = "withdrawn"   // staff made it one
)

// Withdrawn reports whether staff turned the FAQ into a draft. If the reason was not recorded, it
// assumes so for a draft that a staff member has changed since its creation.
func (f *FAQ) Withdrawn() bool {
	if f.DraftReason != "" {
		return f.DraftReason == draftWithdrawn
	}
	return f.State == FAQDraft && f.By != "" && f.Updated != f.Made
}

// draftReason returns the DraftReason of an FAQ that is saved in state to. old has no slug if the FAQ
// is new.
func draftReason(old *FAQ, to FAQState, ifChanged DraftReason) DraftReason {
	switch {
	case to != FAQDraft:
		return ""
	case old.Withdrawn():
		return draftWithdrawn
	case old.Slug == "", old.State == FAQDraft:
		return draftUnpublished
	}
	return ifChanged
}
