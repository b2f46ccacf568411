// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"
)

// album is a message with pictures, which counts how often it is read.
type album struct {
	raw   string
	size  int
	opens atomic.Int64
}

func newAlbum(pictures, size int) *album {
	a := &album{size: size}
	var raw strings.Builder
	raw.WriteString("Content-Type: multipart/mixed; boundary=b\n\n")
	for i := range pictures {
		raw.WriteString("--b\nContent-Type: image/jpeg\nContent-Transfer-Encoding: base64\n\n" + base64.StdEncoding.EncodeToString(a.picture(i)) + "\n")
	}
	a.raw = raw.String() + "--b--\n"
	return a
}

func (a *album) picture(i int) []byte { return bytes.Repeat([]byte{byte(i)}, a.size+i) }

func (a *album) open() (io.ReadCloser, error) {
	a.opens.Add(1)
	return io.NopCloser(strings.NewReader(a.raw)), nil
}

func (a *album) assertExtracts(t *testing.T, e *Extractor, id string, file int) {
	t.Helper()
	var got bytes.Buffer
	if err := e.Extract(t.Context(), id, a.open, file, &got); err != nil || !bytes.Equal(got.Bytes(), a.picture(file)) {
		t.Errorf("picture %d: got %d bytes, %v, want its %d bytes", file, got.Len(), err, a.size+file)
	}
}

func TestExtractorReadsMessageOnceAndForgetsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var e Extractor
		a := newAlbum(40, 3000)
		var wg sync.WaitGroup
		for i := range 40 {
			wg.Go(func() { a.assertExtracts(t, &e, "a", i) })
		}
		wg.Wait()
		if got := a.opens.Load(); got != 1 {
			t.Errorf("got %d reads of the message, want 1", got)
		}

		m := e.acquire("a")
		file := m.content.outer.file
		e.release(m)
		<-time.After(keptMessageTTL + time.Second)
		if _, err := file.Stat(); !errors.Is(err, os.ErrClosed) {
			t.Errorf("temporary file after its TTL: got %v, want it closed", err)
		}
	})
}

func TestExtractorFinishesDownloadOfEvictedMessage(t *testing.T) {
	var e Extractor
	defer e.Clear()
	a := newAlbum(1, 100_000)

	r, w := io.Pipe()
	go func() { w.CloseWithError(e.Extract(t.Context(), "slow", a.open, 0, w)) }()
	if _, err := r.Read(make([]byte, 1)); err != nil {
		t.Fatal(err)
	}
	for i := range maxKeptMessages + 1 {
		a.assertExtracts(t, &e, fmt.Sprint(i), 0)
	}

	if rest, err := io.ReadAll(r); err != nil || len(rest) != a.size-1 {
		t.Errorf("got %d more bytes, %v, want %d", len(rest), err, a.size-1)
	}
	if len(e.kept) != maxKeptMessages {
		t.Errorf("got %d kept messages, want %d", len(e.kept), maxKeptMessages)
	}
}

func TestExtractorSurvivesFailures(t *testing.T) {
	var e Extractor
	defer e.Clear()
	a := newAlbum(2, 3000)

	broken := func() (io.ReadCloser, error) {
		return io.NopCloser(io.MultiReader(strings.NewReader(a.raw[:1000]), iotest.ErrReader(syscall.EIO))), nil
	}
	if err := e.Extract(t.Context(), "a", broken, 0, io.Discard); !errors.Is(err, syscall.EIO) {
		t.Errorf("got %v, want the read error", err)
	}
	a.assertExtracts(t, &e, "a", 0)

	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	a.assertExtracts(t, &e, "without a spool", 1)
}

// BenchmarkPictures reports the CPU time for all pictures of a message with 40, as a multiple of that
// for a message with 4.
func BenchmarkPictures(b *testing.B) {
	cpu := func() int64 {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
			b.Fatal(err)
		}
		return usage.Utime.Nano() + usage.Stime.Nano()
	}

	albums := map[int]*album{4: newAlbum(4, 700<<10), 40: newAlbum(40, 700<<10)}
	spent := map[int]int64{}
	b.ReportAllocs()
	for b.Loop() {
		for pictures, a := range albums {
			var e Extractor
			start := cpu()
			for i := range pictures {
				if err := e.Extract(b.Context(), "", a.open, i, io.Discard); err != nil {
					b.Fatal(err)
				}
			}
			e.Clear()
			spent[pictures] += cpu() - start
		}
	}
	b.ReportMetric(float64(spent[40])/float64(spent[4]), "cpu-ratio")
}
