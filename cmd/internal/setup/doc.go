// SPDX-License-Identifier: Apache-2.0

// Package setup creates a node's directory, for a new desk, a node that joins a cluster, or a
// restore from backup.
//
// The directory holds refdesk.toml, the cluster's TLS certificates, and the data directory with
// desk.key. Every operation can be retried after a crash: a new desk is moved into place only when
// it is complete, and a joining node reuses the key from its first attempt.
package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"refdesk/cluster/lib/disk"
	"refdesk/cmd/internal/shell"
)

// File names in a node's directory.
const (
	configFile     = "refdesk.toml"
	dataDir        = "data"
	caFile         = "ca.pem"
	certFile       = "node.pem"
	keyFile        = "node.key"
	serverCertFile = "door.pem" // for HTTPS and XMPP, until a publicly trusted certificate is configured
	serverKeyFile  = "door.key"
	attemptFile    = "join.json"
)

// save writes a file durably.
func save(file string, data []byte, mode fs.FileMode) error {
	if err := disk.WriteFile(file, data, mode); err != nil {
		return fmt.Errorf("write %s: %w; choose another directory", file, err)
	}
	return nil
}

// CheckNew returns an error if a new desk cannot be created in dir. Call it before prompting the
// user.
func CheckNew(dir string) error {
	if !exists(dir, stagingName) { // Init removes the leftovers of an interrupted attempt
		if err := checkEmpty(dir); err != nil {
			return err
		}
	}

	ancestor, err := filepath.Abs(dir)
	for err == nil && !exists(ancestor) && ancestor != filepath.Dir(ancestor) {
		ancestor = filepath.Dir(ancestor)
	}

	if err == nil {
		err = unix.Access(ancestor, unix.W_OK)
	}
	if err != nil {
		return fmt.Errorf("cannot write to %s (%w); use sudo, or choose another directory", ancestor, err)
	}
	return nil
}

// setAsidePrefix begins the name of a directory into which the manual moves a node's old data, so
// that it stays on the same, possibly encrypted, volume.
const setAsidePrefix = ".refdesk-old-"

// checkEmpty returns an error unless dir is empty or does not exist. It ignores lost+found, and data
// that was set aside.
func checkEmpty(dir string) error {
	files, err := os.ReadDir(dir)
	files = slices.DeleteFunc(files, func(e fs.DirEntry) bool {
		return e.Name() == disk.LostAndFound || strings.HasPrefix(e.Name(), setAsidePrefix)
	})

	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w; choose another directory", dir, err)
	case exists(dir, configFile):
		return fmt.Errorf("%s already contains a node; start it with refdesk serve -c %s, or choose another directory",
			dir, shell.Word(filepath.Join(dir, configFile)))
	case len(files) > 0:
		return fmt.Errorf("%s is not empty (it contains %s); choose another directory", dir, files[0].Name())
	}

	return nil
}
