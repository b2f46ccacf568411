// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strconv"

	"refdesk/cluster/desk"
)

// Records looks up the times to which tokens are bound. Each method returns 0 if there is no such
// record. After a failed lookup, the caller must discard whatever the Keyring has returned.
type Records interface {
	TicketOpened(number uint64) desk.Time // does not follow merges
	MailQueued(id uint64) desk.Time
}

// BoundTo returns a copy of r that signs for the ticket that was opened at the given time or, in
// BounceAddress, for the email that was queued then. A clone or a reverted snapshot reuses numbers
// without recording a fork, and only the time tells their records apart.
//
// With 0 it signs unbound tokens, which every Keyring with the key accepts.
func (r Keyring) BoundTo(created desk.Time) Keyring {
	r.created = created
	return r
}

// WithRecords returns a copy of r that also accepts bound tokens, if their time matches the record.
func (r Keyring) WithRecords(records Records) Keyring {
	r.records = records
	return r
}

// createdAt returns the time to which the tokens of a ticket or, with forBounce, an email are bound.
func (r Keyring) createdAt(p purpose, number uint64) desk.Time {
	switch {
	case r.records == nil:
		return r.created
	case p == forBounce:
		return r.records.MailQueued(number)
	}
	return r.records.TicketOpened(number)
}

func (p purpose) boundTo(created desk.Time) purpose {
	if created == 0 {
		return p
	}
	return p + purpose("@"+strconv.FormatInt(int64(created), 10))
}
