// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

const (
	// FAQHistoryTTL is how long old versions and deleted FAQs are kept. Unused pictures last as
	// long, so a restored answer still has them.
	FAQHistoryTTL = sharedFileTTL

	// maxFAQVersions limits the old versions of one FAQ. The oldest is dropped first.
	maxFAQVersions = 10
)

// FAQVersion is a question and answer that a save or an import has replaced. It belongs either to
// the FAQ with Slug, or to a DeletedFAQ, so that a new FAQ with the same slug inherits nothing.
type FAQVersion struct {
	Deleted uint64 // DeletedFAQ.ID; 0 while the FAQ exists
	Slug    string // "" while the FAQ is deleted
	N       uint64 // orders the versions of one FAQ

	Question string
	Answer   string
	State    FAQState
	Library  string

	By string `departure:"history"` // who replaced it; "" = an admin using the CLI
	At Time   // when it was replaced
}

func (v *FAQVersion) table() Table          { return "faq-version" }
func (v *FAQVersion) key() key              { return faqHistory{v.Deleted, v.Slug}.prefix().num(v.N) }
func (v *FAQVersion) entries() []IndexEntry { return expiry(v.expires()) }
func (v *FAQVersion) expires() Time         { return v.At.Add(FAQHistoryTTL) }

// faqHistory identifies the versions of one FAQ. Exactly one field is set.
type faqHistory struct {
	deleted uint64
	slug    string
}

func (h faqHistory) prefix() key { return key("").num(h.deleted).word(h.slug) }

// versions selects the versions, newest first.
func (h faqHistory) versions() Range { return Range{Prefix: string(h.prefix()), Desc: true} }

// keepsFAQText reports whether editing or deleting faq keeps a copy of its text. The question of a
// draft that was started from a suggestion is a patron's, so it is not kept.
func keepsFAQText(faq *FAQ) bool {
	return faq.State == FAQPublished || faq.Answer != unwrittenAnswer
}

func sameFAQText(a, b *FAQ) bool { return a.Question == b.Question && a.Answer == b.Answer }

// keepFAQVersion stores the text of old if faq replaces it. old has no slug if faq is new.
func (s *state) keepFAQVersion(old, faq *FAQ) {
	if old.Slug == "" || sameFAQText(old, faq) || !keepsFAQText(old) {
		return
	}

	version := &FAQVersion{
		Slug:     old.Slug,
		N:        1,
		Question: old.Question,
		Answer:   old.Answer,
		State:    old.State,
		Library:  old.Library,
		By:       s.staffActor(),
		At:       s.now,
	}

	earlier := find[FAQVersion](s, faqHistory{slug: old.Slug}.versions())
	if len(earlier) > 0 {
		version.N = earlier[0].N + 1
	}
	if len(earlier) >= maxFAQVersions {
		remove(s, earlier[len(earlier)-1])
	}
	put(s, version)
}

// moveFAQVersions moves versions along with their FAQ when it is renamed, deleted or restored.
func (s *state) moveFAQVersions(from, to faqHistory) {
	for _, v := range find[FAQVersion](s, from.versions()) {
		remove(s, v)
		v.Deleted = to.deleted
		v.Slug = to.slug
		put(s, v)
	}
}

// moveOldFAQText gives a library's versions and deleted FAQs to another library.
func (s *state) moveOldFAQText(from, to string) {
	for _, v := range find[FAQVersion](s, Range{}) {
		if v.Library == from {
			v.Library = to
			put(s, v)
		}
	}

	for _, d := range find[DeletedFAQ](s, Range{}) {
		if d.FAQ.Library == from {
			d.FAQ.Library = to
			put(s, d)
		}
	}
}

// oldAnswers returns the answers of an FAQ's versions.
func (s *state) oldAnswers(h faqHistory) (answers []string) {
	for _, v := range find[FAQVersion](s, h.versions()) {
		answers = append(answers, v.Answer)
	}
	return answers
}

// DeleteFAQHistory removes all old versions of an FAQ, including those from another library, the
// pictures that only they use, and the text that undoing an import would bring back.
type DeleteFAQHistory struct{ Slug string }

func (x *DeleteFAQHistory) apply(s *state) (Result, error) {
	faq, err := s.editableFAQ(x.Slug)
	if err != nil {
		return Result{}, err
	}

	history := faqHistory{slug: faq.Slug}
	answers := s.oldAnswers(history)
	if len(answers) == 0 {
		return Result{}, nil
	}

	removeAll[FAQVersion](s, history.versions())
	s.removeOrphanedPictures(answers)

	for _, b := range find[faqBefore](s, Range{}) {
		if b.Slug == faq.Slug {
			b.forgetText(s)
		}
	}

	s.auditRemoval("history for " + faq.auditName())
	return s.faqChanged(faq.Slug), nil
}

// auditRemoval records the removal of something that has no audited fields.
func (s *state) auditRemoval(of string) {
	s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: of, How: AuditRemoved})
}

// KeepsFAQText reports whether replacing the question or answer of faq, or deleting it, keeps a copy.
func (r Reader) KeepsFAQText(faq *FAQ) bool { return keepsFAQText(faq) }

// FAQVersions lists the old versions of an FAQ, newest first. The actor must be allowed to edit both
// the FAQ and those of the library that a version was in.
func (r Reader) FAQVersions(slug string) []*FAQVersion {
	if !r.writesFAQ(slug) {
		return nil
	}

	all := scan[FAQVersion](r.src, faqHistory{slug: slug}.versions())
	return slices.DeleteFunc(all, func(v *FAQVersion) bool { return !r.CanWriteFAQs(v.Library) })
}

// versionUsesPicture reports whether an image is in an old version that the actor may read.
func (r Reader) versionUsesPicture(id string) bool {
	if !Can(*r.who, WriteFAQ, AccessObject{}) {
		return false
	}

	for v := range each[FAQVersion](r.src, Range{}) {
		if slices.Contains(PictureIDs(v.Answer), id) && r.writesFAQ(v.Slug) && r.CanWriteFAQs(v.Library) {
			return true
		}
	}
	return false
}
