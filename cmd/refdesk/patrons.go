// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

func patronsImport() importCommand {
	return importCommand{
		kind: desk.ImportedPatrons, fileHint: "a spreadsheet (.csv, .xlsx) whose first row names its columns",
		afterNote: " Patrons who aren't in this file have been removed. To roll back, import the previous file again.",
		flags: func(in *invocation, a *adminapi.ImportArgs) func() error {
			in.flags.StringVar(&a.Library, "library", "",
				"`ID` of the patrons' library, if several share the desk")
			return func() error { return nil }
		},
	}
}

// formatPatron formats a directory entry on one line.
func formatPatron(p desk.Patron) string {
	out := p.FullName()
	for _, s := range []string{p.Group, p.Email, p.Phone, p.ID} {
		if s != "" {
			out += " – " + s
		}
	}
	return out
}

// patronsList describes the directory, and lists the people who match a name.
func patronsList(in *invocation) action {
	asJSON := in.jsonFlag()
	in.arguments(6, unexpectedArg)

	return func(ctx context.Context) error {
		var r adminapi.PatronsResult
		args := adminapi.PatronsArgs{Name: in.arg()}
		if err := in.call(ctx, "patrons list", args, &r); err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(patronsJSON(r))
		}

		switch {
		case r.Count == 0:
			fmt.Fprintln(in.stdout, "There is no patron directory; import one with refdesk patrons import FILE.csv.")
		case args.Name == "":
			fmt.Fprintf(in.stdout, "%s, %s, imported %s by %s\n",
				wording.CountPlain(int(r.Count), "person"), wording.Size(uint64(r.Size)),
				r.At.Std().Local().Format("2006-01-02 15:04"), r.By)
		case r.Total == 0:
			fmt.Fprintf(in.stdout, "no matches among %s\n", wording.CountPlain(int(r.Count), "person"))
		}

		for _, p := range r.Found {
			fmt.Fprintln(in.stdout, formatPatron(p))
		}

		if more := r.Total - len(r.Found); more > 0 {
			fmt.Fprintf(in.stdout, "… and %s more\n", wording.CountPlain(more, "person"))
		}
		return nil
	}
}

// patronsRemove removes a person until the next import.
func patronsRemove(in *invocation) action {
	in.arguments(6, unexpectedArg)

	return func(ctx context.Context) error {
		if len(in.args) == 0 {
			return usagef("specify the patron to remove by email address, library ID or full name")
		}

		removed, err := runJob[int](ctx, in, "patrons remove", adminapi.PatronsArgs{Name: in.arg()})
		if err != nil {
			return err
		}

		fmt.Fprintf(in.stdout, "Removed %s from the patron directory. They will be added again if they are in the next file you import.\n",
			wording.CountPlain(removed, "person"))
		return nil
	}
}

// patronsClear empties the directory.
func patronsClear(in *invocation) action {
	library := in.flags.String("library", "",
		"`ID` of the library whose directory to clear (default: all libraries)")

	return func(ctx context.Context) error {
		return in.do(ctx, "patrons clear", adminapi.PatronsArgs{Library: *library},
			"The patron directory is now empty on every running node. Earlier backups still contain it.")
	}
}
