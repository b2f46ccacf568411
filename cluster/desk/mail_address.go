// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk/lazyregexp"
)

// OtherAddress is an alternative contact address found in an email, or a classification of its From
// address. The desk sends to it only if staff select it.
type OtherAddress struct {
	Kind  AddressKind
	Email string `text:"name"`
	Name  string `text:"name"`
}

// AddressKind is the role of an OtherAddress in its email.
type AddressKind string

// The address kinds. The first three may belong to the patron; the last two are shared by many
// senders.
const (
	AddressReplyTo   AddressKind = "reply-to"  // the Reply-To header
	AddressInText    AddressKind = "in-text"   // a form-style field in the body
	AddressForwarded AddressKind = "forwarded" // the author of a forwarded message
	AddressForm      AddressKind = "form"      // the sender address of a web form
	AddressGroup     AddressKind = "group"     // a mailing list
)

// Shared reports whether many people write from an address of the kind.
func (k AddressKind) Shared() bool { return k == AddressForm || k == AddressGroup }

// maxOtherAddresses limits the number of OtherAddress values per email or ticket.
const maxOtherAddresses = 4

// tidyOthers drops the other addresses that are malformed or too many, and cleans the rest.
func tidyOthers(all []OtherAddress) (out []OtherAddress) {
	for _, o := range all {
		o.Name = CutBytes(cleanLine(o.Name), 200)
		if validEmailOrEmpty(o.Email) != "" && isPlainText(string(o.Kind), 16) {
			out = append(out, o)
		}
	}
	return firstN(out, maxOtherAddresses)
}

// isGroup reports whether others marks addr as a mailing list.
func isGroup(addr string, others []OtherAddress) bool {
	return slices.ContainsFunc(others, func(o OtherAddress) bool {
		return o.Kind == AddressGroup && sameAddress(o.Email, addr)
	})
}

// suggestedAddresses returns those of others that may be the patron's own.
func suggestedAddresses(others []OtherAddress) (addresses []string) {
	for _, o := range others {
		if !o.Kind.Shared() {
			addresses = append(addresses, o.Email)
		}
	}
	return addresses
}

// authorAddress returns the address that identifies an email's author, or "" if it has only a form's or
// a mailing list's address.
func authorAddress(from string, others []OtherAddress) string {
	if i := slices.IndexFunc(others, func(o OtherAddress) bool { return !o.Kind.Shared() }); i >= 0 {
		return lower(others[i].Email)
	}
	if slices.ContainsFunc(others, func(o OtherAddress) bool { return sameAddress(o.Email, from) }) {
		return ""
	}
	return lower(from)
}

// Identity returns the address that identifies a ticket's patron, or "" if there is only a shared
// or no-reply address.
func (t *Ticket) Identity() string {
	if id := authorAddress(t.Address(), t.Others); !IsNoReplyAddress(id) {
		return id
	}
	return ""
}

var noReplyPattern = lazyregexp.New(
	`(?i)^(([^@]*[-+_.])?(no[-_.]?reply|do[-_.]?not[-_.]?reply|ne[-_.]?pas[-_.]?repondre|no[-_.]?responder)|` +
		`mailer-daemon|postmaster|bounces?)([-+_.].*|\d*)@`)

// IsNoReplyAddress reports whether addr looks like a no-reply address. Apply depends on it through
// Ticket.Identity, for example in a merge, so a change to the pattern needs a feature level.
func IsNoReplyAddress(addr string) bool { return noReplyPattern().MatchString(addr) }

// updateReplyTo updates the ticket's Reply-To suggestion from a later email by the requester.
func (t *Ticket) updateReplyTo(x *IngestMail) {
	for _, o := range x.Others {
		if o.Kind == AddressReplyTo && sameAddress(t.Email, x.From) {
			isReplyTo := func(old OtherAddress) bool { return old.Kind == o.Kind }
			t.Others = append(slices.DeleteFunc(slices.Clone(t.Others), isReplyTo), o)
		}
	}
}

// acceptSuggestedAddresses adds the suggested addresses that the author of a reply selected, and reports
// whether the requester changed. An address that may be the patron's becomes the requester and inherits
// their wait. The previous requester, such as an office that forwarded the question, can then be copied,
// and the reply counts for both.
func (t *Ticket) acceptSuggestedAddresses(selected []string) (changed bool) {
	for _, o := range t.Others {
		switch {
		case !containsAddress(selected, o.Email) || sameAddress(t.Email, o.Email):
		case o.Kind.Shared() || changed:
			t.addListed([]string{o.Email})
		case !containsAddress(t.Recipients(), o.Email) || !containsAddress(selected, t.Email):
			was := t.Email
			if o.Kind != AddressReplyTo {
				t.Name = ""
			}
			t.Email = o.Email
			t.Name = cmp.Or(o.Name, t.Name)
			t.Verified = false
			changed = true
			t.Cc = withoutAddress(t.Cc, o.Email)
			t.Listed = withoutAddress(t.Listed, o.Email)
			t.addListed([]string{was})
			t.Others = slices.DeleteFunc(slices.Clone(t.Others), func(k OtherAddress) bool { return k == o })
		}
	}
	return changed
}
