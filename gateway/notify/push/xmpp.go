// SPDX-License-Identifier: Apache-2.0

package push

import (
	"cmp"
	"context"
	"crypto/cipher"
	"crypto/tls"
	"errors"
	"log/slog"
	"maps"
	"net/netip"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/stafftext"
)

// batchInterval is the minimum time between two streams to one XMPP push service.
const batchInterval = time.Second

// XMPPConfig configures an XMPPSender.
type XMPPConfig struct {
	Node         string
	Domain       string                // domain of staff JIDs, from which notifications are sent
	TLS          *tls.Config           // its GetCertificate supplies the certificate for Domain; may be nil
	AllowPrivate func(netip.Addr) bool // accepts the non-public addresses that push services may have
	Box          cipher.AEAD           // encrypts registrations at rest; must generate its own nonces
	Log          *slog.Logger
	Trial        bool // the desk is a trial copy, which contacts no push service
}

// XMPPSender manages the push registrations of XMPP clients (XEP-0357), and wakes these clients
// with empty notifications.
type XMPPSender struct {
	cfg      XMPPConfig
	store    desk.Store
	leader   desk.Leader
	node     desk.Actor
	wg       sync.WaitGroup
	failures failureLog

	mu     sync.Mutex
	queues map[string]map[string]*desk.PushDevice // by domain and ID; a domain is present while drain runs
}

// NewXMPP returns a sender. The caller must call Run.
func NewXMPP(cfg XMPPConfig, store desk.Store, leader desk.Leader) *XMPPSender {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	return &XMPPSender{
		cfg:    cfg,
		store:  store,
		leader: leader,
		node:   desk.NodeActor(cfg.Node),
		queues: map[string]map[string]*desk.PushDevice{},
	}
}

// Run sends notifications while this node is the leader, until ctx is cancelled.
func (s *XMPPSender) Run(ctx context.Context) error {
	if s.cfg.Trial {
		<-ctx.Done()
		return nil
	}

	return s.leader.Lead(ctx, func(ctx context.Context, term desk.Term) error {
		defer s.failures.reset()
		defer s.wg.Wait()

		return watch(ctx, s.store, s.node, term, desk.XMPPPushSetting, s.cfg.Log, func(e desk.Event) { s.handle(ctx, e) })
	})
}

func (s *XMPPSender) handle(ctx context.Context, e desk.Event) {
	switch {
	case e.Kind == desk.SettingChanged && (e.Value == desk.XMPPPushSetting || e.Value == desk.PushDomainsSetting):
		s.failures.reset()
	case e.Kind == desk.DeviceChanged:
		s.forgetIfRevoked(ctx, desk.PushDevice{Account: e.Staff, Device: e.Value})
	case stafftext.EventForPush(e).To != 0:
		s.notify(ctx, e)
	}
}

// forgetIfRevoked clears the failures of a device without a registration, which no success could end.
func (s *XMPPSender) forgetIfRevoked(ctx context.Context, device desk.PushDevice) {
	registered, err := desk.Get(ctx, s.store, s.node, func(r desk.Reader) bool {
		return slices.ContainsFunc(r.PushDevices(device.Account), func(d *desk.PushDevice) bool { return d.Device == device.Device })
	})
	if err == nil && !registered {
		s.failures.record(device.ID(), device.Account, nil, time.Now())
	}
}

// notify wakes the devices that need an event.
func (s *XMPPSender) notify(ctx context.Context, e desk.Event) {
	var asleep, awake []*desk.PushDevice
	err := s.store.View(ctx, s.node, func(r desk.Reader) error {
		asleep, awake = r.PushDevicesFor(e)
		return nil
	})
	if err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("push registrations could not be read", "chat", e.Chat, "err", err)
	}

	s.enqueue(ctx, asleep...)
	for _, d := range awake {
		s.wg.Go(func() {
			if staysUnacknowledged(ctx, s.store, s.node, d.Account, e) {
				s.enqueue(ctx, d)
			}
		})
	}
}

// enqueue schedules notifications. They have no content, so those for one device are merged.
func (s *XMPPSender) enqueue(ctx context.Context, devices ...*desk.PushDevice) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, d := range devices {
		if s.queues[d.Domain] == nil {
			s.queues[d.Domain] = map[string]*desk.PushDevice{}
			s.wg.Go(func() { s.drain(ctx, d.Domain) })
		}
		s.queues[d.Domain][d.ID()] = d
	}
}

// takeBatch empties a domain's queue. If it was already empty, the caller must stop draining.
func (s *XMPPSender) takeBatch(domain string) []*desk.PushDevice {
	s.mu.Lock()
	defer s.mu.Unlock()

	batch := slices.Collect(maps.Values(s.queues[domain]))
	clear(s.queues[domain])
	if len(batch) == 0 {
		delete(s.queues, domain)
	}
	return batch
}

// errSuperseded means that a notification was sent, but its response was not awaited.
var errSuperseded = errors.New("the service had not responded when the next notification was due")

// drain sends a domain's queued notifications. It uses one stream at a time, because a server may
// respond on any of the desk's streams.
func (s *XMPPSender) drain(ctx context.Context, domain string) {
	for batch := s.takeBatch(domain); len(batch) > 0; batch = s.takeBatch(domain) {
		results, _ := s.publish(ctx, domain, batch)
		for i, d := range batch {
			if ctx.Err() == nil && !errors.Is(results[i], errSuperseded) {
				s.settle(ctx, d, results[i])
			}
		}
		lifetime.Sleep(ctx, batchInterval)
	}
}

// awaitNextBatch waits at least batchInterval for a domain to have queued notifications. It returns
// false if ctx ends first.
func (s *XMPPSender) awaitNextBatch(ctx context.Context, domain string) (queued bool) {
	for !queued && lifetime.Sleep(ctx, batchInterval) {
		s.mu.Lock()
		queued = len(s.queues[domain]) > 0
		s.mu.Unlock()
	}
	return queued
}
