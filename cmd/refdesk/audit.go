// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
)

// auditPollInterval is how often "audit --follow" polls the node.
const auditPollInterval = time.Second

// runAudit prints the audit log or verifies a saved copy.
func runAudit(in *invocation) action {
	after := in.flags.Uint64Var(new(uint64), "after", 0, "start after the entry with this `NUMBER`")
	follow := in.flags.Bool("follow", false, "keep printing new entries, even across node restarts")
	check := in.flags.String("check", "", "verify the hash chain of an exported `FILE`; does not need a running desk")

	return func(ctx context.Context) error {
		if *check == "" {
			return printAudit(ctx, in, in.dir, *after, *follow)
		}
		if *follow || *after != 0 {
			return usagef("--check cannot be combined with --follow or --after")
		}

		file, err := os.Open(*check)
		if err != nil {
			return err
		}
		return errors.Join(checkAudit(file, in.stdout), file.Close())
	}
}

// printAudit prints the entries numbered above after. It fails at a break in the hash chain.
func printAudit(ctx context.Context, in *invocation, dir string, after uint64, follow bool) error {
	last := adminapi.AuditLine{N: after}
	reached := false
	waiting := false
	out := json.NewEncoder(in.stdout)

	for {
		var lines []adminapi.AuditLine
		err := ctl.Call(ctx, dir, "audit", adminapi.AuditArgs{After: last.N}, &lines)
		switch {
		case err == nil:
			reached = true
		case follow && ctx.Err() != nil:
			return nil
		case !follow, ctl.Code(err) == adminapi.CodeAuditEnds, !reached && !errors.Is(err, ctl.ErrNotRunning):
			return err
		case !waiting:
			fmt.Fprintf(in.stderr, "Waiting for the node in %s to answer.\n", dir)
		}

		waiting = err != nil
		for _, l := range lines {
			if last.Hash != "" {
				err = l.CheckAfter(last)
			} else if after != 0 && l.N != after+1 {
				fmt.Fprintf(in.stderr, "The entries before %d are no longer kept.\n", l.N)
			}

			if err != nil {
				return err
			}
			if err := out.Encode(l); err != nil {
				return err
			}
			last = l
		}

		if len(lines) == 0 && (!follow || !lifetime.Sleep(ctx, auditPollInterval)) {
			return nil
		}
	}
}

// checkAudit verifies each entry's hash and its link to the previous entry.
func checkAudit(r io.Reader, w io.Writer) error {
	var first, last adminapi.AuditLine
	for lines := json.NewDecoder(r); ; {
		var l adminapi.AuditLine
		err := lines.Decode(&l)
		switch {
		case errors.Is(err, io.EOF) && last.N == 0:
			return errors.New("the file has no entries")
		case errors.Is(err, io.EOF):
			_, err = fmt.Fprintf(w, "Entries %d to %d form an unbroken chain. The last one has the hash %s.\n",
				first.N, last.N, last.Hash)
			return err
		case err != nil:
			return fmt.Errorf("the line after entry %d is not an audit log entry: %w", last.N, err)
		}

		err = l.CheckHash()
		if last.N == 0 {
			first = l
		} else if err == nil {
			err = l.CheckAfter(last)
		}

		if err != nil {
			return err
		}
		last = l
	}
}
