// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// original is a raw email, or an attachment that was extracted from one. The desk knows only its hash, so
// searching the records cannot find what it contains.
type original struct {
	hash    string
	markers []string
}

func (m *model) updateOriginals(o outcome) {
	add := func(hash string, content ...any) {
		if hash != "" {
			m.originals = append(m.originals, original{hash, markersIn(fmt.Sprintln(content...))})
		}
	}

	switch x := o.Command.(type) {
	case *desk.IngestMail:
		add(x.Blob, x.Text, x.Trimmed, x.Files)
	case *desk.IngestStaffMail:
		add(x.Mail.Blob, x.Mail.Text, x.Mail.Trimmed, x.Mail.Files, x.Files)
	case *desk.AskQuestion:
		add(x.Blob, x.Files)
	case *desk.SaveAttachments:
		for _, part := range x.Parts {
			add(part.Hash)
		}
	}
}

// originalsWith returns the hashes of the originals that contain one of the markers.
func (m *model) originalsWith(markers []string) (hashes []string) {
	for _, o := range m.originals {
		if containsAny(o.markers, markers) {
			hashes = append(hashes, o.hash)
		}
	}
	return hashes
}

func containsAny(list, wanted []string) bool {
	return slices.ContainsFunc(wanted, func(s string) bool { return slices.Contains(list, s) })
}

// assertFilesGone fails a promise if one of the files is still stored. An original that no entry offers
// may wait for the bridge to save its attachments.
func (s *simulation) assertFilesGone(promise string, hashes ...string) {
	for _, hash := range hashes {
		if !desk.FileReferenced(s.state, hash) {
			continue
		}

		offered := lookUp(s, func(e *desk.TicketEntry) bool { return e.Blob == hash }).N != 0
		if offered || !slices.ContainsFunc(s.reader().DiscardedMails(0), func(m desk.DiscardedMail) bool { return m.Hash == hash }) {
			s.fail(promise, "the file or original email %.8s is still stored", hash)
		}
	}
}
