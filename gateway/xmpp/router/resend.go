// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"
	"uuid"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

// After a lost connection, clients such as Pidgin resend their unacknowledged messages in a new session. The desk
// deduplicates text once the old session has ended (desk.PostChatMessage.Resend). A command with a unique ID gets
// an idempotency key that is the same in every session, so it runs once on any node and link.
//
// Commands with other IDs are deduplicated in memory, which also lets a repeat get the original answer.
// That is not possible on the component link, where a lost connection looks like a sign-off, after which
// scripts reuse IDs.

const (
	resendWindow   = 10 * time.Minute
	expiryInterval = time.Minute
	maxRemembered  = 200             // messages per device
	probeTimeout   = 3 * time.Second // for an open session to prove that it is still connected
)

// The responses to a resent command.
const (
	alreadyHandled = "Your client resent a message after a lost connection. It was not run again."
	outcomeUnknown = "Your client resent a command after a lost connection. It was not run again. " +
		"Check that it worked the first time."
)

// purpleIDPrefix starts the IDs of libpurple (Pidgin and finch), which never reuses one. It resends even
// after a sign-off, which a stalled connection may deliver along with the unacknowledged messages.
const purpleIDPrefix = "purple"

// hasUniqueID reports whether a message's ID, the one that resendID uses, is never given to another: it is
// libpurple's or a UUID.
func hasUniqueID(el *element.Element) bool {
	id := cmp.Or(xmpp.OriginID(el), el.Attr("id"))
	parsed, err := uuid.Parse(id)
	return strings.HasPrefix(id, purpleIDPrefix) || (err == nil && parsed != uuid.Nil())
}

// commandKey returns the idempotency key of a command with a unique ID. ok is false for any other message.
// Those keep the key of their stanza, which stream resumption counts.
func (c *client) commandKey(el *element.Element, to string) (key desk.IdempotencyKey, ok bool) {
	j, err := jid.Parse(to)
	if err != nil || !hasUniqueID(el) {
		return key, false
	}

	body, _ := xmpp.ReplyBody(el)
	switch c.r.domains.Target(j).Kind {
	case xmpp.BotEntity, xmpp.ChatDomain, xmpp.ServerEntity, xmpp.DepartmentEntity:
		ok = body != ""
	case xmpp.ChatEntity, xmpp.SlotEntity, xmpp.TicketEntity:
		ok = console.StartsCommand(body)
	}
	return desk.IdempotencyKey{Kind: desk.KeySession, Principal: c.m.account, ID: resendID(el, to, body)}, ok
}

// useCommandKey gives in the commandKey of el, if it has one.
func (c *client) useCommandKey(in *console.Input, el *element.Element, to string) {
	if key, ok := c.commandKey(el, to); ok {
		in.Key = key
		in.UniqueKey = true
	}
}

// receivedMessage is a message that its client may resend.
type receivedMessage struct {
	id        string // see resendID
	at        desk.Time
	openedSeq uint64     // of its session
	stream    c2s.Stream // nil once the session is lost
	managed   bool       // it was sent with stream management (XEP-0198)
	unique    bool       // its client never reuses an ID
	response  string     // sent in place of handling it again; "" leaves deduplication to the desk
}

// resendLog holds the recent messages of open and lost sessions. The zero value is ready to use.
type resendLog struct {
	mu       sync.Mutex
	messages map[deviceKey][]*receivedMessage // the oldest first
}

// deviceKey identifies the sessions that signed in with the same password.
type deviceKey struct{ account, password string }

func (c *client) deviceKey() deviceKey { return deviceKey{c.m.account, devicePasswordOf(c.s)} }

func (m *receivedMessage) expired(now desk.Time) bool { return now.Sub(m.at) > resendWindow }

// original returns the message with an ID that an earlier session of c's device sent, or nil, and
// that session's stream if it is still open. Without stream management, a client has no unacknowledged
// messages to resend, and may be a script that reuses its IDs. Only a unique ID of a lost session then counts.
func (l *resendLog) original(c *client, id string, now desk.Time) (*receivedMessage, c2s.Stream) {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, m := range l.messages[c.deviceKey()] {
		mayResend := m.managed || (m.unique && m.stream == nil)
		if mayResend && m.id == id && m.openedSeq < c.openedSeq && !m.expired(now) {
			return m, m.stream
		}
	}
	return nil, nil
}

// add records m and returns its response. If m repeats an original, it takes that one's place.
func (l *resendLog) add(c *client, m, original *receivedMessage) (response string) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.messages == nil {
		l.messages = map[deviceKey][]*receivedMessage{}
	}

	key := c.deviceKey()
	kept := slices.DeleteFunc(l.messages[key], func(old *receivedMessage) bool { return old == original })
	if original != nil && original.response != "" {
		m.at = original.at
		m.response = original.response
	}

	l.messages[key] = appendNewest(kept, m, maxRemembered)
	return m.response
}

