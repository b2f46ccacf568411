// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// PictureScheme is the URL scheme of stored images in FAQ answers: ![Map](picture:ID), where ID is
// a File.ID.
const PictureScheme = "picture:"

// PictureIDs returns the file IDs of the images in an answer.
func PictureIDs(answer string) (ids []string) {
	for _, part := range strings.Split(answer, "("+PictureScheme)[1:] {
		id := part[:len(part)-len(strings.TrimLeft(part, letters+digitsOnly+"-_"))]
		if validFileID(id) && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// updatePictureExpiry updates the expiry of images after an answer changed: those in use never expire, and
// those that no FAQ uses any more start to. Call it after storing or removing the FAQ.
func (s *state) updatePictureExpiry(before, after string) {
	s.updatePictureAccess(before, after)

	current := PictureIDs(after)
	for _, id := range current {
		if f := get[File](s, fileKey(id)); f != nil && !f.Gone() && f.Chat == 0 && f.Expires != 0 {
			f.Expires = 0
			put(s, f)
		}
	}

	for _, id := range PictureIDs(before) {
		f := get[File](s, fileKey(id))
		if slices.Contains(current, id) || f == nil || f.Gone() || f.Chat != 0 || f.Expires != 0 || s.pictureInUse(id) {
			continue
		}
		f.Expires = s.now.Add(sharedFileTTL) // the change may still be undone
		put(s, f)
	}
}

// pictureInUse reports whether any FAQ uses the image.
func (s *state) pictureInUse(id string) bool {
	return slices.ContainsFunc(find[FAQ](s, Range{}), func(faq *FAQ) bool { return faq.usesPicture(id) })
}

// removeOrphanedPictures deletes the images of old answers that were deleted for good, unless other
// text still uses them. Call it after removing the records that held the answers.
func (s *state) removeOrphanedPictures(answers []string) {
	ids := PictureIDs(strings.Join(answers, "\n"))
	if len(ids) == 0 {
		return
	}

	kept := s.picturesOutsideFAQs()
	for _, id := range ids {
		f := get[File](s, fileKey(id))
		unused := f != nil && f.Chat == 0 && f.Expires != 0 // see updatePictureExpiry
		if !unused || slices.Contains(kept, id) {
			continue
		}

		s.expireFile(f)
		if f.Gone() {
			remove(s, f) // a later import stores the same picture under the same ID
		}
	}
}

// picturesOutsideFAQs returns the file IDs of the images in old versions, deleted FAQs, proposals and
// library profiles.
func (s *state) picturesOutsideFAQs() (ids []string) {
	for _, v := range find[FAQVersion](s, Range{}) {
		ids = append(ids, PictureIDs(v.Answer)...)
	}
	for _, d := range find[DeletedFAQ](s, Range{}) {
		ids = append(ids, PictureIDs(d.FAQ.Answer)...)
	}
	for _, p := range find[FAQProposal](s, Range{}) {
		ids = append(ids, PictureIDs(p.Answer)...)
	}
	for _, l := range find[Library](s, Range{}) {
		ids = append(ids, PictureIDs(l.Profile)...)
	}
	return ids
}

// IsUnpublishedUpload reports whether a stored file belongs to no chat, ticket entry or published FAQ.
// It is then either an FAQ's picture that the public must not get, or a file that staff pass on by its
// URL. The record does not say which.
func (r Reader) IsUnpublishedUpload(f *File) bool {
	if f.Chat != 0 || f.Gone() || scanFirst[attachments](r.src, Range{Index: byFile, Prefix: string(f.key())}) != nil {
		return false
	}

	for faq := range each[FAQ](r.src, Range{}) {
		if faq.State == FAQPublished && faq.usesPicture(f.ID) {
			return false
		}
	}
	return true
}

// usesPicture reports whether the answer shows an image. It parses only the answers that mention the ID.
func (f *FAQ) usesPicture(id string) bool {
	return strings.Contains(f.Answer, id) && slices.Contains(PictureIDs(f.Answer), id)
}
