// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
)

// missingHistory returns why earlier releases cannot be built from git history, or "" if they can.
func missingHistory(testing.TB) string {
	if !compat.HasCommit(moduleRoot, compat.FirstRelease) {
		return "the project's history in git, with " + compat.FirstRelease[:7]
	}
	return ""
}

// lastRelease returns the binary of the last release.
func (*variants) lastRelease(t testing.TB) string { return releaseBinary(t, compat.LastRelease) }

// releaseBinary returns the path of the cached refdesk binary of an earlier commit.
func releaseBinary(t testing.TB, commit string) string {
	t.Helper()
	testenv.Integration(t)
	if !compat.HasCommit(moduleRoot, commit) {
		t.Skipf("needs commit %.7s in the git history", commit)
	}

	path, err := compat.Build(moduleRoot, commit)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// upgradeFromLastRelease upgrades node by node with a hold, rolls all nodes back, and upgrades them
// again without the hold. Both releases must make the same records of the same log.
func (x *trial) upgradeFromLastRelease() {
	x.t.Helper()
	if x.n > 0 { // the first round has upgraded the desk
		return
	}

	replace := func(program string) {
		for i := range x.nodes {
			x.serveWith(program, i)
			x.traffic.waitForAcks(trafficPatrons)
		}
	}

	x.setHold(0, true)
	replace(binary(x.t))
	x.waitLevel(domain.Floor, x.all()...)
	replace(x.program)

	x.setHold(0, false)
	replace(binary(x.t))
	x.waitLevel(domain.Level, x.all()...)
}
