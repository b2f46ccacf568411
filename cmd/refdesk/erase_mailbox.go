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
	var remarks []string
	for _, m := range mailboxes {
		switch {
		case m.State != desk.SweepDone:
			remarks = append(remarks, m.Name+" "+string(m.State))
		case m.Unmatched > 0:
			remarks = append(remarks, fmt.Sprintf("%s done (%s)", m.Name, wording.UnmatchedEmails(m.Unmatched)))
		}
	}

	switch {
	case len(mailboxes) == 0:
		return "none"
	case len(remarks) == 0:
		return "done"
	}
	return strings.Join(remarks, ", ")
}
