// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"

	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

// runExport exports what the desk on this machine has about a person.
func runExport(ctx context.Context, in *invocation) error {
	person := in.flags.String("person", "", "the person's e-mail `ADDRESS`")
	in.quietFlag()
	names, err := in.arguments(1, whatIs)
	if err != nil {
		return err
	}
	if *person == "" || len(names) == 0 {
		return usagef("name the person, and the file to write: refdesk export --person ada@library.example ada.zip")
	}
	r, err := adminapi.ExportPerson(ctx, in.dir, *person, names[0], in.progress.tell)
	in.progress.end()
	if err != nil {
		return err
	}
	if r.Chats+r.Tickets+r.Directory == 0 {
		return errors.New("the desk has no chat and no ticket with that address, and the patron directory doesn't know it")
	}
	fmt.Fprintf(in.stdout, "%s, and %s of the patron directory. Others may be named in them: look through it first.\n", archived(in, names[0], r), wording.CountPlain(r.Directory, "row"))
	return nil
}

// archived warns of the files that an archive lacks, and returns what it has.
func archived(in *invocation, archive string, r adminapi.ExportResult) string {
	for _, name := range r.Missing {
		fmt.Fprintf(in.stderr, "no node has %s; it is not in the archive\n", name)
	}
	return fmt.Sprintf("%s has %s, %s and %s", archive, wording.CountPlain(r.Chats, "chat"), wording.CountPlain(r.Tickets, "ticket"), wording.CountPlain(r.Files, "file"))
}
