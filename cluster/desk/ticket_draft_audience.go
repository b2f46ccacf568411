// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"fmt"
	"slices"
)

// A draft reply keeps the recipients for whom it was written, whatever happens to its ticket. If that is
// impossible, they move from Draft.To to Draft.WrittenFor, and the owner has to choose again.

// withAudience returns a stored draft of t as it applies now, without changing the record. Checking on
// every use covers all the ways in which a ticket's patrons or default recipients can change.
func withAudience(src ReadTx, t *Ticket, stored *Draft) *Draft {
	if !stored.HasReply() || t.BySMS() {
		return stored
	}

	d := *stored
	parts := withMerged(src, t)
	added := slices.DeleteFunc(d.recipients(parts), func(a string) bool { return containsAddress(d.To, a) })
	hasLeft := func(a string) bool { return !isSelectable(parts, a) && !containsAddress(d.Options.Cc, a) }
	isLeftOut := func(part *Ticket) bool { return part.Address() != "" && !containsAddress(d.To, part.Address()) }
	switch {
	case len(d.WrittenFor) > 0:
		d.Options.Chosen = true
	case slices.ContainsFunc(d.To, hasLeft) && slices.ContainsFunc(parts, isLeftOut):
		d.unaddress(d.To)
	case len(d.To) == 0 || !includesRequester(added, parts):
		return stored
	default:
		// Pinning the former defaults must not select a Cc who has been omitted since.
		if !d.Options.Chosen && includesRequester(d.To, parts) {
			d.To = slices.DeleteFunc(slices.Clone(d.To), func(a string) bool { return isUnticked(parts, a) })
		}
		d.Options.Chosen = true
	}
	return &d
}

func includesRequester(addresses []string, parts []*Ticket) bool {
	return slices.ContainsFunc(parts, func(t *Ticket) bool { return containsAddress(addresses, t.Address()) })
}

// NeedsRecipients reports whether SendDraft requires To for a draft in t.
func (r Reader) NeedsRecipients(t *Ticket, d *Draft) bool { return needsRecipients(t, d) }

func needsRecipients(t *Ticket, d *Draft) bool {
	noneTicked := d.Options.Chosen && len(d.To)+len(d.Options.Cc) == 0
	return (len(d.WrittenFor) > 0 || noneTicked) && d.HasReply() && !t.BySMS()
}

// unaddress clears the recipients, and records for whom the reply was written. It does nothing if
// writtenFor is empty.
func (d *Draft) unaddress(writtenFor []string) {
	if len(writtenFor) == 0 {
		return
	}

	d.WrittenFor = firstN(slices.Compact(slices.Sorted(slices.Values(writtenFor))), maxDraftRecipients)
	d.To = nil
	d.Also = ""
	d.Options.Cc = nil
	d.Options.Chosen = true
	d.ShownIn = nil
}

// mixedAudience returns the argument for unaddress after other is added to d in t. It is empty if the
// result can keep its recipients.
func mixedAudience(t *Ticket, d, other *Draft) []string {
	switch {
	case t.BySMS() || !other.HasReply():
		return nil
	case !d.HasReply():
		return other.WrittenFor
	case SameAddresses(d.To, other.To) && len(d.WrittenFor)+len(other.WrittenFor) == 0:
		return nil
	}
	return slices.Concat(d.WrittenFor, d.To, other.WrittenFor, other.To)
}

// joinReplies appends other's reply to d, which is a draft in t.
func joinReplies(t *Ticket, d, other *Draft) {
	mixed := mixedAudience(t, d, other)
	d.joinReply(other)
	d.unaddress(mixed)
}

// recordAudience ties the replies that have no recipients to t's patrons, before those change.
func (s *state) recordAudience(t *Ticket) {
	if t.BySMS() {
		return
	}

	var patrons []string
	for _, part := range s.withMerged(t) {
		patrons = append(patrons, cmp.Or(part.Email, fmt.Sprintf("the patron of ticket %d", part.Number)))
	}
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(t.key())}) {
		if d.HasReply() && len(d.To)+len(d.WrittenFor) == 0 {
			d.unaddress(patrons)
			s.storeDraft(t, d)
		}
	}
}

// returnDrafts moves the replies that are only for t's patrons out of root, from which t was unmerged.
func (s *state) returnDrafts(t, root *Ticket) {
	if t.Masked() {
		return
	}

	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(root.key())}) {
		audience := slices.Concat(d.WrittenFor, d.To)
		if !d.HasReply() || !includesRequester(audience, s.withMerged(t)) || includesRequester(audience, s.withMerged(root)) {
			continue
		}

		to := s.draft(t, d.Account)
		joinReplies(t, to, d)
		to.Seen = min(to.Seen, d.Seen)
		s.storeDraft(t, to)

		d.clearReply()
		s.storeDraft(root, d)
	}
}
