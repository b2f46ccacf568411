// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// entries indexes only staff-only FAQs, which every staff search reads.
func (f *FAQ) entries() []IndexEntry {
	if f.State != FAQStaffOnly {
		return nil
	}
	return []IndexEntry{{byState, string(key("").word(string(f.State)))}}
}

// hiddenFrom reports whether f is a staff-only FAQ whose existence must be kept from who. Such FAQs
// are never shared between libraries: one without a library is for the departments without one, so
// a library that joins the desk later does not get it.
func (f *FAQ) hiddenFrom(src ReadTx, who AccessSubject) bool {
	switch {
	case f.State != FAQStaffOnly, who.Kind == NodeKind, who.Kind == AdminKind:
		return false
	case who.Kind != StaffKind, !Can(who, ReadDirectory, AccessObject{}):
		return true
	case scanFirst[Library](src, Range{}) == nil:
		return false
	}
	return !Can(who, UseRoom, faqObject(src, f.Library))
}

// visibleFAQ returns an FAQ, or nil if it doesn't exist or is hidden from the actor.
func (s *state) visibleFAQ(slug string) *FAQ {
	faq := get[FAQ](s, faqKey(slug))
	if faq == nil || faq.hiddenFrom(s.tx, s.actor()) {
		return nil
	}
	return faq
}

// vacateSlug renames the hidden FAQ that has a slug, if there is one. Libraries share one namespace,
// and refusing the slug would reveal that FAQ.
func (s *state) vacateSlug(slug string) {
	faq := get[FAQ](s, faqKey(slug))
	if faq == nil {
		return
	}

	renamed := *faq
	for n := 2; get[FAQ](s, renamed.key()) != nil; n++ {
		renamed.Slug = numberedSlug(slug, n)
	}

	remove(s, faq)
	removeAll[Phrasing](s, Range{Prefix: string(faqKey(slug))})
	put(s, &renamed)
	s.moveFAQVersions(faqHistory{slug: slug}, faqHistory{slug: renamed.Slug})
}

// StaffFAQs lists the staff-only FAQs that the actor may read.
func (r Reader) StaffFAQs() []*FAQ {
	return slices.DeleteFunc(scan[FAQ](r.src, Range{Index: byState}), func(faq *FAQ) bool { return !r.canReadFAQ(faq) })
}

// updatePictureAccess sets File.StaffOnly on the images in two versions of an answer. The flag is set
// when a staff-only FAQ uses the image, and is cleared only while a published one does.
func (s *state) updatePictureAccess(before, after string) {
	ids := PictureIDs(before + "\n" + after)
	if len(ids) == 0 {
		return
	}

	staffOnly := find[FAQ](s, Range{Index: byState})
	for _, id := range ids {
		uses := func(faq *FAQ) bool { return faq.usesPicture(id) }
		f := get[File](s, fileKey(id))
		if f == nil || f.Chat != 0 || (!f.StaffOnly && !slices.ContainsFunc(staffOnly, uses)) {
			continue
		}

		f.StaffOnly = !slices.ContainsFunc(find[FAQ](s, Range{}), func(faq *FAQ) bool {
			return faq.State == FAQPublished && uses(faq)
		})
		put(s, f)
	}
}

// MayViewPicture reports whether the actor may view an image. Staff need only its ID, unless it is
// restricted, as by File.StaffOnly. Otherwise it must be in an FAQ or old text that the actor may read.
func (r Reader) MayViewPicture(f *File) bool {
	if Can(*r.who, ReadDirectory, AccessObject{}) && r.isPublic(f) {
		return true
	}

	return slices.ContainsFunc(r.FAQs(), func(faq *FAQ) bool { return faq.usesPicture(f.ID) }) ||
		slices.ContainsFunc(r.DeletedFAQs(), func(d *DeletedFAQ) bool { return d.FAQ.usesPicture(f.ID) }) ||
		r.versionUsesPicture(f.ID)
}
