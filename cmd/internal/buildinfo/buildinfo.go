// SPDX-License-Identifier: Apache-2.0

// Package buildinfo reports the version of the binary.
package buildinfo

import (
	"regexp"
	"runtime/debug"
	"strings"
)

// nextRelease is the version of a build without a release tag.
const nextRelease = "0.18.0-dev"

// Version is the release of this binary, or the next release plus the commit it was built from.
var Version = versionOf(debug.ReadBuildInfo())

// pseudoVersion matches a Go pseudo-version: base version, timestamp and commit.
var pseudoVersion = regexp.MustCompile(`^(.+[-.])(\d{14})-([0-9a-f]{12})(\+dirty)?$`)

// versionOf derives the version from the build information.
func versionOf(info *debug.BuildInfo, ok bool) string {
	if !ok || !strings.HasPrefix(info.Main.Version, "v") {
		return nextRelease
	}

	v := strings.TrimPrefix(info.Main.Version, "v")
	m := pseudoVersion.FindStringSubmatch(v)
	if m == nil {
		return v
	}
	if m[1] == "0.0.0-" {
		m[1] = nextRelease + "."
	}

	return m[1] + m[2] + ".g" + m[3] + m[4]
}
