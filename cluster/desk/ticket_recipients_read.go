// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// ReplyRecipients says who gets a reply, who is left out, and why. The ticket page, the bot and the
// notification emails only display it.
type ReplyRecipients struct {
	To                []string
	People            []ReplyPerson
	ThirdPartyMessage *TicketEntry // see Reader.ThirdPartyMessage
}

// ReplyPerson is a possible recipient of one reply.
type ReplyPerson struct {
	Correspondent
	Gets         bool   // they are in To
	Added        bool   // they have become a recipient since the draft's author last saw the recipients
	MissedLatest bool   // they get the reply, but were not on the email that it follows
	Unticked     bool   // a participant who gets replies only if staff select them
	Reason       string // why they are Unticked, if the entries show it

	// Overlooked means that they do not get this reply, although it may be meant for them, so front ends ask
	// or warn. They are not a requester, and either have written since the last reply and are waiting, or
	// wrote the question that ForwardedBy passed on.
	Overlooked  bool
	Private     bool   // they are Overlooked, and the requester was not on their email
	ForwardedBy string // the requester, if that is a staff member who forwarded their email and has no reply yet
}

// ReplyRecipients describes a draft reply in t or, if d is nil, a new one.
func (r Reader) ReplyRecipients(t *Ticket, d *Draft) ReplyRecipients {
	d = cmp.Or(d, &Draft{})
	x := r.describeRecipients(withMerged(r.src, t), r.DraftRecipients(t, d))
	for i, p := range x.People {
		x.People[i].Added = p.Gets && d.HasReply() && len(d.To) > 0 && !containsAddress(d.To, p.Email)
	}
	return x
}

// EmailedReplyRecipients describes a reply to a notification about t. It excludes the patrons of the
// tickets with which t is merged.
func (r Reader) EmailedReplyRecipients(t *Ticket) ReplyRecipients {
	return r.describeRecipients([]*Ticket{t}, t.Ticked())
}

func (r Reader) describeRecipients(parts []*Ticket, to []string) ReplyRecipients {
	x := ReplyRecipients{To: to, ThirdPartyMessage: r.ThirdPartyMessage(parts[0])}
	for _, c := range correspondents(parts) {
		x.People = append(x.People, ReplyPerson{Correspondent: c, Gets: containsAddress(to, c.Email), Unticked: isUnticked(parts, c.Email)})
	}

	for _, part := range parts {
		r.markForwardedAuthor(&x, part)
		if len(part.participants()) < 2 || part.BySMS() {
			continue
		}

		entries := newestEntries(r.src, part)
		emails := emailsSinceReply(entries)
		for i := range x.People {
			p := &x.People[i]
			if !part.HasParticipant(p.Email) {
				continue
			}

			if p.Unticked {
				p.Reason = cmp.Or(p.Reason, whyUnticked(part, entries, p.Email))
			}
			if p.Gets && len(emails) > 0 && !emails[0].HasSenderOrRecipient(p.Email) {
				p.MissedLatest = true
			}

			waitsInVain := p.Since != 0 && !p.Gets && len(to) > 0 && !includesRequester([]string{p.Email}, parts)
			if own := slices.IndexFunc(emails, isEmailFrom(p.Email)); own >= 0 && waitsInVain {
				p.Overlooked = true
				p.Private = !emails[own].HasSenderOrRecipient(part.Email)
			}
		}
	}
	return x
}

// markForwardedAuthor marks the author of a question that a staff member forwarded as Overlooked, if t's
// first reply would go to that staff member without them.
func (r Reader) markForwardedAuthor(x *ReplyRecipients, t *Ticket) {
	i := slices.IndexFunc(x.People, func(p ReplyPerson) bool {
		return p.Ticket == t.Number && p.Kind == AddressForwarded && !p.Gets
	})
	if i < 0 || !containsAddress(x.To, t.Email) || staffWithAddress(r.src, t.Email) == "" {
		return
	}

	if !slices.ContainsFunc(newestEntries(r.src, t), (*TicketEntry).isReply) {
		x.People[i].Overlooked = true
		x.People[i].ForwardedBy = t.Email
	}
}

// emailsSinceReply returns the participants' emails after the last reply. Both lists are newest first.
func emailsSinceReply(entries []*TicketEntry) (emails []*TicketEntry) {
	for _, e := range entries {
		if e.isReply() {
			break
		}
		if e.needsAnswer() && e.Kind == EntryMailIn {
			emails = append(emails, e)
		}
	}
	return emails
}

func isEmailFrom(address string) func(*TicketEntry) bool {
	return func(e *TicketEntry) bool {
		return e.needsAnswer() && e.Kind == EntryMailIn && sameAddress(address, e.Email)
	}
}

// whyUnticked returns ReplyPerson.Reason, given t's entries, newest first.
func whyUnticked(t *Ticket, entries []*TicketEntry, address string) string {
	last := slices.IndexFunc(entries, func(e *TicketEntry) bool {
		return isEmailFrom(t.Email)(e) || (e.NewSender && !e.HasSenderOrRecipient(address))
	})
	if last < 0 || t.Parent != 0 {
		return ""
	}

	email := cmp.Or(t.Name, "the patron") + "’s last email"
	if entries[last].NewSender {
		email = "the email from " + entries[last].Email
	}

	shared := func(e *TicketEntry) bool { return e.HasSenderOrRecipient(address) && e.HasSenderOrRecipient(t.Email) }
	switch named := shared(entries[last]); {
	case named && entries[last].Auth != AuthPass:
		return "copied on an unverified email"
	case !named && slices.ContainsFunc(entries[last:], shared):
		return "not on " + email
	}
	return ""
}

// Overlooked returns the addresses of the people who are ReplyPerson.Overlooked.
func (x ReplyRecipients) Overlooked() (addresses []string) {
	for _, p := range x.People {
		if p.Overlooked {
			addresses = append(addresses, p.Email)
		}
	}
	return addresses
}

// IsAmbiguous reports whether the reply could be meant for someone other than its recipients.
func (x ReplyRecipients) IsAmbiguous() bool {
	return x.ThirdPartyMessage != nil || len(x.Overlooked()) > 0
}

// LeftOut returns the unticked participants who do not get the reply, each with the reason, if any.
func (x ReplyRecipients) LeftOut() (labels []string) {
	for _, p := range x.People {
		switch {
		case !p.Unticked || p.Gets:
		case p.Reason == "":
			labels = append(labels, p.Email)
		default:
			labels = append(labels, p.Email+" ("+p.Reason+")")
		}
	}
	return labels
}

// Warning returns what the reply's author should know about p before sending, or "".
func (p ReplyPerson) Warning() string {
	switch {
	case p.ForwardedBy != "":
		return p.ForwardedBy + " is a staff member, and forwarded an email from " + p.Email + "."
	case p.Private:
		return p.Email + " has written without the patron, and is waiting for a reply."
	case p.Overlooked:
		return p.Email + " has written, and is waiting for a reply."
	case p.MissedLatest:
		return p.Email + " was not on the latest email."
	}
	return ""
}

// WouldJoinAsOptionalRecipient reports whether the sender of a held email will get replies only if staff
// select them.
func (r Reader) WouldJoinAsOptionalRecipient(e *TicketEntry) bool {
	t := loadOr(r.src, &Ticket{Number: e.Ticket})
	staysUnticked := t.Parent == 0 && isUnticked([]*Ticket{t}, e.Email)
	return staysUnticked || e.JoinsAsOptionalRecipient()
}
