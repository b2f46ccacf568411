// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// singleBlob is a blob store with one file.
type singleBlob struct {
	desktest.Blobs
	text string
}

func (f *singleBlob) Open(context.Context, string) (io.ReadSeekCloser, int64, error) {
	return desktest.OpenFile([]byte(f.text)), int64(len(f.text)), nil
}

// failoverStore loses leadership after a set number of conversations.
type failoverStore struct {
	*desktest.Store
	left int
	stop context.CancelFunc
}

func (l *failoverStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if _, ok := r.Command.(*desk.ImportConversation); ok {
		if l.left == 0 {
			l.stop()
			return desk.Result{}, &desk.Error{Code: desk.NoQuorum}
		}
		l.left--
	}
	return l.Store.Do(ctx, r)
}

func beginImport(t *testing.T, s *desktest.Store, text string) (id string) {
	t.Helper()
	for _, c := range []desk.Command{
		&desk.SetImport{
			ID:   "a",
			Kind: desk.ImportedChats,
			Name: "chats.csv",
			File: desktest.FileHash(text),
		}, &desk.BeginImport{ID: "a"},
	} {
		if err := s.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	return "a"
}

func readImport(t *testing.T, s *desktest.Store, id string) (i *desk.Import) {
	t.Helper()
	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		i, err = r.Import(id)
		return err
	})
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		t.Fatal(err)
	}

	return i
}

func newStore(t *testing.T) *desktest.Store {
	t.Helper()
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	return s
}

// runWorker runs a Worker until done returns true.
func runWorker(t *testing.T, s *desktest.Store, f *singleBlob, done func() bool) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	over := make(chan error, 1)
	go func() { over <- NewWorker(s, f, "n0", slog.New(slog.DiscardHandler)).Run(ctx) }()

	for {
		changed := s.Changed()
		if done() {
			break
		}
		<-changed
	}

	stop()
	if err := <-over; err != nil {
		t.Error(err)
	}
}

// TestImportResumesAfterFailover: what one node has begun another one ends, each chat once, however long.
func TestImportResumesAfterFailover(t *testing.T) {
	s := newStore(t)
	var text strings.Builder
	text.WriteString("Timestamp,Name,Transcript\n")
	for n := range 40 {
		fmt.Fprintf(&text, "2026-01-%02d 10:00,Mia,\"10:00:00 - Mia: Hello %d\n", n%28+1, n)
		for range n % 4 * 12 { // some need several commands
			fmt.Fprintf(&text, "10:00:01 - Ana: %s\n", strings.Repeat("word ", 700))
		}
		text.WriteString("\"\n")
	}

	id := beginImport(t, s, text.String())
	ctx, stop := context.WithCancel(t.Context())
	if err := NewWorker(&failoverStore{s, 31, stop}, &singleBlob{text: text.String()}, "n1", slog.New(slog.DiscardHandler)).Run(ctx); err != nil {
		t.Fatal(err)
	}
	if i := readImport(t, s, id); i.State != desk.ImportRunning || i.Done == 0 || i.Done > 31 {
		t.Fatalf("after the first leader: %+v", i)
	}

	runWorker(t, s, &singleBlob{text: text.String()}, func() bool { return readImport(t, s, id).State == desk.ImportDone })
	if i := readImport(t, s, id); i.Done != 40 || i.Left != 0 || i.Count != 40 {
		t.Errorf("at the end: %+v", i)
	}

	first := readImport(t, s, id).First
	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		lines := 0
		for n := range uint64(40) {
			found, err := r.ChatMessages(first+n, 0, 0)
			if err != nil {
				return err
			}
			lines += len(found)
		}

		if lines != 40+10*(12+24+36) {
			t.Errorf("%d messages", lines)
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}

// TestUnreadableFileFailsImport ends its import with the reason.
func TestUnreadableFileFailsImport(t *testing.T) {
	s := newStore(t)
	id := beginImport(t, s, "x")
	runWorker(t, s, &singleBlob{text: "Colour\nred\n"}, func() bool { return readImport(t, s, id).State == desk.ImportDone })
	if i := readImport(t, s, id); !strings.Contains(i.Failed, "no start date column was found") || i.Until < i.At.Add(time.Hour) {
		t.Errorf("got %+v, want a missing-column failure that is kept for at least an hour", i)
	}
}

func TestImportWithoutDepartmentSaysHowToAddOne(t *testing.T) {
	d := &Importer{Store: desktest.NewCurrentStore(), Actor: desk.NodeActor("n0")}
	_, err := d.Plan(t.Context(), desk.ImportedChats, &File{Body: strings.NewReader("Date,Question\n2026-01-05,Maps?\n")})
	if want := "refdesk dept add"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want an error with %q", err, want)
	}
}

// TestTicketPreview: in the department's time, with their states and who gets copies.
func TestTicketPreview(t *testing.T) {
	s := newStore(t)
	for _, c := range []desk.Command{
		&desk.RaiseLevel{Level: desk.Level},
		&desk.SetDepartment{Department: desk.Department{
			ID:       "reference",
			Name:     "Reference",
			Default:  true,
			TimeZone: "Asia/Tokyo",
		}},
	} {
		if err := s.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	const text = "Created,Subject,Status,Requestors,Owner\n2026-01-05 00:30,Atlas,open,\"ida@patron.test, bo@patron.test\",ana\n"
	d := &Importer{Store: s, Actor: desk.NodeActor("n0")}
	p, err := d.Plan(t.Context(), desk.ImportedChats, &File{Body: strings.NewReader(text), Import: desk.Import{At: desk.TimeOf(time.Now())}})
	if err != nil {
		t.Fatal(err)
	}

	const want = "2026-01-05 00:30|ida@patron.test (Cc: bo@patron.test)|Reference|Patron: Atlas\n(still open with Ana Lima)"
	if got := strings.Join(p.Rows[0].Cells, "|"); got != want || !strings.Contains(p.Summary(), "from 2026-01-05 to 2026-01-05") {
		t.Errorf("got row %q and summary %q, want row %q and the date 2026-01-05", got, p.Summary(), want)
	}
	if err := errors.Join(s.Admin(&desk.SetImport{ID: "a", Kind: desk.ImportedTickets, File: desktest.FileHash(text)}), s.Admin(&desk.BeginImport{ID: "a"})); err != nil {
		t.Fatal(err)
	}

	runWorker(t, s, &singleBlob{text: text}, func() bool { return readImport(t, s, "a").State == desk.ImportDone })
	first := readImport(t, s, "a").First
	err = d.view(t.Context(), func(r desk.Reader) error {
		ticket, err := r.Ticket(first)
		if err == nil && strings.Join(ticket.Recipients(), " ") != "ida@patron.test bo@patron.test" {
			t.Errorf("answers go to %q", ticket.Recipients())
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestImportAnsweredByFAQ(t *testing.T) {
	const file = "Timestamp,Question,Answered by FAQ\n2026-01-05 10:00,How do I print?,yes\n"
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	id := beginImport(t, s, file)
	runWorker(t, s, &singleBlob{text: file}, func() bool { return readImport(t, s, id).State == desk.ImportDone })

	number := readImport(t, s, id).First
	chat, err := desk.Read(t.Context(), s, desk.NodeActor("n0"), func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	if err != nil || !chat.Helped {
		t.Errorf("got %+v, %v; want Helped", chat, err)
	}
}
