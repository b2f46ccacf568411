// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// addEmailedFiles adds the attachments of a refused email reply to its author's draft, as their uploads.
// The caller stores the draft.
func (s *state) addEmailedFiles(d *Draft, files []*File) {
	for _, f := range files {
		repeated := slices.ContainsFunc(d.Options.Files, func(id string) bool {
			known := get[File](s, fileKey(id))
			return known != nil && known.Hash == f.Hash && known.Name == f.Name
		})
		if repeated || get[File](s, f.key()) != nil {
			continue
		}

		d.ShownIn = nil
		if s.atUploadLimit(d.Account) {
			d.Options.MissingFile = true
			return
		}

		f.Owner = d.Account
		s.renewUpload(f)
		d.Options.Files = joinFiles(d.Options.Files, []string{f.ID})
	}
}

// takeEmailedFiles takes the attachments of a refused email out of a draft, and returns their IDs. They
// are matched by size, because the email's entry has no hashes and cleans names differently.
func (s *state) takeEmailedFiles(d *Draft, refused *TicketEntry) (taken []string) {
	var kept []string
	for _, id := range d.Options.Files {
		f := get[File](s, fileKey(id))
		if f != nil && slices.ContainsFunc(refused.Files, func(a MailFile) bool { return a.Size == f.Size }) {
			taken = append(taken, id)
		} else {
			kept = append(kept, id)
		}
	}

	d.Options.Files = kept
	return taken
}
