// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

// client is one session of a member.
type client struct {
	r     *Router
	m     *member
	s     c2s.Stream
	actor desk.Actor

	shared     sharedStream // s as a sharedStream, or nil
	hasArchive bool         // refdesk serves MAM for this session
	openedSeq  uint64       // seq of the SessionOpened event
	relayed    atomic.Int32 // pending IQs to sessions on other nodes

	// Only the stream's goroutine uses the following fields.
	unnumbered      uint64                // counts stanzas that have no XEP-0198 sequence number
	composing       map[deviceSlot]uint64 // by slot being typed in: the last seq seen when typing began
	draftingTicket  uint64                // the ticket being typed in, or 0
	paste           paste
	current         *receivedMessage // the message being handled, if Router.resends has it
	written         []writtenID      // recent messages sent to chats
	commandSessions []commandSession // ad-hoc commands in progress, the oldest first

	delivered    *seqTracker[uint64] // by chat: the last event that the client acknowledged
	pendingRings pendingRings
	speakers     speakerTracker

	// Only the member's jobs use the following fields.
	introduced   [desk.ChatSlotCount + 1]uint64 // by slot: seq of its last introduction
	lateDevices  map[string]map[uint64]bool     // by full JID: chats for which !history was suggested
	rings        map[uint64]string              // by chat: id of the newest ring
	pepNodes     map[string]bool                // PEP nodes that the client subscribes to
	lossReported bool                           // see reportLoss

	mu              sync.Mutex
	ended           bool
	state           clientState
	committed       presence // the presence last committed
	committedAt     time.Time
	lostDone        chan struct{} // closed when the MarkSessionLost attempt finishes
	commitScheduled bool          // a presence commit is pending
	sent            []sentMessage // messages waiting for receipts from the patron's page
	caps            string        // the caps hash from which pepNodes was derived
}

// clientState is what a client has announced and requested.
type clientState struct {
	presence   presence
	interested bool // requested the roster, so gets roster pushes (RFC 6121 §2.1.6)
	carbons    bool // XEP-0280

	archiveSynced bool // queried MAM before sending initial presence
}

// available reports whether the client has sent presence.
func (s clientState) available() bool { return s.presence.show != desk.ShowNone }

// acceptsMessages reports whether messages are delivered to the client (RFC 6121 §8.5.2).
func (s clientState) acceptsMessages() bool { return s.available() && s.presence.priority >= 0 }

func newClient(m *member, s c2s.Stream, opened uint64) *client {
	_, builtIn := s.(deviceStream) // component users have their archive on the library's server
	shared, _ := s.(sharedStream)
	return &client{
		r:           m.r,
		m:           m,
		s:           s,
		actor:       desk.StaffActor(m.account, s.ID()),
		openedSeq:   opened,
		hasArchive:  builtIn,
		shared:      shared,
		delivered:   newSeqTracker[uint64](500),
		lateDevices: map[string]map[uint64]bool{},
		rings:       map[uint64]string{},
		composing:   map[deviceSlot]uint64{},
	}
}

func (c *client) snapshot() clientState {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state
}

// send queues a stanza, or drops it if the session has ended. Anything important is redelivered
// after the next sign-in.
func (c *client) send(el *element.Element) { c.sendTracked(el, nil) }

// sendTracked is like send. Router.Acked gets token when the client acknowledges the stanza.
func (c *client) sendTracked(el *element.Element, token any) {
	c.speakers.observe(el)
	_ = c.s.Send(el, token)
}

// sendError responds to el with an error, unless el is itself an error or a result.
func (c *client) sendError(el *element.Element, e *xmpp.StanzaError) {
	if reply := xmpp.ErrorReply(el, e); reply != nil {
		c.send(reply)
	}
}

// fail responds to el with an error condition and a human-readable text.
func (c *client) fail(el *element.Element, cond stanza.Condition, text string) {
	c.sendError(el, &xmpp.StanzaError{Condition: cond, Text: text})
}

// bounce is like fail, for a message whose refusal no notice explains. See xmpp.Bounce.
func (c *client) bounce(el *element.Element, cond stanza.Condition, text string) {
	if reply := xmpp.Bounce(el, &xmpp.StanzaError{Condition: cond, Text: text}); reply != nil {
		c.send(reply)
	}
}

// result sends an IQ result.
func (c *client) result(iq, payload *element.Element) { c.send(xmpp.Result(iq, payload)) }

// sendNotice sends the client a system message from the given bare JID, unless text is empty.
func (c *client) sendNotice(from, text string) {
	if text == "" {
		return
	}
	for _, msg := range c.r.notices(from, c.s.JID(), text) {
		c.send(msg)
	}
}

// key returns the idempotency key of a stanza. With stream management a client can repeat a stanza
// after a failure, on any node; without it the key only serves our own retries.
func (c *client) key(num uint32) desk.IdempotencyKey {
	if num != 0 {
		return desk.IdempotencyKey{Kind: desk.KeyStanza, Principal: c.s.ID(), ID: desk.StanzaID(num)}
	}
	c.unnumbered++
	return desk.IdempotencyKey{Kind: desk.KeySession, Principal: c.s.ID(), ID: fmt.Sprintf("stanza %d", c.unnumbered)}
}

// appendNewest appends x and drops the oldest elements beyond limit.
func appendNewest[T any](list []T, x T, limit int) []T {
	return append(list[max(0, len(list)-limit+1):], x)
}

// presence is the presence that a client has sent. The zero value means that it has sent none, or
// is unavailable.
type presence struct {
	show      desk.PresenceShow
	hasStatus bool // it includes a status text
	priority  int64
	xml       string // the stanza's serialised children, if any
}

// delivery is the ack token of a stanza that delivers an event. slot is set if the stanza
// introduces a chat on that slot.
type delivery struct{ chat, seq, slot uint64 }

// ringDelivery is the ack token of a ring.
type ringDelivery struct{ chat uint64 }

// Rings implements c2s.RingToken.
func (ringDelivery) Rings() {}

// sentMessage is a sent chat message that awaits a receipt or a displayed marker.
type sentMessage struct {
	chat, seq uint64
	id        string
	receipt   bool // a receipt is due on delivery (XEP-0184)
	displayed bool // a marker is due on display (XEP-0333)
}

// commandSession is an ad-hoc command that is waiting for its form to be submitted.
type commandSession struct {
	id    string // its sessionid
	name  string
	place console.Conversation
	at    time.Time
}
