// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/search/extract"
)

// fakeFiles implements Files. Contents are keyed by hash, plus the index for email attachments.
type fakeFiles struct {
	mu    sync.Mutex
	files map[string]string
	read  int

	onRead func() // called while an attachment is read; may be nil
}

func (s *fakeFiles) put(hash, text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.files[hash] = text
}

func (s *fakeFiles) reads() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.read
}

func (s *fakeFiles) Open(_ context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	text, ok := s.files[hash]
	if !ok {
		return nil, 0, errors.New("no node has it")
	}
	s.read++
	return desktest.OpenFile([]byte(text)), int64(len(text)), nil
}

func (s *fakeFiles) Attachment(ctx context.Context, hash string, file int, w io.Writer) error {
	r, _, err := s.Open(ctx, fmt.Sprint(hash, file))
	if err == nil {
		_, err = io.Copy(w, r)
	}
	if s.onRead != nil {
		s.onRead()
	}
	return err
}

func (*fakeFiles) text(_ context.Context, name, mediaType string, file []byte) (string, error) {
	return extract.Text(name, mediaType, file)
}

// sendFile sends a text file in chat 1.
func (td *testDesk) sendFile(name string) {
	td.t.Helper()
	td.do(patron, &desk.PostFile{
		Chat: 1,
		ID:   name,
		File: desktest.FileID("p1", name),
		Hash: desktest.FileHash(name),
		Name: name,
		Type: "text/plain",
		Size: 10,
	})
}

// waitForFiles waits until all files are indexed.
func (td *testDesk) waitForFiles() {
	td.t.Helper()
	td.waitIndexed()
	limit := time.After(testenv.Timeout)
	for {
		moved := td.follower.updated.Next()
		waiting, err := td.index.pendingDocs(td.t.Context())
		if err != nil {
			td.t.Fatal(err)
		}
		if len(waiting) == 0 {
			return
		}

		select {
		case <-moved:
		case <-limit:
			td.t.Fatalf("files are still to be read: %v", waiting)
		}
	}
}

func (td *testDesk) assertFound(account string, want []uint64, texts ...string) {
	td.t.Helper()
	for _, text := range texts {
		if got := td.find(account, text); !cmp.Equal(got, want) {
			td.t.Errorf("%s, %s: found %v, want %v", account, text, got, want)
		}
	}
}

func TestWordsInFilesAreFound(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.files.put(desktest.FileHash("chapter.txt"), "My thesis is about telescopes.")
	f.sendFile("chapter.txt")
	f.waitForFiles()
	f.do(desk.PatronActor("p2"), &desk.OpenChat{
		ID:         "2",
		Department: "reference",
		Node:       "n0",
		Question:   "And the atlas without a file?",
	})
	f.assertFound("ana", []uint64{1}, "thesis", "has:file thesis", "chapter.txt", "telescopes atlas", `"thesis is about"`, "has:file", "has:file is:open", "has:file patron:ida")
	f.assertFound("ana", []uint64{2}, "-has:file file")
	f.assertFound("ana", nil, "has:file is:closed", "has:file question")
	f.assertFound("dora", nil, "thesis", "has:file")

	f.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}})
	f.assertFound("ana", []uint64{1}, "tag:renewals telescopes atlas")
	f.stop()
	f.start()
	f.waitForFiles()
	f.assertFound("ana", []uint64{1}, "is:closed thesis")
	if n := f.files.reads(); n != 1 {
		t.Errorf("the file was read %d times", n)
	}
}

func TestAttachmentsAreIndexed(t *testing.T) {
	f := newTestDesk(t)
	hash := strings.Repeat("a", 64)
	f.files.put(hash+"0", "My thesis is about telescopes.")
	f.do(desk.NodeActor("n0"), &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       "ida@b.example",
		Subject:    "Question",
		Text:       "See the file.",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   hash,
		Blob:       hash,
		DedupeKey:  hash,
		Files:      []desk.MailFile{{Name: "chapter.txt", Type: "text/plain", Size: 30}},
	})

	f.waitForFiles()
	f.assertFound("ana", []uint64{1}, "thesis", "has:file thesis", "chapter.txt", "telescopes question")
}

// A file whose bytes aren't there yet holds nothing up and is read once they are.
func TestMissingFileIsIndexedLater(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.sendFile("late.txt")
	f.files.put(desktest.FileHash("here.txt"), "My thesis is about telescopes.")
	f.sendFile("here.txt")
	f.assertFound("ana", []uint64{1}, "late.txt")
	f.stop()
	f.files.put(desktest.FileHash("late.txt"), "A marvellous appendix.")
	f.start()
	f.waitForFiles()
	f.assertFound("ana", []uint64{1}, "thesis", "appendix", "appendix thesis")
}

func TestRemovedFileIsPurged(t *testing.T) {
	for name, remove := range map[string]func(f *testDesk){
		"redacted": func(f *testDesk) { f.do(ana, &desk.RedactChatMessage{Chat: 1, MessageNumber: 5}) },
		"redacted, the word alone": func(f *testDesk) {
			f.do(patron, &desk.PostChatMessage{Chat: 1, ID: "3", Kind: desk.TextMessage, Text: "It says xylophonist77 inside."})
			f.do(ana, &desk.RedactChatMessage{Chat: 1, Word: "xylophonist77"})
		},
		"erased": func(f *testDesk) {
			f.do(admin, &desk.Erase{Chat: 1})
			f.do(desk.NodeActor("n0"), &desk.ContinueErasure{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newTestDesk(t)
			f.chat()
			f.do(patron, &desk.PostChatMessage{Chat: 1, ID: "2", Kind: desk.TextMessage, Text: "Here it is."})
			f.files.put(desktest.FileHash("a.txt"), "My word is xylophonist77.")
			f.sendFile("a.txt")
			f.waitForFiles()
			f.assertFound("ana", []uint64{1}, "xylophonist77")
			f.assertPurged(remove)
		})
	}
}

func TestAttachmentRedactedDuringExtractionIsNotIndexed(t *testing.T) {
	for name, x := range map[string]*desk.RedactTicket{
		"file": {Ticket: 1, Entry: 1, File: 1},
		"word": {Ticket: 1, Word: "swordfish"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newTestDesk(t)
			hash := strings.Repeat("a", 64)
			f.files.onRead = sync.OnceFunc(func() { f.do(ana, x) })
			f.files.put(hash+"0", "swordfish telescopes")
			f.do(desk.NodeActor("n0"), &desk.IngestMail{
				Group: "help", Department: "reference", From: "ida@b.example", Text: "Password swordfish",
				Kind: desk.MailHuman, Auth: desk.AuthPass, Blob: hash, DedupeKey: hash,
				Files: []desk.MailFile{{Name: "login.txt", Type: "text/plain", Size: 20}},
			})

			f.waitForFiles()
			f.assertFound("ana", []uint64{1}, "password")
			if got := f.find("ana", "telescopes"); len(got) > 0 {
				t.Errorf("found the attachment's text in %v, want nothing", got)
			}
		})
	}
}
