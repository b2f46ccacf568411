// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// carryValues copies the tags and fields of t to its merge target, as far as the target's department
// has them. The target's own values win. Free text is copied only between tickets of one patron,
// because exports and erasure treat a ticket's fields as its requester's. The caller stores both.
func (s *state) carryValues(t, into *Ticket) {
	d := loadOr(s.tx, &Department{ID: into.Department})
	tags := t.Tags
	if t.Department != into.Department { // d does not know the other department's earlier names
		tags = get[Department](s, departmentKey(t.Department)).CurrentTags(tags)
	}

	for _, tag := range tags {
		allowed := len(d.Tags) == 0 || slices.Contains(d.Tags, d.CurrentTag(tag))
		if allowed && !d.repeatsTag(into.Tags, tag) && len(into.Tags) < MaxTags {
			into.Tags = append(slices.Clone(into.Tags), tag)
			t.CarriedTags = append(t.CarriedTags, tag)
		}
	}

	takesText := SamePatron(t, into) && !into.Masked()
	for _, v := range t.Fields {
		_, isChoice := d.Choice(v)
		field := d.CustomField(v.Name)
		isText := field != nil && len(field.Choices) == 0
		if (isChoice || (isText && takesText)) && d.FieldValue(into.Fields, v.Name) == "" {
			into.Fields = append(slices.Clone(into.Fields), v)
			t.CarriedFields = append(t.CarriedFields, v.Name)
		}
	}
}

// SamePatron reports whether two tickets are certainly from one person. An equal email address is not
// enough: addresses can be shared, and those typed in a chat may be unverified.
func SamePatron(a, b *Ticket) bool {
	unverified := func(t *Ticket) bool { return t.Chat != 0 && !t.Verified }
	namesMatch := a.Name == "" || b.Name == "" || strings.EqualFold(a.Name, b.Name)
	return sameAddress(a.Identity(), b.Identity()) && !unverified(a) && !unverified(b) && namesMatch
}

// withdrawValues reverses carryValues along t's chain of merges. Fields that staff have edited since
// are kept. The caller stores t.
func (s *state) withdrawValues(t *Ticket) {
	tags := t.CarriedTags
	names := t.CarriedFields
	t.CarriedTags = nil
	t.CarriedFields = nil

	for next := t.Merged; len(tags)+len(names) > 0; {
		into := s.loadTicket(next)
		if into == nil {
			return
		}

		into.Tags, _ = partitionStrings(into.Tags, tags)
		into.Fields = slices.DeleteFunc(slices.Clone(into.Fields), func(v FieldValue) bool {
			return slices.Contains(names, v.Name) && slices.Contains(t.Fields, v)
		})

		// Continue with what the target has passed on in turn.
		into.CarriedTags, tags = partitionStrings(into.CarriedTags, tags)
		into.CarriedFields, names = partitionStrings(into.CarriedFields, names)
		put(s, into)
		next = into.Merged
	}
}

// redactCarriedFields redacts a word in the tickets to which t's fields were copied.
func (s *state) redactCarriedFields(t *Ticket, word mask.Phrase) {
	for depth := 0; depth < maxParts && len(t.CarriedFields) > 0; depth++ {
		t = s.loadTicket(t.Merged)
		if t == nil {
			return
		}
		if s.redactFields(t, t.Department, t.Fields, word) {
			put(s, t)
		}
	}
}

// partitionStrings splits list into the items that are not in set, and those that are.
func partitionStrings(list, set []string) (outside, inside []string) {
	for _, item := range list {
		if slices.Contains(set, item) {
			inside = append(inside, item)
		} else {
			outside = append(outside, item)
		}
	}
	return outside, inside
}

// MergeCandidates lists the other tickets of t's patron that t can be merged into, newest first.
// Closed ones are part of the patron's history, and are listed only for a verified address.
func (r Reader) MergeCandidates(t *Ticket) []*Ticket {
	if t.Identity() == "" {
		return nil
	}

	library := r.LibraryOf(t.Department)
	found := r.Tickets(TicketFilter{Email: t.Address(), Limit: patronTicketScanLimit})
	return slices.DeleteFunc(found, func(o *Ticket) bool {
		unusable := o.Number == t.Number || o.Merged != 0 || o.Spam || !o.sameChannel(t)
		elsewhere := library != nil && !slices.Contains(library.Departments, o.Department)
		private := o.State == TicketClosed && !t.Verified
		return unusable || elsewhere || private || !sameAddress(o.Identity(), t.Identity())
	})
}
