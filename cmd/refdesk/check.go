// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"net"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/preflight"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/wording"
)

func runCheck(ctx context.Context, in *invocation) error {
	file := in.configFlag("the configuration `FILE`")
	names, err := in.arguments(1, unexpectedArg)
	if err != nil {
		return err
	}
	if len(names) == 1 {
		*file = names[0]
	}

	cfg, err := checkFiles(*file)
	if err != nil {
		return err
	}

	warning, err := certs.Check(cfg)
	if err != nil {
		return err
	}

	for _, w := range append([]string{warning, preflight.Proxy(cfg)}, deskurl.CheckDNS(ctx, net.DefaultResolver, cfg)...) {
		if w != "" {
			fmt.Fprintln(in.stdout, w)
		}
	}

	found, err := xmpplink.Check(ctx, cfg)
	if err != nil {
		return err
	}

	for _, line := range found {
		fmt.Fprintln(in.stdout, line)
	}

	if err := preflight.Ports(ctx, cfg); err != nil {
		return err
	}

	// Only the running service can detect problems caused by its systemd sandbox.
	var s health.Status
	if ctl.Call(ctx, cfg.Desk.Dir, "status", nil, &s) == nil && len(s.Problems) > 0 {
		fmt.Fprintf(in.stdout, "The running desk has %s: see refdesk status.\n",
			wording.CountPlain(len(s.Problems), "problem"))
	}

	fmt.Fprintf(in.stdout, "%s is sound: node %s of the desk for %s.\n", *file, cfg.Cluster.ID, cfg.Desk.Domain)
	return nil
}

// checkFiles reads a configuration and validates it, along with the files and directories it refers
// to.
func checkFiles(file string) (config.Config, error) {
	cfg, unknown, err := readConfig(file)
	if err != nil {
		return cfg, err
	}
	return cfg, errors.Join(unknown.Err(), preflight.Files(cfg), preflight.Permissions(file, cfg))
}
