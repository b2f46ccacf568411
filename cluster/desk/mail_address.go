// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"regexp"
	"slices"
)

// OtherAddress is an address that a mail names besides that of its writer, or what is special about that one. The desk sends nothing there
// unless staff tick it.
type OtherAddress struct {
	Kind  AddressKind
	Email string `text:"name"`
	Name  string `text:"name"`
}

// AddressKind says what an OtherAddress has to do with its mail.
type AddressKind string

// The kinds. The first three may be the patron's own; the last two are shared by all who write through them.
const (
	AddressReplyTo   AddressKind = "reply-to"  // the mail asks for answers there
	AddressInText    AddressKind = "in-text"   // its text has it in a field, as a form's would
	AddressForwarded AddressKind = "forwarded" // it wrote the mail that this one forwards
	AddressForm      AddressKind = "form"      // a form has sent the mail
	AddressGroup     AddressKind = "group"     // a mailing list has
)

// Shared reports whether many people write from an address of the kind.
func (k AddressKind) Shared() bool { return k == AddressForm || k == AddressGroup }

// maxOthers is how many other addresses a mail or a ticket has at most.
const maxOthers = 4

// tidyOthers drops the other addresses that are malformed or too many, and cleans the rest.
func tidyOthers(all []OtherAddress) (out []OtherAddress) {
	for _, o := range all {
		if o.Name = CutBytes(cleanLine(o.Name), 200); address(o.Email) != "" && plain(string(o.Kind), 16) {
			out = append(out, o)
		}
	}
	return firstN(out, maxOthers)
}

// isGroup reports whether an address is that of a mailing list, by what a mail says.
func isGroup(addr string, others []OtherAddress) bool {
	return slices.ContainsFunc(others, func(o OtherAddress) bool { return o.Kind == AddressGroup && sameAddress(o.Email, addr) })
}

// identity returns the address that tells the writer of a mail from other people; "" if there is none. A form's or a group's is nobody's.
func identity(from string, others []OtherAddress) string {
	if i := slices.IndexFunc(others, func(o OtherAddress) bool { return !o.Kind.Shared() }); i >= 0 {
		return lower(others[i].Email)
	}
	if slices.ContainsFunc(others, func(o OtherAddress) bool { return sameAddress(o.Email, from) }) {
		return ""
	}
	return lower(from)
}

// Identity returns the address that tells a ticket's patron from other people; "" if there is none.
func (t *Ticket) Identity() string {
	if id := identity(t.Email, t.Others); !NobodyReads(id) {
		return id
	}
	return ""
}

var unreadAddress = regexp.MustCompile(`(?i)^(([^@]*[-+_.])?(no[-_.]?reply|do[-_.]?not[-_.]?reply|ne[-_.]?pas[-_.]?repondre|no[-_.]?responder)|` +
	`mailer-daemon|postmaster|bounces?)([-+_.].*|\d*)@`)

// NobodyReads reports whether an address says that mail to it isn't read, such as noreply@. It is for front ends: Apply mustn't depend on a
// list that can grow.
func NobodyReads(addr string) bool { return unreadAddress.MatchString(addr) }

// noteReplyTo offers the address at which a later mail of the requester asks for answers.
func (t *Ticket) noteReplyTo(x *IngestMail) {
	for _, o := range x.Others {
		if o.Kind == AddressReplyTo && sameAddress(t.Email, x.From) {
			t.Others = append(slices.DeleteFunc(slices.Clone(t.Others), func(was OtherAddress) bool { return was.Kind == o.Kind }), o)
		}
	}
}

// takeOffered adds the other addresses of a ticket that the writer of an answer has ticked. One that may be the patron's own takes the
// requester's place, and with it their wait: the office that forwarded a question is in copy then, and the answer counts for both.
func (t *Ticket) takeOffered(ticks []string) (changed bool) {
	for _, o := range t.Others {
		switch {
		case !contains(ticks, o.Email) || sameAddress(t.Email, o.Email):
		case o.Kind.Shared() || changed:
			t.list([]string{o.Email})
		case !contains(t.Recipients(), o.Email) || !contains(ticks, t.Email):
			was := t.Email
			if o.Kind != AddressReplyTo {
				t.Name = ""
			}
			t.Email, t.Name, t.Verified, changed = o.Email, cmp.Or(o.Name, t.Name), false, true
			t.Cc, t.Listed = withoutAddress(t.Cc, o.Email), withoutAddress(t.Listed, o.Email)
			t.list([]string{was})
			t.Others = slices.DeleteFunc(slices.Clone(t.Others), func(k OtherAddress) bool { return k == o })
		}
	}
	return changed
}
