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
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

// session is the time for which somebody is online, on any number of devices. Their server delivers what goes to the bare
// address to all of them, to phones by push, and keeps it for later if allowed.
type session struct {
	p      *person
	id     string
	done   chan struct{}
	over   atomic.Bool
	sender atomic.Pointer[string] // the resource that last wrote
	online atomic.Pointer[[]string]

	mu     sync.Mutex
	wanted map[string]bool   // addresses whose presence is sent to the person; false: the last one was that they are gone
	caps   *element.Element  // of chats
	listed map[string]string // the desk's contacts on the person's list, by contactKey; nil until the server has sent them
}

var _ c2s.Stream = (*session)(nil)

// resource is the name that the desk uses for this way of being connected.
const resource = "library"

func newSession(p *person) *session {
	return &session{p: p, id: xmpp.NewID(), done: make(chan struct{}), wanted: map[string]bool{p.t.domains.Bot(): true}}
}

// ID returns 128 random bits in hex.
func (s *session) ID() string { return s.id }

// Account returns the account on the desk.
func (s *session) Account() string { return s.p.account }

// Bare returns the address on the library's server.
func (s *session) Bare() string { return s.p.address }

// JID returns the bare address, too: the server knows best which device should get what.
func (s *session) JID() string { return s.p.address }

// Resource returns the resource of the device that last wrote. Until then it returns a name that stands for all devices.
func (s *session) Resource() string {
	if r := s.sender.Load(); r != nil {
		return *r
	}
	return resource
}

// Devices returns the full addresses of the devices that are online, as far as the desk may see them, and of the one that last
// wrote.
func (s *session) Devices() (out []string) {
	if all := s.online.Load(); all != nil {
		out = slices.Clone(*all)
	}
	if r := s.sender.Load(); r != nil && *r != "" && !slices.Contains(out, s.p.address+"/"+*r) {
		out = append(out, s.p.address+"/"+*r)
	}
	return out
}

// Grant does nothing: the devices have their resources from their server.
func (s *session) Grant(string) {}

// Follows reports whether the person has sent a stanza that fits after the one that is being handled, see xmpp.Coming.
func (s *session) Follows(ctx context.Context, timer <-chan time.Time, fits func(*element.Element) bool) bool {
	return s.p.coming.Follows(ctx, timer, fits)
}

// Done returns a channel that is closed when the session is over.
func (s *session) Done() <-chan struct{} { return s.done }

// Close ends the session. It doesn't wait.
func (s *session) Close(reason stream.Error) {
	if s.over.CompareAndSwap(false, true) {
		s.p.post(func() { s.p.closed(s, reason) })
	}
}

// Send queues a stanza for the library's server, adapted for the link.
func (s *session) Send(el *element.Element, token any) error {
	if s.over.Load() {
		return c2s.ErrClosed
	}
	if el = s.outgoing(el); el == nil {
		return nil
	}
	if changesSubscription(el) {
		s.p.t.answer(el)
		return nil
	}
	err := s.p.t.out.add(s, el, token)
	if err != nil {
		s.Close(stream.ResourceConstraint)
	}
	if _, rings := token.(ring); rings {
		s.p.post(s.p.pingDevices)
	}
	return err
}

// outgoing adapts a stanza for the link: a component may only send from its own domain, and each message says whether the
// server may store it. It returns nil for stanzas that stay here.
func (s *session) outgoing(el *element.Element) *element.Element {
	if el.Local == "iq" && el.Child(xmpp.NSRoster, "query") != nil {
		s.list(el)
		return nil
	}
	from, own := xmpp.Bare(el.Attr("from")), s.p.t.domains.Chat
	switch local, domain, _ := strings.Cut(from, "@"); {
	case from == own || domain == own:
	case hasText(el): // a colleague wrote it on the staff pages
		from = s.p.t.domains.Bot()
		el = xmpp.Message(xmpp.Chat, from, s.p.address, el.Attr("id"), s.p.t.name(local)+" writes: "+xmpp.Body(el))
	default: // colleagues see each other on their server
		return nil
	}
	switch {
	case el.Local == "presence":
		return s.presence(el, from)
	case !hasText(el):
		return el
	}
	s.introduce(from)
	return s.p.t.notForArchive(el.Copy())
}

// notForArchive marks a message as one that the server may not archive, unless the configuration allows that. It changes the message.
func (t *term) notForArchive(msg *element.Element) *element.Element {
	if !t.cfg.Archive && msg.Child(xmpp.NSHints, "no-permanent-store") == nil {
		msg.Add(xmpp.Hint("no-permanent-store"))
	}
	return msg
}

// presence lets through only presence that the person has asked for, or of chats that they write to: a phone needn't wake up
// for somebody else's chat.
func (s *session) presence(el *element.Element, from string) *element.Element {
	kind := el.Attr("type")
	s.mu.Lock()
	defer s.mu.Unlock()
	if caps := el.Child(xmpp.NSCaps, "c"); caps != nil && s.p.t.domains.IsConversation(from) {
		s.caps = caps
	}
	_, known := s.wanted[from]
	if !known && kind != xmpp.Subscribed && kind != xmpp.Unsubscribed {
		return nil
	}
	if known && (kind == "" || kind == xmpp.Unavailable) {
		s.wanted[from] = kind == ""
	}
	return el
}

// maxWanted limits the addresses whose presence is sent to a person.
const maxWanted = 500

// want adds an address whose presence is sent to the person from now on. It reports whether the address is new.
func (s *session) want(address string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, known := s.wanted[address]; known {
		return false
	}
	if len(s.wanted) >= maxWanted {
		maps.DeleteFunc(s.wanted, func(_ string, online bool) bool { return !online })
	}
	if len(s.wanted) >= maxWanted {
		return false
	}
	s.wanted[address] = true
	return true
}

// introduce shows a chat as online before its first message.
func (s *session) introduce(address string) {
	if !s.want(address) {
		return
	}
	s.mu.Lock()
	caps := s.caps
	s.mu.Unlock()
	_ = s.p.t.out.add(s, xmpp.Available(address+"/patron", s.p.address, "", "").Add(caps), nil)
}

// name returns the name by which colleagues know an account.
func (t *term) name(account string) string {
	p, err := desk.Read(t.work, t.store, t.node, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(account) })
	if err != nil {
		return account
	}
	return p.Name
}
