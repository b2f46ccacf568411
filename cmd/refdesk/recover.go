// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"refdesk/cmd/internal/node/offline"
	"refdesk/cmd/internal/setup"
)

func runRecover(in *invocation) action {
	force := in.flags.Bool("force", false, "make the change; without it, recover only shows what would be lost")

	return func(context.Context) error {
		cfg, _, err := readConfig(in.configFile)
		if err != nil {
			return err
		}

		r, err := offline.Recover(cfg, *force)
		if err := errors.Join(err, setup.ChownToDirOwner(cfg.Desk.Dir, ".")); err != nil {
			return err
		}

		lost := strings.Join(r.Lost, ", ")
		fmt.Fprintf(in.stdout, "%s would become the only node, and %s would be removed permanently.\n", r.ID, lost)
		fmt.Fprintf(in.stdout, "Messages, tickets and emails that they acknowledged but had not replicated to %s would be lost. %s has the log up to entry %d.\n",
			r.ID, r.ID, r.Last)
		fmt.Fprintf(in.stdout, "If a majority of the nodes can still be started, start those instead to avoid data loss.\n"+
			"If any of %s keeps running or restarts with its old data, there would be two desks (split "+
			"brain): disable them and move their data aside first.\n"+
			"Keep that data until the recovered desk has a verified backup; see docs/operations/troubleshooting.md.\n", lost)
		if !*force {
			return errors.New("nothing was changed; add --force to proceed")
		}

		fmt.Fprintf(in.stdout, "\nDone. Start it with %s, and make and verify a backup.\n"+
			"If the desk's hostnames point at another node, change their DNS records: refdesk status may not notice.\n"+
			"Then add nodes with refdesk token and refdesk join, using new node IDs.\n",
			startCommand(in.configFile))
		if r.Damage != "" {
			fmt.Fprintf(in.stderr, "\nWarning: %s.\nThe desk may fail or lack data. If you can, recover another node or restore a backup instead.\n", r.Damage)
		}
		return nil
	}
}
