// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// importUndo is how long an import can be undone.
const importUndo = 24 * time.Hour

// undoBatchSize is the batch size of UndoFAQImport and UndoImportItems, so that they don't block other
// commands.
const undoBatchSize = 200

// faqBefore is an FAQ as it was before an import changed it.
type faqBefore struct {
	Import  string
	Slug    string
	Was     FAQ    // zero if the FAQ didn't exist; see also forgetText
	Left    Time   // FAQ.Updated after the import
	By      string `departure:"history"`
	Expires Time
}

func (b *faqBefore) table() Table          { return "faq-before" }
func (b *faqBefore) key() key              { return key("").word(b.Import).word(b.Slug) }
func (b *faqBefore) entries() []IndexEntry { return expiry(b.Expires) }

// forgetText drops the question and answer that the import replaced, so that undoing it cannot bring
// them back. The record stays, because it lists the FAQ as part of the import. It does nothing if
// the FAQ still has that text.
func (b *faqBefore) forgetText(s *state) {
	current := get[FAQ](s, faqKey(b.Slug))
	if b.Was.Slug == "" || (current != nil && sameFAQText(current, &b.Was)) {
		return
	}

	b.Was = FAQ{Slug: b.Was.Slug, OldID: b.Was.OldID, OldURL: b.Was.OldURL}
	put(s, b)
}

// isForgotten reports whether forgetText has dropped the text. A stored FAQ always has a question.
func (b *faqBefore) isForgotten() bool { return b.Was.Slug != "" && b.Was.Question == "" }

// ImportFAQ creates or changes an FAQ like SetFAQ, but keeps the number of views given for a new
// one. It also stores the previous version, so that the whole import can be undone.
type ImportFAQ struct {
	Import string // id of the import; ids sort by time
	FAQ    FAQ
}

func (x *ImportFAQ) apply(s *state) (Result, error) {
	if !isPlainText(x.Import, 64) {
		return Result{}, refuseField(Invalid, FieldImport)
	}

	b := &faqBefore{Import: x.Import, Slug: x.FAQ.Slug, Left: s.now, By: s.staffActor(), Expires: s.now.Add(importUndo)}
	if old := s.visibleFAQ(x.FAQ.Slug); old != nil {
		b.Was = *old
		if old.ProvisionalSlug { // the next import finds the FAQ by it
			old.ProvisionalSlug = false
			put(s, old)
		}
	}

	result, err := (&SetFAQ{FAQ: x.FAQ}).save(s, draftUnpublished)
	if err != nil {
		return result, err
	}
	// Carry over the view count from the previous system.
	if faq := get[FAQ](s, faqKey(x.FAQ.Slug)); faq != nil && b.Was.Slug == "" && x.FAQ.Views > 0 {
		faq.Views = x.FAQ.Views
		put(s, faq)
	}
	if first := get[faqBefore](s, b.key()); first != nil { // the slug occurs twice in the import
		b.Was = first.Was
	}
	if !s.hasFAQImport(x.Import) {
		s.auditChange(auditFAQImport)
	}

	put(s, b)
	return result, nil
}

// hasFAQImport reports whether an import has FAQs that can be undone.
func (s *state) hasFAQImport(id string) bool {
	return scanFirst[faqBefore](s.tx, Range{Prefix: string(key("").word(id))}) != nil
}

// UndoFAQImport restores one batch of FAQs to their state before an import. The result's Value is
// "more" if others remain. FAQs that were edited or had a topic renamed since the import, and those
// whose old text was deleted or erased, only lose their redirect.
type UndoFAQImport struct{ Import string }

func (x *UndoFAQImport) apply(s *state) (Result, error) {
	if err := s.authorizeFAQs(); err != nil {
		return Result{}, err
	}

	all := find[faqBefore](s, Range{Prefix: string(key("").word(x.Import)), Limit: undoBatchSize})
	if len(all) == 0 || !s.actor().ownsImport(all[0].By) {
		return Result{}, refuseField(NotFound, FieldImport)
	}

	var result Result
	for _, b := range all {
		if !s.actor().ownsImport(b.By) {
			return Result{}, refuseField(NotFound, FieldImport)
		}

		remove(s, b)
		faq := get[FAQ](s, faqKey(b.Slug))
		switch {
		case faq == nil:
			continue
		case faq.Updated != b.Left || faq.LastRename() != b.Was.LastRename() || b.isForgotten():
			s.undoOrigin(faq, &b.Was)
			continue
		case s.authorizeFAQs(faq.Library) != nil: // the actor has left that library
			return Result{}, refuseField(NotAllowed, FieldLibrary)
		case b.Was.Slug == "":
			s.discardFAQ(faq)
		default:
			was := b.Was
			was.Up = faq.Up
			was.Down = faq.Down
			was.Views = faq.Views
			was.Featured = faq.Featured
			was.Owner = faq.Owner
			was.ReviewDue = faq.ReviewDue
			was.Reminded = faq.Reminded
			put(s, &was)
			s.updatePictureExpiry(faq.Answer, was.Answer)
		}

		result = result.and(s.faqChanged(b.Slug))
	}

	result.Value = ""
	if s.hasFAQImport(x.Import) {
		result.Value = ResultMore
	} else {
		s.auditRemoval(auditFAQImport)
	}
	return result, nil
}

// Limits on what an import remembers of an FAQ, in bytes.
const (
	MaxOldFAQID  = 64
	MaxOldFAQURL = 2000
)

// CopiedPicture is an image that an import has copied from the previous system.
type CopiedPicture struct {
	URL  string
	File string // File.ID
}

// keepOrigin carries over the import data that the command doesn't replace, so that an edit keeps
// the redirect.
func (f *FAQ) keepOrigin(old *FAQ) {
	if f.OldID == "" && f.OldURL == "" {
		f.OldID = old.OldID
		f.OldURL = old.OldURL
	}
	if len(f.Copied) == 0 {
		f.Copied = old.Copied
	}

	used := PictureIDs(f.Answer)
	f.Copied = slices.DeleteFunc(slices.Clone(f.Copied), func(c CopiedPicture) bool { return !slices.Contains(used, c.File) })
}

// undoOrigin removes an import's redirect from an FAQ that stays because it was edited since.
func (s *state) undoOrigin(faq, was *FAQ) {
	changed := faq.OldID != was.OldID || faq.OldURL != was.OldURL
	if changed && s.authorizeFAQs(faq.Library) == nil {
		faq.OldID = was.OldID
		faq.OldURL = was.OldURL
		put(s, faq)
	}
}
