// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"os"
	"path/filepath"
	"testing"
)

// Download marks an integration test that needs files from the internet, and returns their
// directory in the user's cache. fetch adds what is missing there, and may run in several processes
// concurrently.
func Download(t testing.TB, name string, fetch func(dir string) error) string {
	t.Helper()
	Integration(t)
	NeedRealClock(t)

	cache, err := os.UserCacheDir()
	if err != nil {
		cache = t.TempDir()
	}

	dir := filepath.Join(cache, "refdesk-downloads", name)
	if err := fetch(dir); err != nil {
		SkipMissing(t, "download "+name+": "+err.Error())
	}
	return dir
}
