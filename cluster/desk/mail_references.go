// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// maxReferring limits the entries scanned per referenced Message-ID, since a newsletter may get
// thousands of replies.
const maxReferring = 50

// references returns the referenced Message-IDs that the desk did not generate.
func (x *IngestMail) references() []string {
	var ids []string
	for _, c := range x.Candidates {
		if c.Kind == ByForeignID && c.MessageID != "" && !slices.Contains(ids, c.MessageID) {
			ids = append(ids, c.MessageID)
		}
	}
	return ids
}

// sharedThread finds a ticket in the same thread when x does not reply to any stored email: both
// reference an email that the desk never received, or x is the parent and arrived late. To keep
// replies to a newsletter apart, both emails must have the same sender, or one must be addressed to
// the other's sender.
//
// trusted reports whether x may count as that sender's without authentication. Many people may know
// the Message-ID, so this holds only if the ticket's address is unverified too.
func sharedThread(src ReadTx, x *IngestMail) (t *Ticket, trusted bool) {
	if x.From == "" || (x.Auth != AuthPass && x.Auth != AuthUnknown) {
		return nil, false
	}

	ids := x.references()
	if x.MessageID != "" {
		ids = append(ids, x.MessageID)
	}

	for _, id := range ids {
		found := scan[TicketEntry](src, Range{
			Index:  byReference,
			Prefix: string(key("").word(id)),
			Desc:   true,
			Limit:  maxReferring,
		})
		for _, e := range found {
			samePerson := sameAddress(e.Email, x.From)
			if e.Held != NotHeld || (!samePerson && !containsAddress(e.Cc, x.From) && !containsAddress(x.Cc, e.Email)) {
				continue
			}

			known := load[mailID](src, mailIDKey(e.MessageID, x.Group))
			if known == nil || known.Ticket != e.Ticket {
				continue // it arrived in another mailbox group
			}
			if t := mergeRoot(src, e.Ticket); t != nil {
				return t, samePerson && !t.Verified
			}
		}
	}

	return nil, false
}

// joinsThread reports whether a non-participant's email belongs to the matched ticket's thread.
// Such an email is held, and its sender receives nothing until staff admit it.
func joinsThread(x *IngestMail, m ticketMatch) bool {
	return m.kind == ByForeignID && m.ticket.State != TicketClosed &&
		x.Kind == MailHuman && x.From != "" && !x.Auth.suspect()
}

// TicketOfThread returns the ticket with other emails of the same thread, or 0. Nodes only.
func (r Reader) TicketOfThread(x *IngestMail) uint64 {
	if r.authorize(NodeOperations, AccessObject{}) != nil {
		return 0
	}
	t, _ := sharedThread(r.src, x)
	return t.number()
}
