// SPDX-License-Identifier: Apache-2.0

// Package setup creates the directory of a node: of the first one of a new desk, or of one that joins a running desk.
//
// A directory made here holds refdesk.toml, the certificates by which nodes know each other, and the data directory with
// desk.key. Everything can be repeated after a crash: a new desk appears under its name only when it is whole, and a
// machine that joins keeps its key from its first attempt.
package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	"refdesk/cluster/disk"
)

// The names in a node's directory.
const (
	configFile     = "refdesk.toml"
	dataDir        = "data"
	caFile         = "ca.pem"
	certFile       = "node.pem"
	keyFile        = "node.key"
	serverCertFile = "door.pem" // of web and XMPP, until the library gives them one that browsers trust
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

// CheckNew returns an error if a new desk can't be created in a directory, so that nobody answers questions in vain.
func CheckNew(dir string) error {
	if !exists(dir, makingName) { // what an interrupted attempt has left is cleared away
		if err := empty(dir); err != nil {
			return err
		}
	}
	there, err := filepath.Abs(dir)
	for err == nil && !exists(there) && there != filepath.Dir(there) {
		there = filepath.Dir(there)
	}
	if err == nil {
		err = unix.Access(there, unix.W_OK)
	}
	if err != nil {
		return fmt.Errorf("nothing can be written to %s (%w); put sudo in front, or choose another directory", there, err)
	}
	return nil
}

// empty says why a new desk can't be created in a directory. One that isn't there can.
func empty(dir string) error {
	files, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("look into %s: %w; choose another directory", dir, err)
	case exists(dir, configFile):
		return fmt.Errorf("%s holds a node already; start it with refdesk serve -c %s, or choose another directory", dir, filepath.Join(dir, configFile))
	case len(files) > 0:
		return fmt.Errorf("%s is not empty (%s is there); choose another directory", dir, files[0].Name())
	}
	return nil
}
