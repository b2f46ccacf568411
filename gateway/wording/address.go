// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// AddressWarning explains why a reply to an email address may not reach the patron, or returns "".
func AddressWarning(addr string, kind desk.AddressKind) string {
	switch {
	case desk.NobodyReads(addr):
		return "probably nobody reads this address"
	case kind == desk.AddressForm:
		return "a web form, which probably nobody reads"
	case kind == desk.AddressGroup:
		return "a group: all its members get it"
	}
	return ""
}

// AddressOffer explains why an email address is suggested as the patron's own. It returns "" for
// kinds that are never suggested.
func AddressOffer(kind desk.AddressKind) string {
	return map[desk.AddressKind]string{
		desk.AddressReplyTo:   "the e-mail asks for answers here",
		desk.AddressInText:    "the e-mail’s text gives this address",
		desk.AddressForwarded: "wrote the e-mail that was forwarded",
	}[kind]
}

// OtherAddress returns the label shown before an additional address found in an email.
func OtherAddress(kind desk.AddressKind) string {
	return map[desk.AddressKind]string{
		desk.AddressReplyTo:   "Reply to",
		desk.AddressInText:    "Its text names",
		desk.AddressForwarded: "Forwards an e-mail from",
		desk.AddressForm:      "Sent through",
		desk.AddressGroup:     "Sent through the group",
	}[kind]
}
