// SPDX-License-Identifier: Apache-2.0

// Package push wakes staff's sleeping devices with Web Push (RFC 8030) and XMPP push (XEP-0357).
//
// The push service sees only that a message was sent, and when. A Web Push payload is encrypted
// (RFC 8291) and contains no more than the chat number and department. XMPP notifications are empty.
// Only the leader sends, which avoids duplicates.
// Failures are not retried, because a waiting chat rings again anyway.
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
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/stafftext"
)

// Delivery parameters.
const (
	sendTimeout     = 10 * time.Second
	messageTTL      = time.Minute      // the push service drops undelivered messages after this
	minRingInterval = 10 * time.Second // minimum time between notifications for one chat
)

// Config configures a Sender.
type Config struct {
	Node    string
	Contact string      // VAPID subject: an https or mailto URL (RFC 8292 §2.1)
	Box     cipher.AEAD // encrypts the VAPID key and subscriptions at rest; must generate its own nonces
	Log     *slog.Logger
	// Near allows push services on this machine, without TLS. It is only for tests.
	Near bool
	// Trial means that the desk is a trial copy. Its subscriptions are real, so it sends nothing.
	Trial bool
}

// Sender manages push subscriptions and sends notifications to them.
type Sender struct {
	cfg    Config
	store  desk.Store
	leader desk.Leader
	node   desk.Actor
	client *http.Client

	lastRing map[uint64]desk.Time // by chat number; accessed only by ring
	wg       sync.WaitGroup
	failures failureLog
}

// New returns a sender. The caller must call Run.
func New(cfg Config, store desk.Store, leader desk.Leader) *Sender {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	return &Sender{
		cfg:      cfg,
		store:    store,
		leader:   leader,
		node:     desk.NodeActor(cfg.Node),
		client:   egress.NewClient(sendTimeout, func(netip.Addr) bool { return cfg.Near }),
		lastRing: map[uint64]desk.Time{},
	}
}

// Run sends notifications while this node is the leader, until ctx is cancelled.
func (s *Sender) Run(ctx context.Context) error {
	if s.cfg.Trial {
		<-ctx.Done()
		return nil
	}

	defer s.client.CloseIdleConnections()
	defer s.wg.Wait()

	return s.leader.Lead(ctx, func(ctx context.Context, term desk.Term) error {
		defer s.failures.reset() // only the next leader can tell whether they continue

		return watch(ctx, s.store, s.node, term, desk.PushSetting, s.cfg.Log, func(e desk.Event) { s.handle(ctx, e) })
	})
}

// handle sends an event's notification, if it has one, to the staff who can be reached only by push.
func (s *Sender) handle(ctx context.Context, e desk.Event) {
	p := stafftext.EventForPush(e)
	if p.Title == "" {
		return
	}

	m := message{Title: p.Title, Body: p.Body, Tag: p.Tag}
	switch p.To {
	case stafftext.PushAddressees:
		s.pushDirect(ctx, e, m)
	case stafftext.PushRung:
		s.ring(ctx, e, m)
	case stafftext.PushHelpers:
		s.push(ctx, e, desk.Reader.PushTargetsForHelpCall, m)
	}
}

// message is the payload that the web UI's service worker receives.
type message struct {
	Title string `json:"title"`
	Body  string `json:"body"`
	Tag   string `json:"tag"` // a later notification with the same tag replaces this one
}

// ring announces a waiting chat to the staff who can be reached only by push.
func (s *Sender) ring(ctx context.Context, e desk.Event, m message) {
	if last, ok := s.lastRing[e.Chat]; ok && e.At.Sub(last) < minRingInterval {
		return
	}
	if len(s.lastRing) > 1000 {
		clear(s.lastRing)
	}

	s.lastRing[e.Chat] = e.At

	if body, err := desk.Get(ctx, s.store, s.node, func(r desk.Reader) string { return stafftext.RingPushBody(r, e) }); err == nil {
		m.Body = body
	}

	s.push(ctx, e, func(r desk.Reader, chat uint64, now desk.Time) []*desk.WebPushSubscription {
		_, awake := r.WebPushSubscriptionsFor(e)
		s.pushIfUnacknowledged(ctx, e, awake, m)
		return r.PushTargetsForChat(chat, now)
	}, m)
}

// push sends m asynchronously to the subscriptions that recipients selects for e. Requests share no
// queue, so that a slow service delays only its own.
func (s *Sender) push(
	ctx context.Context, e desk.Event, recipients func(desk.Reader, uint64, desk.Time) []*desk.WebPushSubscription, m message,
) {
	var browsers []*desk.WebPushSubscription
	var key *desk.PushKey
	err := s.store.View(ctx, s.node, func(r desk.Reader) (err error) {
		browsers = recipients(r, e.Chat, e.At)
		if len(browsers) > 0 {
			key, err = r.PushKey()
		}
		return err
	})
	if err != nil {
		if ctx.Err() == nil {
			s.cfg.Log.Warn("push subscriptions could not be read", "chat", e.Chat, "err", err)
		}
		return
	}

	for _, b := range browsers {
		s.wg.Go(func() {
			err := s.send(ctx, key, b, m)
			if ctx.Err() != nil {
				return
			}

			s.failures.record(b.ID, b.Account, err, e.At.Std())
			if err != nil {
				s.cfg.Log.Warn("browser push notification failed", "staff", b.Account, "chat", e.Chat, "err", err)
			}
		})
	}
}

// send delivers m to one subscription, and deletes the subscription if it has expired.
func (s *Sender) send(ctx context.Context, key *desk.PushKey, b *desk.WebPushSubscription, m message) error {
	payload, err := json.Marshal(m)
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

	var sub webpush.Subscription
	if err := json.Unmarshal(data, &sub); err != nil {
		return err
	}

	// There is no Topic header, because Apple's service is reported to reject some valid topics. The
	// payload's tag already collapses repeated notifications.
	res, err := webpush.SendNotificationWithContext(ctx, payload, &sub, &webpush.Options{
		HTTPClient:      s.client,
		Subscriber:      s.cfg.Contact,
		TTL:             int(messageTTL / time.Second),
		Urgency:         webpush.UrgencyHigh,
		VAPIDPublicKey:  key.Public,
		VAPIDPrivateKey: string(private),
		RecordSize:      2048,
	})
	if err != nil {
		if urlErr, ok := errors.AsType[*url.Error](err); ok {
			err = urlErr.Err // keep the endpoint, a capability URL, out of the logs
		}
		return err
	}
	defer func() { _ = res.Body.Close() }()

	_, _ = io.Copy(io.Discard, io.LimitReader(res.Body, 64<<10)) // drain the body so that the connection is reused
	switch {
	case res.StatusCode == http.StatusNotFound || res.StatusCode == http.StatusGone: // RFC 8030 §7.3
		return s.do(ctx, &desk.RemoveWebPushSubscription{ID: b.ID})
	case res.StatusCode >= 300:
		return fmt.Errorf("the push service responded with %s", res.Status)
	}
	return nil
}

func (s *Sender) do(ctx context.Context, x desk.Command) error {
	_, err := s.store.Do(ctx, desk.Request{Actor: s.node, Command: x})
	return err
}
