// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"regexp"
	"testing"

	"refdesk/cmd/internal/test/demotest"
)

func TestStaffListFollowsOnAndOff(t *testing.T) {
	t.Parallel()
	r := start(t, 1)
	waitState := func(want string) {
		row := regexp.MustCompile(`(?m)^ana .* ` + want + ` `)
		r.Until("ana is listed as "+want, func() error {
			if out := r.mustRun("staff", "list", "--dir", r.DataDir(0)); !row.MatchString(out) {
				return fmt.Errorf("got %s", out)
			}
			return nil
		})
	}

	bot := "desk@" + r.ChatDomain
	ana := demotest.ConnectStaff(t, r.Demo, "ana", 0)
	waitState("available")

	ana.Say(bot, "!off")
	waitState("offline")

	ana.Say(bot, "!on")
	waitState("available")
}
