// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/preflight"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/cmd/internal/setup"
	"refdesk/gateway/wording"
)

// checkReport is the output of "check --json".
type checkReport struct {
	File   string   `json:"file"`
	OK     bool     `json:"ok"`
	Errors []string `json:"errors"`
	Notes  []string `json:"notes"` // warnings and findings that don't fail the check
}

func runCheck(in *invocation) action {
	asJSON := in.jsonFlag()
	in.arguments(1, unexpectedArg)

	return func(ctx context.Context) error {
		file := cmp.Or(in.arg(), in.configFile)
		if setup.HasDesk(file) {
			file = setup.ConfigFileIn(file)
		}

		var notes []string
		cfg, err := checkFiles(file)
		if err == nil {
			notes, err = checkServices(ctx, cfg)
			notes = slices.DeleteFunc(notes, func(note string) bool { return note == "" })
		}

		if *asJSON {
			report := checkReport{File: file, OK: err == nil, Errors: []string{}, Notes: nonNil(notes)}
			if err != nil {
				report.Errors = strings.Split(err.Error(), "\n")
			}
			return errors.Join(in.printJSON(report), err)
		}

		for _, note := range notes {
			fmt.Fprintln(in.stdout, note)
		}
		if err == nil {
			fmt.Fprintf(in.stdout, "%s is sound: node %s of the desk for %s.\n", file, cfg.Cluster.ID, cfg.Desk.Domain)
		}
		return err
	}
}

// checkServices checks a valid configuration against its secrets, the network and the running node.
// Some of the notes may be empty.
func checkServices(ctx context.Context, cfg config.Config) (notes []string, err error) {
	warning, err := certs.Check(cfg)
	if pending, ok := errors.AsType[*certs.RestartError](err); ok {
		warning = pending.Error()
		err = nil
	}
	if err := errors.Join(err, preflight.Secrets(cfg).Err(), preflight.BackupDir(cfg)); err != nil {
		return nil, err
	}

	notes = append(notes, warning, preflight.Proxy(cfg))
	notes = append(notes, deskurl.CheckDNS(ctx, net.DefaultResolver, cfg)...)
	found, err := xmpplink.Check(ctx, cfg)
	if err != nil {
		return notes, err
	}

	notes = append(notes, found...)
	if err := preflight.Ports(ctx, cfg); err != nil {
		return notes, err
	}

	// Only the running service can detect problems caused by its systemd sandbox.
	var s health.Status
	if ctl.Call(ctx, cfg.Desk.Dir, "status", nil, &s) == nil && len(s.Problems) > 0 {
		count := wording.CountPlain(len(s.Problems), "problem")
		notes = append(notes, "The running desk has "+count+": see refdesk status.")
	}

	note, err := checkDepartments(ctx, cfg)
	return append(notes, note), err
}

// checkDepartments compares the departments in cfg with those of the running node.
func checkDepartments(ctx context.Context, cfg config.Config) (note string, err error) {
	var departments []struct{ ID string }
	running := ctl.Call(ctx, cfg.Desk.Dir, "department list", nil, &departments) == nil

	var ids []string
	for _, d := range departments {
		ids = append(ids, d.ID)
	}

	unknown := preflight.Departments(cfg, ids)
	if len(unknown) > 0 && !running {
		return "The departments in [alarm] and [groups] were not checked, because the node cannot be reached.", nil
	}
	return "", unknown.Err()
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
