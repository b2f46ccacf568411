// SPDX-License-Identifier: Apache-2.0

package adminapi

import "refdesk/cluster/desk"

// ErasedMailbox is a mailbox's progress with an erasure.
type ErasedMailbox struct {
	Name      string          `json:"name"`
	State     desk.SweepState `json:"state"`
	Unmatched int             `json:"unmatched"`
}

func (s *Server) erasedMailboxes(r desk.Reader, e *desk.Erasure) (out []ErasedMailbox) {
	for _, m := range r.ErasedMailboxes(e, s.Mail.Accounts(r)) {
		out = append(out, ErasedMailbox(m))
	}
	return out
}
