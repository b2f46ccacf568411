// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func draftUpload(name string, size uint64) *desk.AddFile {
	return &desk.AddFile{File: desktest.FileID("ana", name), Hash: desktest.FileHash(name), Name: name, Size: size, ForDraft: true}
}

func TestLargeFilesAreOnlyForRepliesAndNotes(t *testing.T) {
	s := newShift(t)
	n := s.ingest("p@patron.test", "reference")
	one := draftUpload("one.pdf", desk.MaxReplyFile)
	two := draftUpload("two.pdf", desk.MaxReplyFile)
	s.do(ana, one)
	s.do(ana, two)

	notForDraft := draftUpload("xmpp.pdf", desk.MaxFile+1)
	notForDraft.ForDraft = false
	s.assertRefused(ana, notForDraft, desk.Invalid)
	s.assertRefused(ana, draftUpload("huge.pdf", desk.MaxReplyFile+1), desk.Invalid)
	s.assertRefused(ana, &desk.PostFile{Chat: s.claimNewChat(""), Upload: one.File}, desk.Invalid)
	s.assertRefused(ana, &desk.ForwardTicket{Ticket: n, To: []string{"it@uni.test"}, Subject: "Scan", Text: "See.", Files: []string{one.File}}, desk.Busy)

	both := []string{one.File, two.File}
	s.do(ana, &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: n, Text: "Unsent draft"}, Files: both})
	s.do(ana, &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: n, Text: "Here."}, Files: both})
}

func TestSplitLinkedFiles(t *testing.T) {
	files := []*desk.File{{Name: "a.pdf", Size: 7 << 20}, {Name: "b.pdf", Size: 6 << 20}, {Name: "c.png", Size: 4 << 20}}
	for text, want := range map[string][]*desk.File{"Here.": files[1:], "Here: [picture: c.png]": files[:1]} {
		attached, linked := desk.SplitLinkedFiles(text, files)
		if !slices.Equal(linked, want) || len(attached)+len(linked) != len(files) {
			t.Errorf("%s: got %v attached and %v linked, want %v linked", text, attached, linked, want)
		}
	}
}
