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

func runRecover(_ context.Context, in *invocation) error {
	file := in.configFlag("the configuration `FILE` of the node that is to carry on alone; stop it first")
	force := in.flags.Bool("force", false, "make the change; without it, recover only shows what would be lost")
	if err := in.parse(); err != nil {
		return err
	}

	cfg, _, err := readConfig(*file)
	if err != nil {
		return err
	}

	r, err := offline.Recover(cfg, *force)
	if err := errors.Join(err, setup.HandOver(cfg.Desk.Dir, ".")); err != nil {
		return err
	}

	lost := strings.Join(r.Lost, ", ")
	fmt.Fprintf(in.stdout, "%s would be the whole desk, and %s would be removed for good.\n", r.ID, lost)
	fmt.Fprintf(in.stdout, "What they acknowledged and %s had not got yet is lost: messages, tickets, e-mails. %s has the log up to entry %d.\n",
		r.ID, r.ID, r.Last)
	fmt.Fprintf(in.stdout, "If a majority of the nodes can still be started, start those instead: nothing is lost then.\nIf one of %s runs on, or is started again with its old data, there would be two desks: remove their directories first.\n", lost)
	if !*force {
		return errors.New("nothing was changed; add --force to do it")
	}

	fmt.Fprintf(in.stdout, "\nDone. Start it with %s, then add nodes with refdesk token and refdesk join, under ids that the desk never had.\n",
		startCommand(*file))
	return nil
}
