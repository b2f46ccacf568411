// SPDX-License-Identifier: Apache-2.0

// Package push has chats and calls for help ring in closed browsers of staff, by the push services of the browsers' makers (RFC 8030).
//
// A push service learns that the desk has sent something, and when. It can't read what (RFC 8291), and even that is only the chat's number and
// its department. The leading node sends, so that each ring is sent once. What fails isn't repeated: the chat rings again by itself.
package push

import (
	"cmp"
	"context"
	"crypto/cipher"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"sync"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"

	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
	"refdesk/gateway/wording"
)

// How rings are sent.
const (
	sendTime = 10 * time.Second
	ringLife = time.Minute      // a push service drops a ring that it can't deliver by then
	ringGap  = 10 * time.Second // between two rings of a chat
	atOnce   = 8                // requests to push services
)

// Config configures a Sender.
type Config struct {
	Node    string
	Contact string      // an https or mailto URL, for whoever runs a push service (RFC 8292 §2.1)
	Box     cipher.AEAD // seals the desk's key and the browsers' addresses in the records; it makes its own nonces
	Log     *slog.Logger
	// Near allows push services on this machine, without TLS. It is only for tests.
	Near bool
}

// Sender sends rings to closed browsers, and keeps which of them want any.
type Sender struct {
	cfg    Config
	store  desk.Store
	leader desk.Leader
	node   desk.Actor
	client *http.Client

	rang map[uint64]desk.Time // by chat: when it was last sent; only for ring
	free chan struct{}
	work sync.WaitGroup
}

// New returns a sender. The caller must call Run.
func New(cfg Config, store desk.Store, leader desk.Leader) *Sender {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	return &Sender{
		cfg: cfg, store: store, leader: leader, node: desk.NodeActor(cfg.Node),
		client: egress.NewClient(sendTime, func(netip.Addr) bool { return cfg.Near }),
		rang:   map[uint64]desk.Time{}, free: make(chan struct{}, atOnce),
	}
}

// Run sends rings whenever this node leads, until ctx ends.
func (s *Sender) Run(ctx context.Context) error {
	defer s.client.CloseIdleConnections()
	defer s.work.Wait()
	return s.leader.Lead(ctx, func(ctx context.Context, term desk.Term) error {
		return desk.Watch(ctx, s.store, s.node, &term.Start, func(desk.Cursor, bool) {}, func(b desk.Batch) {
			for _, e := range b.Events {
				switch {
				case e.Kind == desk.ChatRang:
					s.ring(ctx, e)
				case e.Kind == desk.UrgencyChanged && (e.Value == "marked" || e.Value == desk.HelpCalled || e.Value == desk.HelpRepeated):
					s.callForHelp(ctx, e)
				}
			}
		})
	})
}

// message is what the service worker of the staff pages gets.
type message struct {
	Title string `json:"title"`
	Body  string `json:"body"`
	Tag   string `json:"tag"` // a later message with the same one replaces this
}

// ring sends the ring of a chat to those whom only push reaches.
func (s *Sender) ring(ctx context.Context, e desk.Event) {
	if last, again := s.rang[e.Chat]; again && e.At.Sub(last) < ringGap {
		return
	}
	if len(s.rang) > 1000 {
		clear(s.rang)
	}
	s.rang[e.Chat] = e.At
	m := message{fmt.Sprintf("Chat %d is waiting", e.Chat), e.Department, fmt.Sprintf("refdesk-%d", e.Chat)}
	if d, err := desk.Read(ctx, s.store, s.node, func(r desk.Reader) (*desk.Department, error) { return r.Department(e.Department) }); err == nil {
		m.Body = wording.OneLine(d.Name)
	}
	s.push(ctx, e, desk.Reader.PushesFor, m)
}

// callForHelp sends a call for help to those whom only push reaches.
func (s *Sender) callForHelp(ctx context.Context, e desk.Event) {
	m := message{fmt.Sprintf("Help is needed in chat %d", e.Chat), "Somebody may be in danger. Please answer the call.", fmt.Sprintf("refdesk-help-%d", e.Chat)}
	s.push(ctx, e, desk.Reader.PushesForHelp, m)
}

// push sends a message about an event to the browsers that to returns for its chat and time.
func (s *Sender) push(ctx context.Context, e desk.Event, to func(desk.Reader, uint64, desk.Time) []*desk.PushBrowser, m message) {
	var browsers []*desk.PushBrowser
	var key *desk.PushKey
	err := s.store.View(ctx, s.node, func(r desk.Reader) (err error) {
		if browsers = to(r, e.Chat, e.At); len(browsers) > 0 {
			key, err = r.PushKey()
		}
		return err
	})
	if err != nil {
		if ctx.Err() == nil {
			s.cfg.Log.Warn("a chat doesn't ring in closed browsers", "chat", e.Chat, "err", err)
		}
		return
	}
	for _, b := range browsers {
		s.work.Go(func() {
			s.free <- struct{}{}
			defer func() { <-s.free }()
			if err := s.send(ctx, key, b, m); err != nil && ctx.Err() == nil {
				s.cfg.Log.Warn("a closed browser wasn't rung", "staff", b.Account, "chat", e.Chat, "err", err)
			}
		})
	}
}

// send sends one message. A browser that its push service no longer knows is forgotten.
func (s *Sender) send(ctx context.Context, key *desk.PushKey, b *desk.PushBrowser, m message) error {
	text, err := json.Marshal(m)
	if err != nil {
		return err
	}
	private, err := s.open(desk.SecretPushKey.AdditionalData(""), key.Sealed)
	if err != nil {
		return err
	}
	data, err := s.open(b.ID, b.Sealed)
	if err != nil {
		return err
	}
	var to webpush.Subscription
	if err := json.Unmarshal(data, &to); err != nil {
		return err
	}
	res, err := webpush.SendNotificationWithContext(ctx, text, &to, &webpush.Options{
		HTTPClient: s.client, Subscriber: s.cfg.Contact, TTL: int(ringLife / time.Second), Urgency: webpush.UrgencyHigh, Topic: m.Tag,
		VAPIDPublicKey: key.Public, VAPIDPrivateKey: string(private), RecordSize: 2048,
	})
	if err != nil {
		if at, ok := errors.AsType[*url.Error](err); ok {
			err = at.Err // without the address: whoever knows it can send there
		}
		return err
	}
	defer func() { _ = res.Body.Close() }()
	_, _ = io.Copy(io.Discard, io.LimitReader(res.Body, 64<<10)) // so that the connection can be used again
	switch {
	case res.StatusCode == http.StatusNotFound || res.StatusCode == http.StatusGone: // RFC 8030 §7.3
		return s.do(ctx, &desk.RemovePushBrowser{ID: b.ID})
	case res.StatusCode >= 300:
		return fmt.Errorf("its push service answers %s", res.Status)
	}
	return nil
}

func (s *Sender) do(ctx context.Context, x desk.Command) error {
	_, err := s.store.Do(ctx, desk.Request{Actor: s.node, Command: x})
	return err
}
