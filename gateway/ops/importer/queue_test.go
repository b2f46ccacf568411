// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"refdesk/cluster/desk"
)

const oneChat = "Timestamp,Name,Transcript,Shelf\n1999-01-05 10:00,Mia,10:00:00 - Mia: Hello,7\n"

func TestFilesAreReadOneAtATime(t *testing.T) {
	defer func(sem chan struct{}) { readSem = sem }(readSem)

	synctest.Test(t, func(t *testing.T) {
		readSem = make(chan struct{}, cap(readSem)) // Wait only knows the bubble's channels
		s := newStore(t)
		d := &Importer{Store: s, Actor: desk.NodeActor("n0")}

		slow, upload := io.Pipe()
		defer upload.Close()
		go func() { _, _ = d.Plan(t.Context(), desk.ImportedPatrons, &File{Body: slow}) }()
		synctest.Wait()

		kinds := []desk.ImportKind{
			desk.ImportedFAQs, desk.ImportedSavedReplies, desk.ImportedStaff, desk.ImportedQuestions,
			desk.ImportedRota, desk.ImportedPatrons, desk.ImportedChats, desk.ImportedTickets,
		}
		ended := make(chan error, len(kinds))
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		for _, kind := range kinds {
			go func() {
				_, err := d.Plan(ctx, kind, &File{Body: strings.NewReader(oneChat)})
				ended <- err
			}()
		}

		id := beginImport(t, s, oneChat)
		worker := NewWorker(s, &singleBlob{text: oneChat}, "n0", slog.New(slog.DiscardHandler))
		go func() { _ = worker.Run(t.Context()) }()
		synctest.Wait()
		if len(ended) > 0 {
			t.Errorf("%d plans ended while another file was being read, want 0", len(ended))
		}
		if got := readImport(t, s, id).State; got != desk.ImportRunning {
			t.Errorf("state while another file is being read = %v, want running", got)
		}

		cancel()
		for range kinds {
			if err := <-ended; !errors.Is(err, context.Canceled) {
				t.Errorf("cancelled plan: got %v, want context.Canceled", err)
			}
		}

		upload.Close()
		synctest.Wait()
		if got := readImport(t, s, id); got.State != desk.ImportDone || got.Done != 1 {
			t.Errorf("import = %+v, want one chat imported", got)
		}
	})
}

// watchedReader remembers the buffer that a file is read into.
type watchedReader struct {
	*strings.Reader
	buffer weak.Pointer[byte]
}

func (r *watchedReader) Read(p []byte) (int, error) {
	r.buffer = weak.Make(&p[0])
	return r.Reader.Read(p)
}

func TestReleaseFileFreesFile(t *testing.T) {
	s := newStore(t)
	body := &watchedReader{Reader: strings.NewReader(oneChat)}
	d := &Importer{Store: s, Actor: desk.NodeActor("n0")}
	p, err := d.Plan(t.Context(), desk.ImportedChats, &File{Body: body, Import: desk.Import{At: desk.TimeOf(time.Now())}})
	if err != nil {
		t.Fatal(err)
	}

	want := p.Summary()
	if err := p.ReleaseFile(); err != nil {
		t.Fatal(err)
	}

	runtime.GC()
	runtime.GC() // the first only demotes what is in a sync.Pool
	if body.buffer.Value() != nil {
		t.Error("the file is still in memory")
	}
	if got := p.Summary(); got != want {
		t.Errorf("summary = %q, want %q", got, want)
	}
	if len(p.Rows) != 1 || len(p.Columns) != 4 {
		t.Errorf("got %d rows and %d columns, want 1 and 4", len(p.Rows), len(p.Columns))
	}
}
