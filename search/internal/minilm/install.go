// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/google/renameio/v2"
)

// Source opens one of the model's files for Install.
type Source func(ctx context.Context, name string) (io.ReadCloser, error)

// FromDir reads the files from a directory.
func FromDir(dir string) Source {
	return func(_ context.Context, name string) (io.ReadCloser, error) { return os.Open(filepath.Join(dir, name)) }
}

// FromURL downloads the files from below base. It honours HTTPS_PROXY.
func FromURL(base string) Source {
	return func(ctx context.Context, name string) (io.ReadCloser, error) {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, base+"/"+name, nil)
		if err != nil {
			return nil, err
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return nil, err
		}

		if response.StatusCode != http.StatusOK {
			_ = response.Body.Close()
			return nil, fmt.Errorf("download %s: %s", request.URL, response.Status)
		}
		return response.Body, nil
	}
}

// Install copies the files that are missing or damaged in dir from source. Each appears atomically,
// once it is verified. The weights come last, so an interrupted first run does not count as Installed.
func Install(ctx context.Context, dir string, source Source, progress func(name string, done, total int64)) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}

	for _, f := range []file{vocabularyFile, weightsFile} {
		if err := f.install(ctx, dir, source, func(done int64) { progress(f.name, done, f.size) }); err != nil {
			return err
		}
	}
	return nil
}

const stallTimeout = 5 * time.Minute

var errStalled = errors.New("no data arrived for five minutes")

func (f file) install(ctx context.Context, dir string, source Source, progress func(done int64)) error {
	if f.read(io.Discard, dir) == nil {
		return nil
	}

	pending, err := renameio.NewPendingFile(filepath.Join(dir, f.name), renameio.WithTempDir(dir))
	if err != nil {
		return err
	}
	defer pending.Cleanup()

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	watchdog := time.AfterFunc(stallTimeout, func() { cancel(errStalled) })
	defer watchdog.Stop()

	progress(0)
	r, err := source(ctx, f.name)
	if err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	defer r.Close()

	counter := &byteCounter{report: func(done int64) {
		watchdog.Reset(stallTimeout)
		progress(done)
	}}
	if err := f.copyVerified(io.MultiWriter(pending, counter), r); err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	return pending.CloseAtomicallyReplace()
}

// byteCounter is a writer that reports the running total of bytes.
type byteCounter struct {
	total  int64
	report func(total int64)
}

func (c *byteCounter) Write(p []byte) (int, error) {
	c.total += int64(len(p))
	c.report(c.total)
	return len(p), nil
}
