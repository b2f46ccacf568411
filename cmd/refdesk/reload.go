// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/preflight"
	"refdesk/gateway/wording"
)

// runReload has the node on this machine read its configuration again, and prints what came of it.
func runReload(ctx context.Context, in *invocation) error {
	file := in.configFile("the configuration `FILE`, for a service whose node can't be asked")
	if _, err := in.arguments(0, tooMuch); err != nil {
		return err
	}
	var r adminapi.Reloaded
	err := in.call(ctx, "reload", nil, &r)
	if errors.Is(err, ctl.ErrNotRunning) || ctl.Code(err) == ctl.UnknownCommand {
		return reloadBySignal(*file, err) // its data are elsewhere, or it still runs the program from before an upgrade
	}
	if err != nil {
		return err
	}
	for _, u := range r.Unknown {
		fmt.Fprintln(in.stdout, u)
	}
	if len(r.Changed) == 0 {
		fmt.Fprintln(in.stdout, "The configuration is the same as before.")
	} else {
		fmt.Fprintf(in.stdout, "The configuration was read again. Changed: %s.\n", wording.List(r.Changed))
	}
	if len(r.Waiting) > 0 {
		fmt.Fprintln(in.stdout, adminapi.RestartNotice(r.Waiting))
	}
	return nil
}

// reloadBySignal checks the file itself before the service's node reads it.
func reloadBySignal(file string, unasked error) error {
	cfg, _, err := readConfig(file)
	if err == nil {
		err = preflight.Files(cfg)
	}
	if err != nil {
		return err
	}
	if ok, err := hangUp(); ok {
		return err
	}
	return unasked
}
