// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
)

var testFile = file{"weights", 7, fmt.Sprintf("%x", sha256.Sum256([]byte("content")))}

// serveContent returns a source whose files have the given content, or do not exist if it is "".
func serveContent(t *testing.T, content string) Source {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if content == "" {
			w.WriteHeader(http.StatusNotFound)
		}
		fmt.Fprint(w, content)
	}))
	t.Cleanup(server.Close)
	return FromURL(server.URL)
}

func TestFailedInstallLeavesNothing(t *testing.T) {
	for content, want := range map[string]string{"": "404", "con": "3 of 7 bytes", "<html>Sign in": "wrong checksum"} {
		dir := t.TempDir()
		err := testFile.install(t.Context(), dir, serveContent(t, content), func(int64) {})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("downloading %q: got %v, want %q", content, err, want)
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("downloading %q left %v, want nothing", content, left)
		}
	}
}

func TestInstallReplacesOnlyDamagedFiles(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, testFile.name), []byte("damaged"), 0o600); err != nil {
		t.Fatal(err)
	}

	var progress int64
	for _, content := range []string{"content", ""} {
		if err := testFile.install(t.Context(), dir, serveContent(t, content), func(n int64) { progress = n }); err != nil {
			t.Fatal(err)
		}
	}
	if err := testFile.read(io.Discard, dir); err != nil || progress != testFile.size {
		t.Errorf("got %v after %d bytes, want a valid file of %d", err, progress, testFile.size)
	}
}

func TestStalledInstallTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		silent := func(ctx context.Context, _ string) (io.ReadCloser, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		if err := testFile.install(t.Context(), t.TempDir(), silent, func(int64) {}); !errors.Is(err, errStalled) {
			t.Errorf("got %v, want %v", err, errStalled)
		}
	})
}
