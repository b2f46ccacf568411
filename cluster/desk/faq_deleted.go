// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// DeletedFAQ is the copy from which a deleted FAQ can be restored. It does not reserve the slug.
type DeletedFAQ struct {
	ID  uint64 // 1, 2, …; never reused, so that a stale page cannot affect another FAQ
	FAQ FAQ    // without its alternative phrasings, which are patrons' words
	By  string `departure:"history"` // who deleted it; "" = an admin using the CLI
	At  Time
}

func deletedFAQKey(id uint64) key           { return key("").num(id) }
func (d *DeletedFAQ) table() Table          { return "faq-deleted" }
func (d *DeletedFAQ) key() key              { return deletedFAQKey(d.ID) }
func (d *DeletedFAQ) entries() []IndexEntry { return expiry(d.expires()) }
func (d *DeletedFAQ) expires() Time         { return d.At.Add(FAQHistoryTTL) }

func (d *DeletedFAQ) history() faqHistory { return faqHistory{deleted: d.ID} }

// keepDeletedFAQ copies an FAQ that is about to be removed, and moves its versions to the copy.
func (s *state) keepDeletedFAQ(faq *FAQ) {
	if !keepsFAQText(faq) {
		return
	}

	s.meta.DeletedFAQ++
	d := &DeletedFAQ{ID: s.meta.DeletedFAQ, FAQ: *faq, By: s.staffActor(), At: s.now}
	d.FAQ.Also = nil
	put(s, d)
	s.moveFAQVersions(faqHistory{slug: faq.Slug}, d.history())
}

// removeDeletedFAQ removes a deleted FAQ with its versions.
func (s *state) removeDeletedFAQ(d *DeletedFAQ) {
	remove(s, d)
	removeAll[FAQVersion](s, d.history().versions())
}

// editableDeletedFAQ returns a deleted FAQ. Another library's is NotFound, like a missing one.
func (s *state) editableDeletedFAQ(id uint64) (*DeletedFAQ, error) {
	if err := s.authorizeFAQs(); err != nil {
		return nil, err
	}

	d := get[DeletedFAQ](s, deletedFAQKey(id))
	if d == nil || s.authorizeFAQs(d.FAQ.Library) != nil {
		return nil, refuseField(NotFound, FieldFAQ)
	}
	return d, nil
}

// RestoreFAQ brings back a deleted FAQ and its versions: for staff only if it was, and otherwise as
// a draft. It fails with Exists if the slug is taken.
type RestoreFAQ struct {
	ID         uint64 // DeletedFAQ.ID
	Slug       string
	DropOrigin bool // restore it without its old ID and URL
}

func (x *RestoreFAQ) apply(s *state) (Result, error) {
	d, err := s.editableDeletedFAQ(x.ID)
	switch {
	case err != nil:
		return Result{}, err
	case !validName(x.Slug):
		return Result{}, refuseField(Invalid, FieldSlug)
	case s.visibleFAQ(x.Slug) != nil:
		return Result{}, refuseField(Exists, FieldSlug)
	}

	faq := d.FAQ
	faq.Slug = x.Slug
	faq.By = s.staffActor()
	faq.Updated = s.now
	if faq.State != FAQStaffOnly {
		faq.State = FAQDraft
	}
	faq.DraftReason = draftReason(&d.FAQ, faq.State, draftWithdrawn)
	if x.DropOrigin {
		faq.OldID = ""
		faq.OldURL = ""
	}

	s.vacateSlug(faq.Slug)
	s.scheduleFAQReview(&d.FAQ, &faq)
	put(s, &faq)
	s.updatePictureExpiry("", faq.Answer)

	s.moveFAQVersions(d.history(), faqHistory{slug: faq.Slug})
	remove(s, d)
	s.auditFAQ(&faq, AuditAdded)
	return s.faqChanged(faq.Slug), nil
}

// PurgeFAQ removes a deleted FAQ, its versions and the pictures that only they use for good.
type PurgeFAQ struct{ ID uint64 }

func (x *PurgeFAQ) apply(s *state) (Result, error) {
	d, err := s.editableDeletedFAQ(x.ID)
	if err != nil {
		return Result{}, err
	}

	answers := append(s.oldAnswers(d.history()), d.FAQ.Answer)
	s.removeDeletedFAQ(d)
	s.removeOrphanedPictures(answers)
	s.auditRemoval("copy kept for a deleted FAQ")
	return s.faqChanged(""), nil // the slug may be another FAQ's by now, and may name a patron
}

// DeletedFAQs lists the deleted FAQs that the actor could edit, most recently deleted first.
func (r Reader) DeletedFAQs() []*DeletedFAQ {
	if !Can(*r.who, WriteFAQ, AccessObject{}) {
		return nil
	}

	all := scan[DeletedFAQ](r.src, Range{Desc: true})
	return slices.DeleteFunc(all, func(d *DeletedFAQ) bool { return !r.CanWriteFAQs(d.FAQ.Library) })
}

// DeletedFAQ returns one of DeletedFAQs.
func (r Reader) DeletedFAQ(id uint64) (*DeletedFAQ, error) {
	d := load[DeletedFAQ](r.src, deletedFAQKey(id))
	if d == nil || !r.CanWriteFAQs(d.FAQ.Library) {
		return nil, refuseField(NotFound, FieldFAQ)
	}
	return d, nil
}
