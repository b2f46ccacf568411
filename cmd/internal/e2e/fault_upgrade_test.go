// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/compat"
)

// earliest is the first commit from whose desks every later program has to be able to upgrade, one node after the other.
const earliest = "a3f27af991e21d6a84608d68035990372f0d5500"

// missingHistory returns why earlier releases cannot be built from git history, or "" if they can.
func missingHistory(testing.TB) string {
	if !compat.HasCommit(moduleRoot, earliest) {
		return "the project's history in git, with " + earliest[:7]
	}
	return ""
}

// first returns the program of the earliest commit.
func (*variants) first(t testing.TB) string { return releaseBinary(t, earliest) }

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

// upgradeFromEarliest replaces the earliest program with this one, node by node. On the way one node goes back to the old one and comes
// again, as an administrator would do who doubts; both kinds of program have to make the same records of the same log.
func (x *trial) upgradeFromEarliest() {
	x.t.Helper()
	now := binary(x.t)
	move := func(i int, to string) {
		x.shutDown(i)
		x.nodes[i].program = to
		x.ensureRunning(i)
		x.traffic.waitForAcks(trafficPatrons)
	}
	if x.n > 0 { // all have it
		return
	}
	move(0, now)
	move(1, now)
	move(0, "")
	for i := range x.nodes {
		if x.nodes[i].program != now {
			move(i, now)
		}
	}
	if err := poll(func() error {
		for i, p := range x.nodes {
			s, err := x.state(i)
			if err != nil {
				return err
			}
			if s.Level != domain.Level {
				return fmt.Errorf("%s is at feature level %d of %d", p.id, s.Level, domain.Level)
			}
		}
		return nil
	}); err != nil {
		x.traffic.note(err.Error())
	}
}
