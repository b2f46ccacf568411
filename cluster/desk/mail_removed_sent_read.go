// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"sync"
	"time"
)

// SentMail identifies a copy of one of the desk's emails, as found in a Sent folder.
type SentMail struct {
	Ticket    uint64 // from the verified Message-ID
	Entry     uint64
	MessageID string
	Date      Time // the Date header: when it was composed, truncated to a second
}

// MailFate is what the desk's records say about an email in a mailbox.
type MailFate string

// The fates. Only an email that is FateRemoved may be deleted.
const (
	FateKept    MailFate = "kept"
	FateRemoved MailFate = "removed" // erased or anonymised
	FateUnknown MailFate = "unknown" // it matches no record, as after a restore
)

// composeDelay is how long after the closing of its ticket the last reply may have been composed.
const composeDelay = time.Minute

// SentMailFates returns the fate of each email. Nodes only.
func (r Reader) SentMailFates(emails []SentMail) []MailFate {
	if !r.require(NodeOperations) {
		return nil
	}

	kept := sync.OnceValue(func() map[string]bool { return keptSentIDs(r.src) })
	fates := make([]MailFate, len(emails))
	for i, m := range emails {
		fates[i] = m.fate(r.src, kept)
	}
	return fates
}

// fate is SentMailFates for one email. kept returns keptSentIDs.
func (m SentMail) fate(src ReadTx, kept func() map[string]bool) MailFate {
	t := load[Ticket](src, ticketKey(m.Ticket))
	if t == nil || m.predates(t.Opened) {
		return FateUnknown
	}

	// Entry numbers are reused after a restore, and after a ticket's text was deleted.
	e := load[TicketEntry](src, entryKey(m.Ticket, m.Entry))
	hasEntry := e != nil && e.Purpose != "" && !m.predates(e.At)

	switch {
	case !hasEntry && !t.textDeletedAfter(src, m.Date):
		return FateUnknown
	case hasEntry && e.isAckWithoutRecipient():
		return FateRemoved
	case hasEntry && t.keepsMessage(src, e):
		return FateKept
	case len(t.Links) > 0 && kept()[m.MessageID]:
		return FateKept
	}
	return FateRemoved
}

// isAckWithoutRecipient reports whether e is an acknowledgement whose recipient was erased or anonymised.
// The entry outlives an erasure if the ticket has become another patron's.
func (e *TicketEntry) isAckWithoutRecipient() bool {
	return e.Purpose == MailAck && len(e.Recipients) == 0
}

// predates reports whether the email was composed before at.
func (m SentMail) predates(at Time) bool { return m.Date.Add(time.Second) < at }

// textDeletedAfter reports whether retention has deleted the entries that t had at a time.
func (t *Ticket) textDeletedAfter(src ReadTx, at Time) bool {
	if t.Entries > 0 && t.Subject != expiredSubject {
		return false
	}

	end := t.WasClosedAt // a forward has none
	if t.whollyMasked(src) {
		end = max(end, t.Updated)
	}
	return at <= end.Add(composeDelay)
}

// keptSentIDs returns the Message-IDs of the kept outgoing emails in all linked tickets. An erasure copies
// a reply to the ticket of another patron who received it, and the copy keeps its Message-ID.
func keptSentIDs(src ReadTx) map[string]bool {
	ids := map[string]bool{}
	for e := range keptLinkedEntries(src) {
		if e.Purpose != "" && e.MessageID != "" {
			ids[e.MessageID] = true
		}
	}
	return ids
}
