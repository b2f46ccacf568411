// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cmd/internal/node/keyring"
)

// ServiceDir is the directory of the node that runs as a service of this machine.
const ServiceDir = "/var/lib/refdesk"

// DataDir returns the default data directory: ./data if a desk lies there, otherwise the service's.
func DataDir() string {
	if exists(dataDir, keyring.File) {
		return dataDir
	}
	return filepath.Join(ServiceDir, dataDir)
}

// DataIn returns the data directory in a directory that Init or Join has made, or that of a demo's first node. Any other directory is taken as it is.
func DataIn(dir string) string {
	for _, below := range []string{filepath.Join("n0", dataDir), "", dataDir} { // a demo has the key beside its nodes, too
		if exists(dir, below, keyring.File) {
			return filepath.Join(dir, below)
		}
	}
	return dir
}

// ConfigFile returns the default configuration file: ./refdesk.toml, otherwise the service's. Without either it is "".
func ConfigFile() string {
	for _, file := range []string{configFile, filepath.Join(ServiceDir, configFile)} {
		if _, err := os.Stat(file); err == nil || errors.Is(err, fs.ErrPermission) {
			return file
		}
	}
	return ""
}

func exists(path ...string) bool {
	_, err := os.Stat(filepath.Join(path...))
	return err == nil
}
