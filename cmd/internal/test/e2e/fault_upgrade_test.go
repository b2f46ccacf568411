// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// lastRelease returns the binary of the last release.
func (*variants) lastRelease(t testing.TB) string { return releaseBinary(t, compat.LastRelease()) }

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
	replace(demotest.Binary(x.t))
	x.waitLevel(domain.Floor, x.all()...)
	replace(x.program)

	x.setHold(0, false)
	replace(demotest.Binary(x.t))
	x.waitLevel(domain.Level, x.all()...)
}
