// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strconv"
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

// sweptSetting names the setting that holds SweptErasure.
func sweptSetting(account string) string {
	sum := sha256.Sum256([]byte(account))
	return fmt.Sprintf("%sswept.%x", MailboxSetting, sum[:12])
}

// SaveSweptErasure returns the command that stores SweptErasure.
func SaveSweptErasure(account string, erasure uint64) *SetSetting {
	return &SetSetting{Setting: Setting{Name: sweptSetting(account), Value: strconv.FormatUint(erasure, 10)}}
}

// SweptErasure returns what LastErasure was when the last complete sweep of an account's mailbox began.
func (r Reader) SweptErasure(account string) uint64 {
	id, _ := strconv.ParseUint(r.Setting(sweptSetting(account)), 10, 64) // 0 if it is not set
	return id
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
	Name  string // the account's address, or else its login name
	State SweepState
}

// ErasedMailboxes returns the progress of those accounts that have a mailbox.
func (r Reader) ErasedMailboxes(e *Erasure, accounts []*MailAccount) (out []ErasedMailbox) {
	for _, a := range accounts {
		state := SweepPending
		switch {
		case a.IMAP == "":
			continue
		case r.SweptErasure(a.ID) >= e.ID:
			state = SweepDone
		case a.Off || a.Unconfirmed():
			state = SweepDisabled
		}

		out = append(out, ErasedMailbox{Name: cmp.Or(a.Address, a.MailboxUser(), a.ID), State: state})
	}
	return out
}
