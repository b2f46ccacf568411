// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cmd/internal/setup"
)

// runRestore creates a new desk from a backup.
func runRestore(in *invocation) action {
	var o setup.RestoreOptions
	in.flags.StringVar(&o.Key, "key", "",
		"key `FILE` of the backed-up desk, or - for standard input (default: desk.key in DIR)")
	in.flags.StringVar(&o.File, "c", "",
		"configuration `FILE`, created if missing (default: refdesk.toml next to DIR if DIR is named data, otherwise inside DIR)")
	in.listFlag(&o.Set, "set", "override a key of the restored configuration, as `KEY=VALUE`; may be repeated")
	in.flags.BoolVar(&o.Trial, "trial", false,
		"restore for a test: turn off email, SMS, push notifications, alerts, webhooks, backups, ACME and the XMPP component")
	in.quietFlag()
	arguments := in.argumentsWithDir(2)

	return func(ctx context.Context) error {
		names, err := arguments()
		if err != nil {
			return err
		}
		if len(names) < 2 {
			return usagef("specify the backup and an empty directory to restore it into")
		}

		o.Backup = names[0]
		o.Dir = names[1]
		r, err := setup.Restore(ctx, o, in.progress.update)
		in.progress.end()
		if err != nil {
			return err
		}

		fmt.Fprintf(in.stdout, "Restored the desk to %s from the backup of %s, event %d.\n",
			o.Dir, r.Manifest.Made.Local().Format("2006-01-02 15:04:05"), r.Manifest.Seq)
		switch {
		case r.Written:
			fmt.Fprintf(in.stdout, "The configuration %s was restored from node %s. Review it, then start the desk with\n\n  %s\n",
				r.File, r.Manifest.Node, startCommand(r.File))
		case r.File != "":
			fmt.Fprintf(in.stdout, "%s already exists and was not changed; desk.dir must point to this directory. Start the desk with\n\n  %s\n",
				r.File, startCommand(r.File))
		default:
			fmt.Fprintf(in.stdout, "The backup contains no configuration. Create one with desk.dir set to this directory, then run refdesk serve.\n")
		}

		printRestoreWarnings(in, r)
		if o.Trial || r.Trial {
			fmt.Fprintln(in.stdout, "\nThis is a trial restore. Start it without the real desk's REFDESK_ variables.")
			if r.Written {
				fmt.Fprintf(in.stdout, "Its links and embed codes use %s and %s. If those lead to the real desk, change\n"+
					"http.public_url, http.staff_host and http.files_host.\n", r.URL, r.StaffURL)
			}
			return nil
		}

		if r.Address != "" {
			fmt.Fprintf(in.stdout, "\nNew nodes will look for this one at %s. If that is the old server, change cluster.address and cluster.listen.\n", r.Address)
		}

		fmt.Fprintln(in.stdout, "\nNever run the old desk at the same time. Once this one runs, follow \"After a restore\" in docs/operations/backup.md.")
		fmt.Fprintln(in.stdout, "This copy will use the real mailboxes. If you are only testing the backup, don't start it: restore again with --trial.")
		return nil
	}
}

// printRestoreWarnings says what a backup does not contain.
func printRestoreWarnings(in *invocation, r setup.Restored) {
	fmt.Fprintln(in.stdout, "\nAccess that you ended after the backup works again. Disable or unlink those staff again, and revoke those passwords and API keys.")

	if len(r.Missing) > 0 {
		fmt.Fprintln(in.stdout, "\nThese files are missing. Before you start the desk, copy them here or correct their paths:")
	}
	for _, f := range r.Missing {
		fmt.Fprintf(in.stdout, "  %s (%s)\n", f.Path, f.Key)
	}

	if r.SelfSigned {
		fmt.Fprintln(in.stdout, "\nThe desk has a new self-signed certificate. If the old desk had a trusted one, set tls.cert and tls.key,\n"+
			"because browsers that have visited it will refuse this one (HSTS).")
	}
}
