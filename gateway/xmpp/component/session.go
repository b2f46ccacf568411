// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

// session represents an online user, across all their devices. Stanzas go to the bare JID; the
// library's server handles fan-out, push notifications and offline storage.
type session struct {
	p      *person
	id     string
	done   chan struct{}
	ended  atomic.Bool
	sender atomic.Pointer[string] // the resource that last wrote
	online atomic.Pointer[[]string]

	mu      sync.Mutex
	watched map[string]bool   // JIDs whose presence is forwarded, and whether they are available
	caps    *element.Element  // the chats' entity caps
	roster  map[string]string // JID → contactKey of our items on the server; nil until fetched
}

var _ c2s.Stream = (*session)(nil)

// resource is the resource under which component sessions are recorded.
const resource = "library"

func newSession(p *person) *session {
	return &session{p: p, id: xmpp.NewID(), done: make(chan struct{}), watched: map[string]bool{p.t.domains.Bot(): true}}
}

// ID returns 128 random bits in hex.
func (s *session) ID() string { return s.id }

// Account returns the account on the desk.
func (s *session) Account() string { return s.p.account }

// Bare returns the user's bare JID on the library's server.
func (s *session) Bare() string { return s.p.address }

// JID also returns the bare JID, which leaves the choice of device to the server.
func (s *session) JID() string { return s.p.address }

// Resource returns the resource of the device that wrote last, or a placeholder if none has.
func (s *session) Resource() string {
	if r := s.sender.Load(); r != nil {
		return *r
	}
	return resource
}

// Devices returns the full JIDs of the devices known to be online, and of the one that wrote last.
func (s *session) Devices() (out []string) {
	if all := s.online.Load(); all != nil {
		out = slices.Clone(*all)
	}
	if r := s.sender.Load(); r != nil && *r != "" && !slices.Contains(out, s.p.address+"/"+*r) {
		out = append(out, s.p.address+"/"+*r)
	}
	return out
}

// SetResource does nothing, because the library's server assigns resources.
func (s *session) SetResource(string) {}

// HasQueued reports whether a matching stanza is queued behind the current one. See xmpp.Lookahead.
func (s *session) HasQueued(ctx context.Context, timer <-chan time.Time, match func(*element.Element) bool) bool {
	return s.p.lookahead.HasQueued(ctx, timer, match)
}

// Done returns a channel that is closed when the session is over.
func (s *session) Done() <-chan struct{} { return s.done }

// Close ends the session. It doesn't wait.
func (s *session) Close(reason stream.Error) {
	if s.ended.CompareAndSwap(false, true) {
		s.p.post(func() { s.p.sessionClosed(s, reason) })
	}
}

// Send queues a stanza for the library's server, adapted for the link.
func (s *session) Send(el *element.Element, token any) error {
	if s.ended.Load() {
		return c2s.ErrClosed
	}

	el = s.outgoing(el)
	if el == nil {
		return nil
	}
	if changesSubscription(el) {
		s.p.t.send(el)
		return nil
	}

	err := s.p.t.out.add(s, el, token)
	if err != nil {
		s.Close(stream.ResourceConstraint)
	}
	if _, rings := token.(c2s.RingToken); rings {
		s.p.post(s.p.pingDevices)
	}
	return err
}

// outgoing adapts a stanza for the link, or returns nil to drop it. A component may only send from
// its own domain, and messages need a storage hint.
func (s *session) outgoing(el *element.Element) *element.Element {
	if el.Local == "iq" && el.Child(xmpp.NSRoster, "query") != nil {
		s.syncRoster(el)
		return nil
	}

	from := xmpp.Bare(el.Attr("from"))
	own := s.p.t.domains.Chat
	switch local, domain, _ := strings.Cut(from, "@"); {
	case from == own || domain == own:
	case hasText(el): // a colleague wrote it on the staff pages
		from = s.p.t.domains.Bot()
		el = xmpp.Message(xmpp.Chat, from, s.p.address, el.Attr("id"), s.p.t.displayName(local)+" writes: "+xmpp.Body(el))
	default: // colleagues see each other on their server
		return nil
	}

	switch {
	case el.Local == "presence":
		return s.filterPresence(el, from)
	case !hasText(el):
		return el
	}

	s.ensurePresence(from)
	return s.p.t.addArchiveHint(el.Copy())
}

// addArchiveHint adds no-permanent-store to msg in place, unless Config.Archive is set.
func (t *term) addArchiveHint(msg *element.Element) *element.Element {
	if !t.cfg.Archive && msg.Child(xmpp.NSHints, "no-permanent-store") == nil {
		msg.Add(xmpp.Hint("no-permanent-store"))
	}
	return msg
}

// filterPresence drops presence unless the user subscribes to the sender or is chatting with it, so
// that other operators' chats don't wake their phone.
func (s *session) filterPresence(el *element.Element, from string) *element.Element {
	kind := el.Attr("type")
	s.mu.Lock()
	defer s.mu.Unlock()

	if caps := el.Child(xmpp.NSCaps, "c"); caps != nil && s.p.t.domains.IsConversation(from) {
		s.caps = caps
	}

	_, known := s.watched[from]
	if !known && kind != xmpp.Subscribed && kind != xmpp.Unsubscribed {
		return nil
	}
	if known && (kind == "" || kind == xmpp.Unavailable) {
		s.watched[from] = kind == ""
	}
	return el
}

// maxWatched limits the JIDs whose presence is forwarded to one user.
const maxWatched = 500

// watch starts forwarding a JID's presence. It reports whether the JID was added.
func (s *session) watch(address string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	if _, known := s.watched[address]; known {
		return false
	}
	if len(s.watched) >= maxWatched {
		maps.DeleteFunc(s.watched, func(_ string, online bool) bool { return !online })
	}
	if len(s.watched) >= maxWatched {
		return false
	}

	s.watched[address] = true
	return true
}

// ensurePresence sends a chat's available presence before its first message.
func (s *session) ensurePresence(address string) {
	if !s.watch(address) {
		return
	}
	s.mu.Lock()
	caps := s.caps
	s.mu.Unlock()
	_ = s.p.t.out.add(s, xmpp.Available(address+"/patron", s.p.address, "", "").Add(caps), nil)
}

// displayName returns a staff member's name, falling back to the account.
func (t *term) displayName(account string) string {
	p, err := desk.Read(t.work, t.store, t.node, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(account) })
	if err != nil {
		return account
	}
	return p.Name
}
