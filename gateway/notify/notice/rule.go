// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// IsKeptWhileAway reports whether an event is a notification that waits for the account me while they are
// away. It does not read the store.
func IsKeptWhileAway(me string, e desk.Event) bool { return stafftext.DeliveryOf(me, e).Waits }

// IsRelevant reports whether a notification that has waited is still true at now, and the account may
// still read it.
func (in *Inbox) IsRelevant(e desk.Event, now desk.Time) bool {
	return stafftext.IsStillTrue(in.r, in.me, e, now)
}

// subject identifies the notifications that supersede each other.
type subject struct {
	kind                     desk.EventKind
	chat, ticket, entry, ref uint64
	department, value        string
	staff, to                string
}

// subjectOf returns a notification's subject, and how many of the newest ones with that subject matter.
func (in *Inbox) subjectOf(e desk.Event) (s subject, limit uint64) {
	s = subject{kind: e.Kind, chat: e.Chat, ticket: e.Ticket, department: e.Department, value: e.Value}
	switch e.Kind {
	case desk.TicketAssigned:
		s = subject{kind: e.Kind, ticket: in.rootOf(e.Ticket)}
	case desk.TicketChanged:
		if e.Value == stafftext.ValueSplit { // each names another ticket
			s.ref = e.Seq
		}
		if e.Value == desk.ValueTeamSilent {
			s.ref = e.Ref
		}
	case desk.TransferDeclined, desk.TransferLapsed:
		if e.IsFailedTransfer() {
			s = subject{kind: desk.TransferDeclined, chat: e.Chat}
		}
	case desk.ShiftOffered, desk.ShiftAnswered:
		s.ref = e.Ref
		s.staff = e.Staff
		s.to = e.To
	case desk.MailStateChanged:
		s.entry = e.Entry
	case desk.EntryAdded:
		if isColleagueReply(e) {
			return subject{kind: e.Kind, ticket: in.rootOf(e.Ticket), value: e.Value}, 1
		}
		if isColleagueEntry(e) {
			return subject{kind: e.Kind, ticket: in.pageOf(e.Ticket), value: e.Value}, 1
		}
		if isSystemEntry(e) {
			if entry, err := in.r.Entry(e.Ticket, e.Entry); err == nil {
				s.ref = entry.Ref
			}
			return s, 1
		}
		if ticket, err := in.r.Ticket(e.Ticket); err == nil && e.To == "" {
			return s, ticket.UnreadFor(in.me)
		}
		s.entry = e.Entry // on hold
	}
	return s, 1
}
