// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

func printErasedMailboxes(w io.Writer, mailboxes []adminapi.ErasedMailbox) {
	for _, m := range mailboxes {
		fmt.Fprintln(w, wording.ErasedMailbox(desk.ErasedMailbox(m)))
	}
}

// formatErasedMailboxes returns the MAILBOXES column of the list of erasures.
func formatErasedMailboxes(mailboxes []adminapi.ErasedMailbox) string {
	var unfinished []string
	for _, m := range mailboxes {
		if m.State != desk.SweepDone {
			unfinished = append(unfinished, m.Name+" "+string(m.State))
		}
	}

	switch {
	case len(mailboxes) == 0:
		return "none"
	case len(unfinished) == 0:
		return "done"
	}
	return strings.Join(unfinished, ", ")
}
