// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	stdmail "net/mail"
	"strings"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

// senderField matches From and Reply-To, with their continuation lines, as Compose writes them.
var senderField = lazyregexp.New(`(?m)^(From|Reply-To):.*\n([ \t].*\n)*`)

// ReplaceFrom returns a message made by Compose with another address in From. The tag in Reply-To
// moves to that address; if plus addressing is unavailable, Reply-To is dropped. A message that is
// already from that address, or whose From cannot be parsed, is returned unchanged.
func ReplaceFrom(raw []byte, from string, plus bool) []byte {
	end := bytes.Index(raw, []byte("\r\n\r\n"))
	parsed, err := stdmail.ReadMessage(bytes.NewReader(raw))
	if err != nil || end < 0 || !IsSendableAddress(from) {
		return raw
	}
	old, err := stdmail.ParseAddress(parsed.Header.Get("From"))
	if err != nil || strings.EqualFold(old.Address, formatMailbox(mimeparse.Address{Addr: from})) {
		return raw
	}

	var w composer
	w.field("From", formatMailbox(mimeparse.Address{Name: old.Name, Addr: from}))
	local, _, _ := strings.Cut(parsed.Header.Get("Reply-To"), "@")
	if i := strings.LastIndexByte(local, '+'); i >= 0 && plus {
		w.field("Reply-To", formatMailbox(mimeparse.Address{Addr: WithTag(from, local[i+1:])}))
	}

	end += len("\r\n")
	w.b.Write(senderField().ReplaceAll(raw[:end], nil))
	w.b.Write(raw[end:])
	return w.b.Bytes()
}
