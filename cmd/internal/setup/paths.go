// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
)

// ServiceDir is the node directory of the system service.
const ServiceDir = "/var/lib/refdesk"

// DataDir returns the default data directory: ./data if it contains a desk, otherwise the
// service's.
func DataDir() string {
	if exists(dataDir, keyring.File) {
		return dataDir
	}
	return filepath.Join(ServiceDir, dataDir)
}

// DataDirIn returns the data directory inside a directory created by Init or Join, or that of a demo's
// first node. It returns any other directory unchanged.
func DataDirIn(dir string) string {
	// Try n0 first, since a demo also has a key file at its top level.
	for _, below := range []string{filepath.Join("n0", dataDir), "", dataDir} {
		if exists(dir, below, keyring.File) {
			return filepath.Join(dir, below)
		}
	}
	return dir
}

// ConfigFile returns the default configuration file: ./refdesk.toml, otherwise the service's.
// Without either it is "".
func ConfigFile() string {
	for _, file := range []string{configFile, filepath.Join(ServiceDir, configFile)} {
		if _, err := os.Stat(file); err == nil || errors.Is(err, fs.ErrPermission) {
			return file
		}
	}
	return ""
}

// ConfigFileIn returns the configuration file for a node directory or a data directory.
func ConfigFileIn(dir string) string {
	if exists(dir, configFile) {
		return filepath.Join(dir, configFile)
	}
	if absolute, err := filepath.Abs(dir); err == nil {
		dir = absolute
	}
	return ConfigFor(DataDirIn(dir))
}

// HasDesk reports whether Init has completed in dir.
func HasDesk(dir string) bool {
	data, err := config.DataDir(filepath.Join(dir, configFile), nil)
	return err == nil && exists(data, keyring.File)
}

func exists(path ...string) bool {
	_, err := os.Stat(filepath.Join(path...))
	return err == nil
}
