// SPDX-License-Identifier: Apache-2.0

package files

import (
	"strings"

	"refdesk/cluster/desk"
)

// StaffPicturesBase is the URL under which the staff host serves FAQ pictures, published or not. Staff
// pages use it in place of Service.Base.
const StaffPicturesBase = "/faqs/pictures"

// IsImage reports whether a file has an image type. Imported FAQs can have more types than IsPicture accepts.
func IsImage(f *desk.File) bool { return strings.HasPrefix(f.Type, "image/") }

// ServeSlotUploads sets the function that recognises the uploads of XMPP clients. Call it before the
// server starts.
func (s *Service) ServeSlotUploads(fromSlot func(*desk.File) bool) { s.fromSlot = fromSlot }

// isUnpublishedPicture reports whether a file is an FAQ's picture that no published FAQ uses.
//
// A picture that was removed from its FAQ has the same record as an image that was sent to a colleague:
// both only wait to expire. What tells them apart, in the data of every release, is that the second has
// the signed ID of an upload slot.
func (s *Service) isUnpublishedPicture(rd desk.Reader, f *desk.File) bool {
	expires := f.Expires != 0
	if expires && (!IsImage(f) || (s.fromSlot != nil && s.fromSlot(f))) {
		return false
	}
	return rd.IsUnpublishedUpload(f)
}
