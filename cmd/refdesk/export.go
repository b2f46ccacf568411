// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

// runExport exports a person's data from the local node.
func runExport(in *invocation) action {
	person := in.flags.String("person", "", "the person's email `ADDRESS` or phone number")
	in.quietFlag()
	in.arguments(1, unexpectedArg)

	return func(ctx context.Context) error {
		if *person == "" || len(in.args) == 0 {
			return usagef("specify the person and the output file: refdesk export --person ada@library.example ada.zip")
		}

		r, err := adminapi.ExportPerson(ctx, in.dir, *person, in.args[0], in.progress.update)
		in.progress.end()
		if err != nil {
			return err
		}
		if r.Chats+r.Tickets+r.Directory == 0 {
			return errors.New("no chat, ticket or patron directory entry has that email address or international phone number")
		}

		fmt.Fprintf(in.stdout, "%s, and %s of the patron directory. Review the archive before sharing it: it may name other people.\n",
			summarizeArchive(in, in.args[0], r), wording.CountPlain(r.Directory, "row"))
		if len(r.Review) > 0 {
			fmt.Fprintf(in.stderr, "The following may be about another patron. "+
				"Review them, and release only what concerns this person:\n- %s\n", strings.Join(r.Review, "\n- "))
		}
		return nil
	}
}

// summarizeArchive warns about missing files and returns a summary of the archive's contents.
func summarizeArchive(in *invocation, archive string, r adminapi.ExportResult) string {
	for _, name := range r.Missing {
		fmt.Fprintf(in.stderr, "no node has %s; it is not in the archive\n", name)
	}
	return fmt.Sprintf("%s has %s, %s and %s", archive,
		wording.CountPlain(r.Chats, "chat"), wording.CountPlain(r.Tickets, "ticket"), wording.CountPlain(r.Files, "file"))
}
