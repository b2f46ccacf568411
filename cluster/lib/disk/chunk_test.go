// SPDX-License-Identifier: Apache-2.0

package disk

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// What is written in chunks, and synced in chunks, is all there; after its context has ended, too.
func TestChunks(t *testing.T) {
	t.Parallel()
	ended, end := context.WithCancel(t.Context())
	end()
	for name, ctx := range map[string]context.Context{"to the end": t.Context(), "hurried": ended} {
		f, err := os.Create(filepath.Join(t.TempDir(), "long"))
		if err != nil {
			t.Fatal(err)
		}

		w := &Writer{Ctx: ctx, File: f}
		piece := bytes.Repeat([]byte("refdesk "), 50_000)
		for range 7 {
			if n, err := w.Write(piece); n != len(piece) || err != nil {
				t.Fatalf("%s: wrote %d bytes, %v, want %d", name, n, err, len(piece))
			}
		}

		if err := errors.Join(SyncInChunks(ctx, f), f.Close()); err != nil {
			t.Errorf("syncing and closing %s: %v", name, err)
		}
		if got, err := os.ReadFile(f.Name()); err != nil || !bytes.Equal(got, bytes.Repeat(piece, 7)) {
			t.Errorf("%s: %d bytes are there, %v", name, len(got), err)
		}
		if _, err := w.Write(piece); !errors.Is(err, fs.ErrClosed) {
			t.Errorf("%s: the file is closed, but Write says %v", name, err)
		}
	}
}

func TestPauses(t *testing.T) {
	for took, want := range map[time.Duration]time.Duration{
		20 * time.Microsecond: 0, 250 * time.Microsecond: 2 * time.Millisecond, time.Millisecond: 8 * time.Millisecond, 30 * time.Millisecond: 38 * time.Millisecond,
	} {
		if got := pauseAfter(took); got != want {
			t.Errorf("after %s the pause is %s, want %s", took, got, want)
		}
	}
}

// A file is followed from before it is there, each whole chunk once.
func TestWriteBehind(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "growing")
	ctx, end := context.WithCancel(t.Context())
	came := make(chan int64)
	done := make(chan struct{})
	go func() {
		defer close(done)
		writeBehind(ctx, path, func(_ context.Context, _ *os.File, offset int64) { came <- offset })
	}()

	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}

	next := int64(0)
	for _, chunks := range []int{1, 3} {
		if _, err := f.Write(make([]byte, chunks*chunkSize)); err != nil {
			t.Fatal(err)
		}
		for range chunks {
			if offset := <-came; offset != next {
				t.Errorf("chunk at %d, want %d", offset, next)
			}
			next += chunkSize
		}
	}

	end()
	<-done
	if err := f.Close(); err != nil {
		t.Error(err)
	}
}
