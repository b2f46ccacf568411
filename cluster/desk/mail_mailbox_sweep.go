// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"crypto/sha256"
	"fmt"
)

// LastErasure returns the ID of the newest erasure whose records are gone, or 0. Erasures finish in the
// order of their IDs. Nodes only.
func (r Reader) LastErasure() uint64 {
	if !r.require(NodeOperations) {
		return 0
	}

	for e := range each[Erasure](r.src, Range{Desc: true}) {
		if e.Done != 0 {
			return e.ID
		}
	}
	return 0
}

// MailboxSweep is the result of a complete sweep of a mailbox.
type MailboxSweep struct {
	Erasure   uint64 // what LastErasure was when it began
	Unmatched int    // emails that match no record, and so stay
	Sent      bool   // it included the Sent folder, which no sweep below level 18 did
}

// mailboxSweepFormat is the stored form. Level 17 may have stored only the first field.
const mailboxSweepFormat = "%d %d %t"

// sweptSetting names the setting that holds LastSweep.
func sweptSetting(account string) string {
	sum := sha256.Sum256([]byte(account))
	return fmt.Sprintf("%sswept.%x", MailboxSetting, sum[:12])
}

// SaveSweep returns the command that stores LastSweep.
func SaveSweep(account string, s MailboxSweep) *SetSetting {
	value := fmt.Sprintf(mailboxSweepFormat, s.Erasure, s.Unmatched, s.Sent)
	return &SetSetting{Setting: Setting{Name: sweptSetting(account), Value: value}}
}

// LastSweep returns the last complete sweep of an account's mailbox, or the zero value.
func (r Reader) LastSweep(account string) (s MailboxSweep) {
	_, _ = fmt.Sscanf(r.Setting(sweptSetting(account)), mailboxSweepFormat, &s.Erasure, &s.Unmatched, &s.Sent)
	return s
}

// SweepState is whether an erasure's emails have been deleted from a mailbox.
type SweepState string

// The states. They appear in the CLI's JSON.
const (
	SweepDone     SweepState = "done"
	SweepPending  SweepState = "pending"
	SweepDisabled SweepState = "disabled" // the account is disabled or unconfirmed
)

// ErasedMailbox is a mailbox's progress with an erasure.
type ErasedMailbox struct {
	Name      string // the account's address, or else its login name
	State     SweepState
	Unmatched int // MailboxSweep.Unmatched, even if that sweep predates the erasure
}

// ErasedMailboxes returns the progress of those accounts that have a mailbox.
func (r Reader) ErasedMailboxes(e *Erasure, accounts []*MailAccount) (out []ErasedMailbox) {
	for _, a := range accounts {
		last := r.LastSweep(a.ID)
		state := SweepPending
		switch {
		case a.IMAP == "":
			continue
		case last.Erasure >= e.ID && last.Sent:
			state = SweepDone
		case a.Off || a.Unconfirmed():
			state = SweepDisabled
		}

		out = append(out, ErasedMailbox{
			Name:      cmp.Or(a.Address, a.MailboxUser(), a.ID),
			State:     state,
			Unmatched: last.Unmatched,
		})
	}
	return out
}
