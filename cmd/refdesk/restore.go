// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cmd/internal/setup"
)

// runRestore creates a new desk from a backup.
func runRestore(ctx context.Context, in *invocation) error {
	var o setup.RestoreOptions
	in.flags.StringVar(&o.Key, "key", "",
		"the key of the desk that was backed up, `FILE`, or - for the standard input (default: desk.key in DIR)")
	in.flags.StringVar(&o.File, "c", "",
		"the configuration, `FILE`; created if there is none (default: refdesk.toml beside DIR if that is called data, otherwise in DIR)")
	in.listFlag(&o.Set, "set", "`KEY=VALUE` changes a key of the restored configuration; may be repeated")
	in.quietFlag()
	names, err := in.arguments(2, unknownArg)
	if err != nil {
		return err
	}
	if len(names) < 2 {
		return usagef("name the backup, and the empty directory to restore it into")
	}

	o.Backup = names[0]
	o.Dir = names[1]
	r, err := setup.Restore(ctx, o, in.progress.update)
	in.progress.end()
	if err != nil {
		return err
	}

	fmt.Fprintf(in.stdout, "%s holds a new desk with the records of %s, event %d.\n",
		o.Dir, r.Manifest.Made.Local().Format("2006-01-02 15:04:05"), r.Manifest.Seq)
	switch {
	case r.Written:
		fmt.Fprintf(in.stdout, "%s is its configuration, as that of %s was; look through it, then start the desk with\n\n  %s\n",
			r.File, r.Manifest.Node, startCommand(r.File))
	case r.File != "":
		fmt.Fprintf(in.stdout, "%s was there already and stays as it is; desk.dir has to be this directory. Start the desk with\n\n  %s\n",
			r.File, startCommand(r.File))
	default:
		fmt.Fprintf(in.stdout, "The backup holds no configuration: write one whose desk.dir is this directory, and start it with refdesk serve.\n")
	}

	fmt.Fprintf(in.stdout, "\nNever let the old desk run beside it. Other nodes join it as they would any.\n")
	return nil
}
