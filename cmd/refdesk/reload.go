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

// runReload makes the local node reload its configuration and prints the result.
func runReload(ctx context.Context, in *invocation) error {
	var r adminapi.Reloaded
	err := in.call(ctx, "reload", nil, &r)
	if errors.Is(err, ctl.ErrNotRunning) { // the node may use another data directory
		return reloadBySignal(in.configFile, err)
	}
	if err != nil {
		return err
	}

	for _, u := range r.Unknown {
		fmt.Fprintln(in.stdout, u)
	}

	if len(r.Changed) == 0 {
		fmt.Fprintln(in.stdout, "The configuration is unchanged.")
	} else {
		fmt.Fprintf(in.stdout, "The configuration was reloaded. Changed: %s.\n", wording.List(r.Changed))
	}

	if len(r.Waiting) > 0 {
		fmt.Fprintln(in.stdout, adminapi.RestartNotice(r.Waiting))
	}
	return nil
}

// reloadBySignal validates the file and sends SIGHUP to the service. Outside systemd's ExecReload
// it returns errSocket.
func reloadBySignal(file string, errSocket error) error {
	cfg, _, err := readConfig(file)
	if err == nil {
		err = preflight.Files(cfg)
	}
	if err != nil {
		return err
	}
	if ok, err := signalMainProcess(); ok {
		return err
	}

	return errSocket
}
