// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"fmt"

	"mellium.im/xmlstream"
	"mellium.im/xmpp/jid"

	"refdesk/gateway/format/xmpp/element"
)

// Marshal converts one of mellium's payload types to an element. It panics if v produces
// unbalanced tokens, which is a programming error.
func Marshal(v xmlstream.Marshaler) *element.Element {
	el, err := element.FromTokens(v.TokenReader(), NSClient)
	if err != nil {
		panic(fmt.Sprintf("xmpp: marshal %T: %v", v, err))
	}
	return el
}

// trustedJID converts an already validated JID without normalising it again. It returns the zero
// JID for "".
func trustedJID(s string) jid.JID {
	j, _ := jid.ParseUnsafe(s)
	return j.JID
}