// endSession keeps the messages of a lost session. A sign-off forgets them, along with those of the
// device's earlier lost sessions, unless their IDs are unique.
func (l *resendLog) endSession(c *client) {
	clean := hasSignedOff(c.s)
	own := c.deviceKey()

	l.mu.Lock()
	defer l.mu.Unlock()

	for _, m := range l.messages[own] {
		if m.openedSeq == c.openedSeq {
			m.stream = nil
		}
	}

	if clean {
		l.remove(own, func(m *receivedMessage) bool { return !m.unique && m.stream == nil && m.openedSeq <= c.openedSeq })
	}
}

// removeExpired removes the expired messages of all devices, since their responses may quote patrons.
func (l *resendLog) removeExpired(now desk.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()

	for key := range l.messages {
		l.remove(key, func(m *receivedMessage) bool { return m.expired(now) })
	}
}

// remove removes some of a device's messages. The caller must hold l.mu.
func (l *resendLog) remove(key deviceKey, matches func(*receivedMessage) bool) {
	if kept := slices.DeleteFunc(l.messages[key], matches); len(kept) > 0 {
		l.messages[key] = kept
	} else {
		delete(l.messages, key)
	}
}

// expireResends calls removeExpired at intervals until the router stops.
func (r *Router) expireResends() {
	ticker := time.NewTicker(expiryInterval)
	defer ticker.Stop()

	for {
		select {
		case <-ticker.C:
			r.resends.removeExpired(r.now())
		case <-r.ctx.Done():
			return
		}
	}
}

func hasSignedOff(s c2s.Stream) bool {
	session, ok := s.(interface{ SignedOut() bool })
	return ok && session.SignedOut()
}

// answerResent records a message. If it repeats a command, answerResent responds to it and returns true.
func (c *client) answerResent(ctx context.Context, el *element.Element, to string, num uint32) bool {
	response := c.recordMessage(ctx, el, to, num)
	if key, ok := c.commandKey(el, to); ok && response == "" {
		// Handling it again could describe a different message or chat than the one that it changed.
		if applied, _ := desk.Get(ctx, c.r.store, c.r.node, func(r desk.Reader) bool { return r.Applied(key) }); applied {
			response = outcomeUnknown
		}
	}

	c.sendNotice(to, response)
	return response != ""
}

// recordMessage adds a message to the resendLog. It returns the response if that repeats a command of a lost
// session, and otherwise "".
func (c *client) recordMessage(ctx context.Context, el *element.Element, to string, num uint32) (response string) {
	c.current = nil
	body := xmpp.Body(el)
	id := resendID(el, to, body)
	if c.shared != nil || body == "" || id == "" {
		return ""
	}

	original, open := c.r.resends.original(c, id, c.r.now())
	if open != nil && !c.closeIfLost(ctx, el, open) {
		original = nil
	}

	c.current = &receivedMessage{
		id: id, at: c.r.now(), openedSeq: c.openedSeq, stream: c.s,
		managed: num != 0, unique: hasUniqueID(el),
	}
	return c.r.resends.add(c, c.current, original)
}

// closeIfLost pings an earlier session, and closes it if it does not respond, because a client often
// reconnects before the desk notices the loss. It reports whether the session was lost.
func (c *client) closeIfLost(ctx context.Context, el *element.Element, old c2s.Stream) bool {
	probe, cancel := context.WithCancel(ctx)
	defer cancel()

	timeout := c.r.cfg.After(probeTimeout)
	c.r.work.Go(func() {
		select {
		case <-timeout:
			cancel()
		case <-probe.Done():
		}
	})

	ping := xmpp.IQ(xmpp.Get, c.s.JID(), old.JID(), xmpp.NewID(), element.New(xmpp.NSPing, "ping"))
	if pong := c.r.pending.send(probe, old, ping)(); pong != nil || hasSignedOff(old) {
		return false
	}

	if ctx.Err() == nil {
		old.Close(stream.ConnectionTimeout)
		c.retry(ctx, el, func() error { // the desk must know before it sees el
			if _, err := c.r.doAsNode(ctx, &desk.CloseSession{ID: old.ID()}); desk.IsOutcomeUnknown(err) {
				return err
			}
			return nil
		})
	}
	return true
}

// rememberAnswer records the response to repeat if el is resent. Text that the desk has stored or
// refused needs none, because handling it again does no harm.
func (c *client) rememberAnswer(el *element.Element, a console.Response) {
	body, _ := xmpp.ReplyBody(el)
	isText := a.Command == "" && !a.Held && !a.Note && !console.StartsCommand(body)

	switch answer := a.ForXMPP(); {
	case isText && (a.Posted || a.Reply.Seq != 0 || a.Refused != nil):
		c.rememberResponse("")
	case answer == "":
		c.rememberResponse(alreadyHandled)
	default:
		c.rememberResponse(alreadyHandled + " The answer was:\n" + answer)
	}
}

// rememberResponse sets the response to repeat if the current message is resent.
func (c *client) rememberResponse(response string) {
	if c.current == nil {
		return
	}

	c.r.resends.mu.Lock()
	defer c.r.resends.mu.Unlock()
	c.current.response = response
}
