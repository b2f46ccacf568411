// SPDX-License-Identifier: Apache-2.0

package buildinfo

import (
	"runtime/debug"
	"testing"
)

func TestVersionOf(t *testing.T) {
	for built, want := range map[string]string{
		"":                                   "0.18.0-dev",
		"(devel)":                            "0.18.0-dev",
		"v0.2.0":                             "0.2.0",
		"v0.0.0-20261220063919-b8bad95abcde": "0.18.0-dev.20261220063919.gb8bad95abcde",
		"v0.2.1-0.20261220063919-b8bad95abcde+dirty": "0.2.1-0.20261220063919.gb8bad95abcde+dirty",
	} {
		if got := versionOf(&debug.BuildInfo{Main: debug.Module{Version: built}}, true); got != want {
			t.Errorf("built as %q: %s, want %s", built, got, want)
		}
	}
	if got := versionOf(nil, false); got != "0.18.0-dev" {
		t.Errorf("built without notes: %s", got)
	}
}
