// SPDX-License-Identifier: Apache-2.0

package node

import (
	"regexp"
	"runtime/debug"
	"strings"
)

// nextRelease is the version of a program that was built from no release.
const nextRelease = "0.5.0-dev"

// Version is the release of this program, or the next release with the commit that the program was built from.
var Version = versionOf(debug.ReadBuildInfo())

// untagged matches the version that Go gives a commit without a tag of its own: the time and the commit follow a release or none.
var untagged = regexp.MustCompile(`^(.+[-.])(\d{14})-([0-9a-f]{12})(\+dirty)?$`)

// versionOf returns the version for what Go has recorded about the git checkout.
func versionOf(info *debug.BuildInfo, ok bool) string {
	if !ok || !strings.HasPrefix(info.Main.Version, "v") {
		return nextRelease
	}
	v := strings.TrimPrefix(info.Main.Version, "v")
	m := untagged.FindStringSubmatch(v)
	if m == nil {
		return v
	}
	if m[1] == "0.0.0-" {
		m[1] = nextRelease + "."
	}
	return m[1] + m[2] + ".g" + m[3] + m[4]
}
