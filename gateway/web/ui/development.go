// SPDX-License-Identifier: Apache-2.0

//go:build dev

package ui

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"

	"refdesk/cluster/desk/locale"
)

// files reads from the source tree in the working directory. Only `make dev` builds this file.
var files fs.FS = sourceTree{os.DirFS("gateway/web/ui")}

type sourceTree struct{ fs.FS }

// Open implements fs.FS. It adds a hint about the working directory to fs.ErrNotExist.
func (t sourceTree) Open(name string) (fs.File, error) {
	f, err := t.FS.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("%w; a refdesk built by make dev has to be started at the top of its source tree", err)
	}
	return f, err
}

// cache holds the most recently built pages and the fingerprint of their sources.
var cache struct {
	sync.Mutex
	pages       *Pages
	fingerprint string
}

// latest returns the pages, rebuilding them if a source file has changed. If the build fails, it
// prints the error and returns the previous pages.
func (p *Pages) latest() *Pages {
	cache.Lock()
	defer cache.Unlock()

	if cache.pages == nil {
		cache.pages = p
	}

	fingerprint, err := sourceFingerprint()
	if err == nil && fingerprint != cache.fingerprint {
		cache.fingerprint = fingerprint
		var fresh *Pages
		fresh, err = build()
		if err == nil {
			cache.pages = fresh
		}
	}

	if err != nil {
		fmt.Fprintf(os.Stderr, "\nThe pages stay as they were:\n%v\n", err)
	}
	return cache.pages
}

// build builds the scripts and styles, as `make generate` does, and parses everything. Until
// the npm packages are installed it keeps the FAQ editor's script, so that it needs only Go.
func build() (*Pages, error) {
	args := []string{"generate", "./gateway/web/ui"}
	if _, err := fs.Stat(files, "node_modules"); err != nil {
		args = slices.Insert(args, 1, "-skip=build-editor")
	}

	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%s%w", out, err)
	}
	return parse()
}

// sourceFingerprint lists the name, size and modification time of every source file.
func sourceFingerprint() (string, error) {
	var b strings.Builder
	for _, root := range []struct {
		fs.FS
		name string
	}{{files, "src"}, {files, "templates"}, {locale.Files, "."}} {
		err := fs.WalkDir(root, root.name, func(name string, d fs.DirEntry, err error) error {
			if err != nil {
				return err
			}

			info, err := d.Info()
			if err != nil {
				return err
			}

			fmt.Fprintln(&b, name, info.Size(), info.ModTime().UnixNano())
			return nil
		})
		if err != nil {
			return "", err
		}
	}

	return b.String(), nil
}
