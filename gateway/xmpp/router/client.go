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
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

// client is one session of a member.
type client struct {
	r     *Router
	m     *member
	s     c2s.Stream
	actor desk.Actor

	shared  sharedStream // s, if it is one
	archive bool         // the desk keeps the account's archive
	opened  uint64       // seq of the event that announced the session
	relayed atomic.Int32 // unanswered iqs to sessions on other nodes

	// Only the stream's goroutine uses the following fields.
	unnumbered uint64                // stanzas without a number of stream management, counted by us
	writing    map[deviceLine]uint64 // lines on which somebody is typing, with the newest event that they knew when they began
	writingIn  uint64                // the ticket in which they are typing; 0 = none
	paste      paste
	written    []writtenID      // the newest messages to chats
	forms      []commandSession // ad-hoc commands in progress, the oldest first

	delivered *progress[uint64] // by chat: the newest event that the client has received

	// Only the member's jobs use the following fields.
	introduced [desk.FixedLineCount + 1]uint64 // by line: the event of its last introduction
	late       map[string]map[uint64]bool      // devices that came online beside others, and the chats whose history they were offered
	rings      map[uint64]string               // by chat: id of the newest ring
	nodes      map[string]bool                 // PubSub nodes whose changes the client wants

	mu              sync.Mutex
	over            bool
	state           clientState
	committed       presence // what the desk knows
	committedAt     time.Time
	told            chan struct{} // closed once the desk knows that the connection broke
	commitScheduled bool          // of the presence
	sent            []sentLine    // lines waiting for receipts from the patron's page
	caps            string        // the capabilities that nodes was read from
}

// clientState is what a client has announced and requested.
type clientState struct {
	presence   presence
	interested bool // has requested the contact list, and gets roster pushes (RFC 6121 §2.1.6)
	carbons    bool // XEP-0280

	readArchive bool // has read the archive before it sent presence
}

// available reports whether the client has sent presence.
func (s clientState) available() bool { return s.presence.show != desk.NoShow }

// takesMessages reports whether messages are delivered to the client (RFC 6121 §8.5.2).
func (s clientState) takesMessages() bool { return s.available() && s.presence.priority >= 0 }

func newClient(m *member, s c2s.Stream, opened uint64) *client {
	_, own := s.(deviceStream) // others' accounts have an archive on the library's own server
	shared, _ := s.(sharedStream)
	return &client{
		r: m.r, m: m, s: s, actor: desk.StaffActor(m.account, s.ID()), opened: opened, archive: own, shared: shared,
		delivered: newProgress[uint64](500), late: map[string]map[uint64]bool{}, rings: map[uint64]string{}, writing: map[deviceLine]uint64{},
	}
}

func (c *client) snapshot() clientState {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state
}

// send queues a stanza. If the session is over the stanza is dropped: whatever matters is sent again after the next sign-in.
func (c *client) send(el *element.Element) { _ = c.s.Send(el, nil) }

// sendError answers a stanza with an error, if it may be answered.
func (c *client) sendError(el *element.Element, e *xmpp.StanzaError) {
	if reply := xmpp.ErrorReply(el, e); reply != nil {
		c.send(reply)
	}
}

// fail answers a stanza with an error condition and a text for people.
func (c *client) fail(el *element.Element, cond stanza.Condition, text string) {
	c.sendError(el, &xmpp.StanzaError{Condition: cond, Text: text})
}

// result answers an iq.
func (c *client) result(iq, payload *element.Element) { c.send(xmpp.Result(iq, payload)) }

// say sends the client a sentence from a bare address of the desk.
func (c *client) say(from, text string) {
	if text != "" {
		c.send(c.r.sentence(from, c.s.JID(), text))
	}
}

// key returns the idempotency key of a stanza. With stream management a client can repeat a stanza after a failure, on any
// node; without it the key only serves our own retries.
func (c *client) key(num uint32) desk.Key {
	if num != 0 {
		return desk.Key{Kind: desk.KeyStanza, Principal: c.s.ID(), ID: desk.StanzaID(num)}
	}
	c.unnumbered++
	return desk.Key{Kind: desk.KeySession, Principal: c.s.ID(), ID: fmt.Sprintf("stanza %d", c.unnumbered)}
}

// appendNewest appends to a list that keeps only so many of its newest elements.
func appendNewest[T any](list []T, x T, most int) []T {
	return append(list[max(0, len(list)-most+1):], x)
}

// presence is the presence that a client has sent. The zero value means that it has sent none, or is unavailable.
type presence struct {
	show     desk.Show
	status   bool // there is a text
	priority int64
	xml      string // the content of its stanza; "" = no more than the above
}

// delivery is the token of a stanza that delivers an event to a client. line is set if the stanza introduces the chat on a
// line.
type delivery struct{ chat, seq, line uint64 }

// ringDelivery is the token of a ring.
type ringDelivery struct{ chat uint64 }

// Rings marks the token for streams that have to know, see sharedStream.
func (ringDelivery) Rings() {}

// sentLine is a line from a client that has requested a receipt or a marker.
type sentLine struct {
	chat, seq uint64
	id        string
	receipt   bool // XEP-0184: the page has received it
	displayed bool // XEP-0333: the page has shown it
}

// commandSession is a command whose form a client is filling in.
type commandSession struct {
	id    string // its sessionid
	name  string
	place console.Place
	at    time.Time
}
