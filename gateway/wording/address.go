// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// IncompleteAddress reports whether an email address has a domain such as "mail" or "mail.".
func IncompleteAddress(addr string) bool {
	_, domain, isEmail := strings.Cut(addr, "@")
	labels := strings.Split(domain, ".")
	return isEmail && (len(labels) == 1 || slices.Contains(labels, ""))
}

// commonTypos matches misspelt domains. The browser has the same pattern in shared/addresses.ts.
var commonTypos = regexp.MustCompile(`(?i)@(gmial|gamil|gmai|gmal|gnail|hotmial|hotmal|outlok|yaho)\.com$|\.(con|cmo)$`)

// AddressTypo says that an email address looks incomplete or misspelt, or returns "".
func AddressTypo(addr string) string {
	switch {
	case IncompleteAddress(addr):
		return "this address looks incomplete"
	case commonTypos.MatchString(addr):
		return "this address looks misspelt"
	}
	return ""
}

// AddressWarning explains why a reply to an email address may not reach the patron, or returns "".
func AddressWarning(addr string, kind desk.AddressKind) string {
	switch {
	case desk.IsNoReplyAddress(addr):
		return "probably an unmonitored address"
	case kind == desk.AddressForm:
		return "a web form, probably unmonitored"
	case kind == desk.AddressGroup:
		return "a group: all its members get the reply"
	}
	return AddressTypo(addr)
}

// AddressSuggestion explains why an email address is suggested as the patron's own. It returns "" for
// kinds that are never suggested.
func AddressSuggestion(kind desk.AddressKind) string {
	return map[desk.AddressKind]string{
		desk.AddressReplyTo:   "the email’s Reply-To address",
		desk.AddressInText:    "mentioned in the email",
		desk.AddressForwarded: "sender of the forwarded email",
	}[kind]
}

// OtherAddress returns the label shown before an additional address found in an email.
func OtherAddress(kind desk.AddressKind) string {
	return map[desk.AddressKind]string{
		desk.AddressReplyTo:   "Reply to",
		desk.AddressInText:    "Mentions",
		desk.AddressForwarded: "Forwards an email from",
		desk.AddressForm:      "Sent through",
		desk.AddressGroup:     "Sent through the group",
	}[kind]
}
