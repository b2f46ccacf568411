// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// handleMessage handles a message from a client.
func (c *client) handleMessage(ctx context.Context, el *element.Element, j jid.JID, num uint32) {
	target := c.r.domains.Target(j)
	if el.Attr("type") == xmpp.TypeError && target.Place != xmpp.AccountPlace {
		return
	}
	switch target.Place {
	case xmpp.BotPlace, xmpp.ChatDomain, xmpp.ServerPlace, xmpp.DepartmentPlace, xmpp.ChatPlace, xmpp.LinePlace, xmpp.TicketPlace:
		c.messageToDesk(ctx, el, target, j.Bare().String(), num)
	case xmpp.AccountPlace:
		c.messageToColleague(ctx, el, j, num)
	case xmpp.RoomsPlace:
		c.messageToRoom(ctx, el, j, num)
	case xmpp.UploadPlace:
		c.fail(el, stanza.ServiceUnavailable, "files are sent to a chat's own address")
	default:
		c.fail(el, stanza.RemoteServerNotFound, "this desk exchanges no messages with other servers")
	}
}

// placeOf returns the place that an address stands for in the console.
func placeOf(at xmpp.Target) console.Place { return console.Place{Chat: at.Chat, Ticket: at.Ticket} }

// messageToDesk handles a message to the bot, a chat, a line or a ticket.
func (c *client) messageToDesk(ctx context.Context, el *element.Element, at xmpp.Target, from string, num uint32) {
	if method, yes := xmpp.Encrypted(el); yes {
		c.fail(el, stanza.NotAcceptable, "the desk can't read encrypted messages")
		c.say(from, notSent(method)+" "+decryptionHelp(c.s.Resource()))
		return
	}
	if id, kind := changedMessage(el); kind != "" && at.Chat+at.Line+at.Ticket != 0 {
		c.changeLine(ctx, el, at, from, id, kind, num)
		return
	}
	if why := unsupportedChange(el); why != "" {
		c.fail(el, stanza.FeatureNotImplemented, why)
		c.say(from, "Nothing was changed: "+why+".")
		return
	}
	body, reply := xmpp.ReplyBody(el)
	body = withAddress(el, body)
	if body == "" {
		c.staffTyping(ctx, at, el)
		return
	}
	c.writingIn = 0 // the desk learns it from the text
	on := c.readsLine(at.Line)
	pasted := c.inPaste(ctx, from, body)
	defer c.finishedLine()
	a, notified, ok := c.runConsole(ctx, el, placeOf(at), num, func(in console.Input) (console.Answer, error) {
		in.Line, in.Saw = at.Line, on.saw
		in.Resend, in.Body, in.Reply, in.Pasted = resendID(el, from, body), body, reply, pasted
		return c.r.console.Handle(ctx, in)
	})
	if !ok {
		return
	}
	if notified && a.Posted {
		c.say(from, "Your message has been sent after all, just once.")
	}
	c.noteWritten(cmp.Or(at.Chat, on.found.Chat), lineID(el))
	c.answerMessage(el, from, a, on)
	c.trackReceipts(el, a)
}

// answerMessage gives the sender of a message the console's answer.
func (c *client) answerMessage(el *element.Element, from string, a console.Answer, on *lineReader) {
	if a.Refused != nil && a.Command == "" {
		c.fail(el, condition(a.Refused), a.Written())
	}
	if a.Command == console.HistoryCommand {
		c.sayToDevice(from, a.Written())
	} else {
		c.answerOnLine(from, a.Written(), on)
	}
}

// runConsole calls the console until the desk has decided, and opens the ticket that the answer names, if any. notified and ok
// are as for retry.
func (c *client) runConsole(
	ctx context.Context, el *element.Element, place console.Place, num uint32, run func(console.Input) (console.Answer, error),
) (a console.Answer, notified, ok bool) {
	in := console.Input{
		Actor: c.actor, Key: c.key(num), Place: place, ID: lineID(el), Got: c.delivered.get, Typing: c.r.typing.active, Rooms: c.roomAddresses(ctx),
	}
	if at, ok := xmpp.ReadDelay(el); ok {
		in.Delayed = desk.At(at)
	}
	notified, ok = c.retry(ctx, el, func() (err error) {
		a, err = run(in)
		return err
	})
	if ok && a.Open != 0 {
		if err := c.r.console.NoteRead(ctx, c.actor, desk.AuditTicket, a.Open); err != nil {
			c.r.log.WarnContext(ctx, "no entry in the audit log", "staff", c.m.account, "err", err)
		}
		c.m.await(ctx, func(work context.Context) { c.m.openTicket(work, c, a.Open) })
	}
	return a, notified, ok
}

// privatePrefix begins the ids of lines that aren't copied to the sender's other clients (XEP-0280 §9). Every node makes copies,
// and the text and the id are all that the nodes have of a message.
const privatePrefix = "private:"

func lineID(el *element.Element) string {
	if xmpp.IsPrivate(el) {
		return privatePrefix + el.Attr("id")
	}
	return el.Attr("id")
}

// condition returns the stanza error condition for a refusal.
func condition(refused *desk.Error) stanza.Condition {
	switch refused.Code {
	case desk.Conflict:
		return stanza.Conflict
	case desk.NotFound:
		return stanza.ItemNotFound
	case desk.Invalid, desk.NewerLine, desk.NeedsTag, desk.NeedsEmail:
		return stanza.NotAcceptable
	case desk.Over:
		return stanza.Gone
	case desk.Offline:
		return stanza.RecipientUnavailable
	case desk.Busy:
		return stanza.ResourceConstraint
	}
	return stanza.NotAllowed
}

// resendID returns what identifies a line that a client without stream management sends again after its connection broke.
func resendID(el *element.Element, to, body string) string {
	id := cmp.Or(xmpp.OriginID(el), el.Attr("id"))
	if id == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(id + "\x00" + to + "\x00" + body + "\x00"))
	return hex.EncodeToString(sum[:24])
}

// notSent says that a message was encrypted and therefore not sent.
func notSent(method string) string {
	if method == xmpp.FileEncryption {
		return "Not sent: your file was encrypted and the desk can't read it."
	}
	return "Not sent: your message was encrypted (" + method + ") and the desk can't read it."
}

// decryptionHelp says how to turn off encryption for one conversation in a client. The requested resource contains the client's
// name.
func decryptionHelp(resource string) string {
	resource = strings.ToLower(resource)
	for _, known := range []struct{ name, how string }{
		{"conversations", "In Conversations: tap the lock above the text and choose “Clear text”."},
		{"dino", "In Dino: click the lock beside the text and choose “Unencrypted”."},
		{"gajim", "In Gajim: click the lock beside the text and choose “Disabled”."},
		{"monal", "In Monal: open the contact's details and turn the lock off."},
		{"profanity", "In Profanity: type /omemo end."},
		{"psi", "In Psi: click the lock above the text until it is open."},
		{"pidgin", "In Pidgin: choose OTR, “End private conversation”."},
	} {
		if strings.Contains(resource, known.name) {
			return known.how + " Then send it again."
		}
	}
	return "Turn off encryption for this contact in your chat program, then send it again."
}
