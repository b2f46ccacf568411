// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// handleMessage handles a message from a client.
func (c *client) handleMessage(ctx context.Context, el *element.Element, j jid.JID, num uint32) {
	target := c.r.domains.Target(j)
	if el.Attr("type") == xmpp.TypeError && target.Kind != xmpp.AccountEntity {
		return
	}

	if el.Attr("type") == "groupchat" && target.Chat+target.Slot+target.Ticket != 0 {
		c.bounce(el, stanza.ServiceUnavailable, "this JID is a conversation with a patron, not a room")
		return
	}
	if c.answerResent(ctx, el, j.Bare().String(), num) {
		return
	}

	switch target.Kind {
	case xmpp.BotEntity, xmpp.ChatDomain, xmpp.ServerEntity, xmpp.DepartmentEntity,
		xmpp.ChatEntity, xmpp.SlotEntity, xmpp.TicketEntity:
		c.messageToDesk(ctx, el, target, j.Bare().String(), num)
	case xmpp.AccountEntity:
		c.messageToColleague(ctx, el, j, num)
	case xmpp.RoomsEntity:
		c.messageToRoom(ctx, el, j, num)
	case xmpp.UploadEntity:
		c.bounce(el, stanza.ServiceUnavailable, "send files to the chat's own JID")
	default:
		c.bounce(el, stanza.RemoteServerNotFound, "this desk does not federate with other servers")
	}
}

// conversationOf converts a JID's target to the console's chat or ticket context.
func conversationOf(at xmpp.Target) console.Conversation {
	return console.Conversation{Chat: at.Chat, Ticket: at.Ticket}
}

// messageToDesk passes a message for the bot, a chat, a slot or a ticket to the console.
func (c *client) messageToDesk(ctx context.Context, el *element.Element, at xmpp.Target, from string, num uint32) {
	if method, encrypted := xmpp.Encrypted(el); encrypted {
		c.fail(el, stanza.NotAcceptable, "the desk can't read encrypted messages")
		c.sendNotice(from, encryptedNotice(method)+" "+disableEncryptionHelp(c.s.Resource()))
		return
	}

	if id, kind := xmpp.ChangedMessage(el); kind != "" && (at.Chat+at.Slot+at.Ticket != 0 || c.correctsAtBot(el, kind)) {
		c.changeMessage(ctx, el, at, from, id, kind, num)
		return
	}

	if c.handleReaction(ctx, el, at, from, num) {
		return
	}

	if why := unsupportedChange(el); why != "" {
		c.fail(el, stanza.FeatureNotImplemented, why)
		text := "Not changed: " + why + "."
		if at.Kind == xmpp.BotEntity {
			var steps []console.NextStep
			if _, kind := xmpp.ChangedMessage(el); kind != "" {
				c.r.console.EndProposal(console.Input{Actor: c.actor, Device: c.s.Resource()}) // it may quote the old text
				steps = append(steps, console.NextStep{Label: "Remove a note", Command: "!redact NUMBER"})
			}
			if a, err := c.r.console.AnswerUnsupported(ctx, c.actor, text, steps...); err == nil {
				text = a.ForXMPP()
			}
		}
		c.sendNotice(from, text)
		return
	}

	body, reply := xmpp.ReplyBody(el)
	replyTo := c.replyTarget(el, at)
	body = withOOBURL(el, withoutRingQuotation(body, replyTo))
	if body == "" {
		c.staffTyping(ctx, at, el)
		return
	}

	c.speakers.personWrites(from)
	guard := c.newSlotGuard(at.Slot)
	pasted := c.inPaste(ctx, from, body)
	defer c.finishedLine()

	if at.Kind == xmpp.BotEntity || console.StartsCommand(body) {
		c.rememberResponse(outcomeUnknown) // in case the session ends first
	}

	a, notified, ok := c.runConsole(ctx, el, conversationOf(at), num, func(in console.Input) (console.Response, error) {
		in.Slot = at.Slot
		in.Saw = guard.saw
		in.Resend = resendID(el, from, body)
		in.Body = body
		in.Reply = reply
		in.ReplyTo = replyTo
		in.Pasted = pasted
		c.useCommandKey(&in, el, from)
		return c.r.console.Handle(ctx, in)
	})
	if !ok {
		return
	}

	if notified && a.Posted {
		c.sendNotice(from, "Your message has now been sent. There is no need to resend it.")
	}

	c.noteWritten(cmp.Or(at.Chat, guard.found.Chat), messageID(el))
	c.answerMessage(el, from, a, guard)
	c.trackReceipts(el, a)
}

