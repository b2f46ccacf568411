// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"regexp"
	"testing"
)

func TestStaffListFollowsOnAndOff(t *testing.T) {
	t.Parallel()
	r := start(t, 1)
	waitState := func(want string) {
		row := regexp.MustCompile(`(?m)^ana .* ` + want + ` `)
		r.until("ana is listed as "+want, func() error {
			if out := r.mustRun("staff", "list", "--dir", r.data(0)); !row.MatchString(out) {
				return fmt.Errorf("got %s", out)
			}
			return nil
		})
	}

	bot := "desk@" + r.ChatDomain
	ana := connectStaff(t, r, "ana", 0)
	waitState("available")

	ana.Say(bot, "!off")
	waitState("offline")

	ana.Say(bot, "!on")
	waitState("available")
}
