// SPDX-License-Identifier: Apache-2.0

// Package sms exchanges text messages with Twilio and Kannel. Every node receives, and the leader
// sends.
package sms

import (
	"cmp"
	"context"
	"crypto/cipher"
	"crypto/rand"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

// Config configures a Service.
type Config struct {
	Node    string
	Box     cipher.AEAD // seals the gateways' secrets
	HashKey []byte      // for opt-outs; it must survive key rotation
	// Disabled prevents all requests to gateways, as a trial restore requires.
	Disabled bool

	PublicURL    func() string // of the patron host
	FileURL      func(*desk.File) string
	KeepFiles    func(context.Context, *desk.IngestSMS, []mail.File) error
	AllowPrivate func(netip.Addr) bool // for URLs entered in the web interface
	Now          func() time.Time
	Log          *slog.Logger
}

// Service connects the desk to the gateways of its numbers. It is safe for concurrent use.
type Service struct {
	cfg              Config
	store            desk.Store
	actor            desk.Actor
	trusted, guarded *http.Client
}

// New returns a Service. The caller mounts it at /sms/{number}, and calls Lead on the leader.
func New(cfg Config, store desk.Store) *Service {
	return &Service{
		cfg:     cfg,
		store:   store,
		actor:   desk.NodeActor(cfg.Node),
		trusted: newClient(&net.Dialer{}, proxyForHTTPS),
		guarded: newClient(egress.NewDialer(requestTimeout, cfg.AllowPrivate), nil),
	}
}

func (s *Service) commit(ctx context.Context, c desk.Command) (desk.Result, error) {
	return s.store.Do(ctx, desk.Request{Actor: s.actor, Command: c})
}

func (s *Service) number(ctx context.Context, number string) (*desk.SMSNumber, error) {
	return desk.Read(ctx, s.store, s.actor, func(r desk.Reader) (*desk.SMSNumber, error) { return r.SMSNumber(number) })
}

// connect returns a number's current record and its gateway.
func (s *Service) connect(ctx context.Context, number string) (*desk.SMSNumber, gateway, error) {
	if s.cfg.Disabled {
		return nil, nil, errors.New("SMS is off, because mail.accounts is false in the configuration")
	}

	n, err := s.number(ctx, number)
	if err != nil {
		return nil, nil, err
	}
	g, err := s.gateway(n)
	return n, g, err
}

func (s *Service) gateway(n *desk.SMSNumber) (gateway, error) {
	opened, err := s.open(n)
	if err != nil {
		return nil, err
	}

	a := account{SMSSettings: n.Settings, secrets: opened, client: s.trusted}
	a.webhook = strings.TrimSuffix(s.cfg.PublicURL(), "/") + "/sms/" + desk.PhoneDigits(a.Number)
	if n.UntrustedURL {
		a.client = s.guarded
	}

	switch a.Gateway {
	case desk.SMSTwilio:
		return twilio{a}, nil
	case desk.SMSKannel:
		return kannel{account: a}, nil
	case desk.SMSDemo:
		return demo{}, nil
	}
	return nil, errors.New("unknown gateway")
}

func additionalData(n *desk.SMSNumber) []byte {
	return []byte(desk.SecretSMS.AdditionalData(n.Settings.Number))
}

func (s *Service) open(n *desk.SMSNumber) (opened secrets, err error) {
	plaintext, err := s.cfg.Box.Open(nil, nil, n.Sealed, additionalData(n))
	if err != nil {
		return opened, errors.New("the gateway's secret can't be decrypted; enter it again")
	}
	err = json.Unmarshal(plaintext, &opened)
	return opened, err
}

// Seal returns a number's sealed secrets with a new password. It keeps the secret in Kannel's
// configuration valid.
func (s *Service) Seal(n *desk.SMSNumber, password string) []byte {
	old, _ := s.open(n) // a new number has none
	plaintext, _ := json.Marshal(secrets{Password: password, Inbound: cmp.Or(old.Inbound, rand.Text())})
	return s.cfg.Box.Seal(nil, nil, plaintext, additionalData(n))
}

// Instructions returns the configuration for a number's gateway, or the reason why there is none.
func (s *Service) Instructions(n *desk.SMSNumber) string {
	g, err := s.gateway(n)
	if err != nil {
		return err.Error()
	}
	return g.Instructions()
}

// Check verifies that a number's gateway is reachable and accepts the credentials.
func (s *Service) Check(ctx context.Context, number string) error {
	_, g, err := s.connect(ctx, number)
	if err != nil {
		return err
	}
	return g.Check(ctx)
}
