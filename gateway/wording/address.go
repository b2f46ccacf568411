// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// AddressWarning says why an answer to an address may miss the patron; "" if nothing speaks against it.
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

// AddressOffer says why an address is offered that may be the patron's own; "" if it is of another kind.
func AddressOffer(kind desk.AddressKind) string {
	return map[desk.AddressKind]string{
		desk.AddressReplyTo:   "the e-mail asks for answers here",
		desk.AddressInText:    "the e-mail’s text gives this address",
		desk.AddressForwarded: "wrote the e-mail that was forwarded",
	}[kind]
}

// OtherAddress says what an address has to do with the e-mail that names it. The address follows.
func OtherAddress(kind desk.AddressKind) string {
	return map[desk.AddressKind]string{
		desk.AddressReplyTo:   "Reply to",
		desk.AddressInText:    "Its text names",
		desk.AddressForwarded: "Forwards an e-mail from",
		desk.AddressForm:      "Sent through",
		desk.AddressGroup:     "Sent through the group",
	}[kind]
}
