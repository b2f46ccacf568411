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
		var exceptions []string
		if m.ExcludesSent {
			exceptions = append(exceptions, "except Sent")
		}
		if m.Unmatched > 0 {
			exceptions = append(exceptions, wording.UnmatchedEmails(m.Unmatched))
		}

		switch {
		case m.State != desk.SweepDone:
			remarks = append(remarks, m.Name+" "+string(m.State))
		case len(exceptions) > 0:
			remarks = append(remarks, fmt.Sprintf("%s done (%s)", m.Name, strings.Join(exceptions, "; ")))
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
