// SPDX-License-Identifier: Apache-2.0

package privacy

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// mailboxProgress is one mailbox's progress in an erasure.
type mailboxProgress struct {
	Text string
	Done bool
}

func (p *Pages) erasedMailboxes(rd desk.Reader, e *desk.Erasure) (out []mailboxProgress) {
	for _, m := range rd.ErasedMailboxes(e, p.deps.Accounts.Accounts(rd)) {
		out = append(out, mailboxProgress{Text: wording.ErasedMailbox(m), Done: m.State == desk.SweepDone})
	}
	return out
}
