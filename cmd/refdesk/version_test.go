// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"

	"refdesk/cmd/internal/buildinfo"
)

func TestVersionFlagPrintsOneLine(t *testing.T) {
	want := "refdesk " + buildinfo.Version + "\n"
	for _, flag := range []string{"--version", "-version"} {
		var out strings.Builder
		code := run(t.Context(), []string{flag}, &out, &out)
		if code != 0 || out.String() != want {
			t.Errorf("%s: got %q and exit code %d, want %q and 0", flag, out.String(), code, want)
		}
	}
}
