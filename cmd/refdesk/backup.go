// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/setup"
	"refdesk/gateway/wording"
)

// runBackup makes a backup of the desk on this machine.
func runBackup(in *invocation) action {
	key := in.flags.String("key", "", "desk key `FILE` (default: desk.key in the data directory)")
	keep := in.flags.IntVar(new(int), "keep", 0,
		"for scheduled backups: create a dated backup in TARGET, verify it, and keep only the newest `N`")
	asJSON := in.flags.Bool("json", false, "print the result as JSON")
	in.quietFlag()
	in.argument(unexpectedArg, "specify the backup directory; it must not exist yet")

	return func(ctx context.Context) error {
		name := in.arg()
		if *keep < 0 {
			return usagef("specify how many backups to keep, such as --keep 14")
		}

		target, err := filepath.Abs(name)
		if err != nil {
			return err
		}

		if *keep > 0 {
			r, err := backups.Rotate(ctx, in.dir, target, *key, *keep, in.progress.update)
			in.progress.end()
			if r.Dir != "" {
				err = errors.Join(err, setup.ChownToDirOwner(target, filepath.Base(r.Dir)))
			}
			if err != nil {
				return err
			}
			if r.Problem != "" {
				fmt.Fprintf(in.stderr, "the backup needs attention: %s\n", r.Problem)
			}

			return printBackup(in, r.Dir, r.Result, *asJSON)
		}

		r, err := backups.Create(ctx, in.dir, target, *key, in.progress.update)
		in.progress.end()
		if err != nil {
			return err
		}

		if len(r.Missing) == 0 {
			if err := backups.SendReport(ctx, in.dir, backups.Report{Place: target, Size: uint64(r.Bytes)}); err != nil {
				fmt.Fprintf(in.stderr, "the backup was created, but the desk could not record it: %v\n", err)
			}
		}
		return printBackup(in, name, r, *asJSON)
	}
}

// printBackup prints the location and size of a backup.
func printBackup(in *invocation, dir string, r backups.Result, asJSON bool) error {
	for _, hash := range r.Missing {
		fmt.Fprintf(in.stderr, "no node has the file %s; it is not in the backup\n", hash)
	}

	if asJSON {
		return in.printJSON(map[string]any{"dir": dir, "bytes": r.Bytes, "manifest": r.Manifest})
	}

	fmt.Fprintf(in.stdout, "The desk as of event %d is in %s: %s, %s. You need desk.key to restore it; keep a copy of the key elsewhere.\n",
		r.Manifest.Seq, dir, wording.Size(uint64(r.Bytes)), wording.CountPlain(r.Manifest.Files, "file"))
	return nil
}
