// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"strings"
	"testing"
)

func TestOnlyJoiningNodeIsToldToUpgradeAnother(t *testing.T) {
	for _, c := range []struct {
		level          uint64
		voter, joining bool
	}{{0, false, true}, {0, true, false}, {9, false, false}} {
		got := describe(step{action: awaitCopy}, c.level, c.voter)
		if !strings.Contains(got, "Waiting for an up-to-date copy") ||
			strings.Contains(got, "Upgrade a node of the desk") != c.joining ||
			strings.Contains(got, "old release") == c.joining {
			t.Errorf("level %d, voter %t: got %q, want the advice for a joining node: %t", c.level, c.voter, got, c.joining)
		}
	}
}
