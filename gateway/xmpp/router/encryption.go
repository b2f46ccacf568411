// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"refdesk/gateway/format/xmpp"
)

// encryptionHelp tells the user of one XMPP client how to turn off encryption.
type encryptionHelp struct {
	client   string // part of the resource that the client requests
	oneChat  string
	newChats string // set for clients that encrypt by default
}

var encryptionHelps = []encryptionHelp{
	{
		"conversations", `In Conversations: tap the lock above the text and choose "Clear text".`,
		`For new chats, set "OMEMO Encryption" to "Off by default" in its settings.`,
	},
	{
		"dino", `In Dino: click the lock beside the text and choose "Unencrypted".`,
		`For new chats in Dino 0.5 or later, turn off "OMEMO by default" in its preferences.`,
	},
	{
		"monal", "In Monal: open the contact's details and turn the lock off.",
		`For new chats, turn off "Enable encryption by default for new chats" in its settings.`,
	},
	{"gajim", `In Gajim: click the lock beside the text and choose "Disabled".`, ""},
	{"profanity", "In Profanity: type /omemo end.", ""},
	{"psi", "In Psi: click the lock above the text until it is open.", ""},
	{"pidgin", `In Pidgin: choose OTR, "End private conversation".`, ""},
}

// encryptionHelpFor guesses the client from its resource. It returns the zero value if it can't.
func encryptionHelpFor(resource string) encryptionHelp {
	for _, help := range encryptionHelps {
		if strings.Contains(strings.ToLower(resource), help.client) {
			return help
		}
	}
	return encryptionHelp{}
}

// encryptedNotice returns the text for a message that was rejected because it is encrypted.
func encryptedNotice(method string) string {
	if method == xmpp.FileEncryption {
		return "Not sent: your file was encrypted and the desk can't read it."
	}
	return "Not sent: your message was encrypted (" + method + ") and the desk can't read it."
}

// disableEncryptionHelp returns instructions for resending a message without encryption.
func disableEncryptionHelp(resource string) string {
	if how := encryptionHelpFor(resource).oneChat; how != "" {
		return how + " Then send it again."
	}
	return "Turn off encryption for this contact in your XMPP client, then send it again."
}

// asksForDeskKeys reports whether q requests the OMEMO keys of the bot, a chat or another of the
// desk's own contacts.
func (q request) asksForDeskKeys() bool {
	if !q.query.Is(xmpp.NSPubSub, "pubsub") || q.target.Kind == xmpp.AccountEntity {
		return false
	}
	node := q.query.First().Attr("node")
	return isKeyNode(node) && !strings.HasPrefix(node, xmpp.NSOpenPGP)
}

// sendEncryptionTip tells a device, once, how to turn off OMEMO. A client that encrypts by default
// sends nothing when it finds no keys, so its request for them is the only sign of the problem.
func (c *client) sendEncryptionTip(ctx context.Context) {
	// Resources can change at each sign-in, so a device is identified by its client and password.
	help := encryptionHelpFor(c.s.Resource())
	device := cmp.Or(help.client, "other")
	if s, ok := c.s.(deviceStream); ok {
		name, created := s.Device()
		device = fmt.Sprintf("%s/%s/%d", device, name, created)
	}

	tip := "encryption/" + device
	if !c.claimTip(ctx, tip) {
		return
	}

	how := cmp.Or(strings.TrimSpace(help.oneChat+" "+help.newChats),
		`Use the lock beside the text, and turn off "OMEMO" or "encryption by default" in your client's settings.`)
	c.sendDeviceNotice(c.r.domains.Bot(),
		"Tip: the bot, chats and tickets don't use OMEMO. If your client won't send to them, turn encryption off. "+how)
	c.recordTip(ctx, tip)
}