// answerMessage sends the console's response to the sender of el.
func (c *client) answerMessage(el *element.Element, from string, a console.Response, guard *slotGuard) {
	c.rememberAnswer(el, a)
	if a.Refused != nil && a.Command == "" {
		c.fail(el, errorCondition(a.Refused), a.ForXMPP())
	}
	if a.Command == stafftext.HistoryCommand {
		c.sendDeviceNotice(from, a.ForXMPP())
	} else {
		c.replyOnSlot(from, a.ForXMPP(), guard)
	}
	if a.Online {
		c.m.post(c.m.brief)
	}
}

// runConsole calls run until the outcome is known, and opens the ticket that the response names, if
// any. See retry for notified and ok.
func (c *client) runConsole(
	ctx context.Context, el *element.Element, conversation console.Conversation, num uint32,
	run func(console.Input) (console.Response, error),
) (a console.Response, notified, ok bool) {
	in := console.Input{
		Actor:        c.actor,
		Key:          c.key(num),
		Conversation: conversation,
		Device:       c.s.Resource(),
		ID:           messageID(el),
		Got:          c.delivered.get,
		Typing:       c.r.typing.active,
		Rooms:        c.roomAddresses(ctx),
	}

	if at, ok := xmpp.ReadDelay(el); ok {
		in.Delayed = desk.TimeOf(at)
	}

	notified, ok = c.retry(ctx, el, func() (err error) {
		a, err = run(in)
		return err
	})
	if ok {
		c.endDrafting(ctx, el, conversation.Ticket, a)
		c.sendNotice(c.r.domains.Bot(), a.BotWarning)
	}
	if shown := cmp.Or(a.Open, a.Listed); ok && shown != 0 {
		if err := c.r.console.RecordRead(ctx, c.actor, desk.AuditTicket, shown); err != nil {
			c.r.log.WarnContext(ctx, "failed to write audit log entry", "staff", c.m.account, "err", err)
		}
	}
	if ok && a.Open != 0 {
		c.m.await(ctx, func(work context.Context) { c.m.openTicket(work, c, a.Open) })
	}
	if ok && a.Listed != 0 {
		c.m.await(ctx, func(work context.Context) {
			c.m.listTicket(work, a.Listed)
			c.m.refreshTicket(work, a.Listed)
		})
	}

	return a, notified, ok
}

// endDrafting ends the typing state in a ticket once the typed message el has been handled. That state
// keeps an empty draft, and !send would later be held for everything that has arrived since.
func (c *client) endDrafting(ctx context.Context, el *element.Element, ticket uint64, a console.Response) {
	_, change := xmpp.ChangedMessage(el)
	typed := el.Local == "message" && change != xmpp.NSRetract
	if !typed || ticket == 0 || ticket != c.draftingTicket {
		return
	}

	changedDraft := a.Command == "" && a.Reply.Seq != 0
	if changedDraft { // the desk has replaced the state with one that expires soon
		c.draftingTicket = 0
		return
	}
	c.noteDrafting(ctx, ticket, false)
}

// privatePrefix marks the IDs of messages that must not be carbon-copied (XEP-0280 §9). The flag
// travels in the ID because other nodes, which also send carbons, only see the ID and the text.
const privatePrefix = "private:"

func messageID(el *element.Element) string {
	if xmpp.IsPrivate(el) {
		return privatePrefix + el.Attr("id")
	}
	return el.Attr("id")
}

// errorCondition maps a domain error to a stanza error condition.
func errorCondition(refused *desk.Error) stanza.Condition {
	switch refused.Code {
	case desk.Conflict:
		return stanza.Conflict
	case desk.NotFound:
		return stanza.ItemNotFound
	case desk.Invalid, desk.NewerMessage, desk.NeedsTag, desk.NeedsEmail:
		return stanza.NotAcceptable
	case desk.Ended:
		return stanza.Gone
	case desk.Offline:
		return stanza.RecipientUnavailable
	case desk.Busy:
		return stanza.ResourceConstraint
	}
	return stanza.NotAllowed
}

// resendID returns a deduplication key for a message, in case a client without stream management
// resends it after reconnecting.
func resendID(el *element.Element, to, body string) string {
	id := cmp.Or(xmpp.OriginID(el), el.Attr("id"))
	if id == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(id + "\x00" + to + "\x00" + body + "\x00"))
	return hex.EncodeToString(sum[:24])
}
