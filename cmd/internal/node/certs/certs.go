// SPDX-License-Identifier: Apache-2.0

// Package certs loads, checks and renews the TLS certificate of the web and XMPP servers.
package certs

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
)

const (
	pollInterval = 2 * time.Second // between checks for a new certificate
	warnInterval = 24 * time.Hour  // between repeated warnings in the log
)

// Manager provides the TLS certificate of the web and XMPP servers, from files or from ACME. A new
// certificate applies to new connections only, and handshakes never wait for the disk. A nil
// Manager stands for a node without a certificate.
type Manager struct {
	log   *slog.Logger
	acme  *acmeManager // nil until EnableACME is called
	pair  atomic.Pointer[tls.Certificate]
	state atomic.Pointer[State]

	mu          sync.Mutex       // guards the fields below
	cfg         config.Config    // file paths and required host names
	filePair    *tls.Certificate // loaded from the files
	fileStats   [2]os.FileInfo   // of the certificate and key files when they were loaded
	chainAdvice string           // result of missingChain for filePair
	selfIssued  bool             // filePair was issued by the cluster CA
	warnedAt    time.Time        // when a problem was last logged
}

// State describes the certificate in use. It is the zero value if there is none.
type State struct {
	NotAfter      time.Time     // expiry time
	RenewalMargin time.Duration // how long before expiry renewal becomes overdue
	Problem       string        // message for the admin, or empty
	Refused       bool          // browsers and XMPP clients will reject it
	SelfIssued    bool          // issued by the cluster CA, which browsers don't trust
}

// Trusted reports whether there is a certificate, and no known reason for clients to reject it.
func (s State) Trusted() bool { return !s.NotAfter.IsZero() && !s.Refused && !s.SelfIssued }

// State returns the state of the certificate in use. It never blocks.
func (m *Manager) State() State {
	if m == nil {
		return State{}
	}
	return *m.state.Load()
}

// ServesOwnCA reports whether the certificate in use is from the cluster CA, and ACME is not going to
// replace it.
func (m *Manager) ServesOwnCA() bool { return m.State().SelfIssued && m.acme.client() == nil }

// Load reads the configured certificate files. It returns nil if none are configured.
func Load(cfg config.Config, log *slog.Logger) (*Manager, error) {
	if cfg.TLS.Cert == "" {
		return nil, nil
	}
	c := &Manager{log: log, cfg: cfg}
	return c, c.setFiles(cfg.TLS)
}

// TLSConfig returns a server configuration, or nil if there is no certificate.
func (m *Manager) TLSConfig() *tls.Config {
	if m == nil {
		return nil
	}
	return &tls.Config{
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			if client := m.acme.client(); client != nil && slices.Equal(hello.SupportedProtos, []string{acmeProtocol}) {
				return client.magic.GetCertificate(hello) // TLS-ALPN-01 challenge
			}
			return m.pair.Load(), nil
		},
		MinVersion: tls.VersionTLS12,
	}
}

// HTTPSConfig is like TLSConfig, with the ALPN protocols for HTTP and ACME challenges.
func (m *Manager) HTTPSConfig() *tls.Config {
	conf := m.TLSConfig()
	if conf != nil {
		conf.NextProtos = []string{"h2", "http/1.1", acmeProtocol}
	}
	return conf
}

// Reload applies a changed [tls] section.
func (m *Manager) Reload(cfg config.TLS) error {
	return errors.Join(m.acme.configure(cfg.ACME), m.setFiles(cfg))
}

// HandleHTTPChallenge answers an ACME HTTP-01 challenge. It returns false for any other request.
func (m *Manager) HandleHTTPChallenge(w http.ResponseWriter, r *http.Request) bool {
	return m.acme.handleHTTPChallenge(w, r)
}

// RetryOrder makes a failed ACME order due immediately.
func (m *Manager) RetryOrder(ctx context.Context) error { return m.acme.resetBackoff(ctx) }

// setFiles switches to other certificate files.
func (m *Manager) setFiles(files config.TLS) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.load(files, time.Now())
}

// load rereads the files if they changed and uses them if the key matches the certificate. The
// caller must hold mu.
func (m *Manager) load(files config.TLS, now time.Time) error {
	// Stat before reading, so that a concurrent write is seen as a change next time.
	var stats [2]os.FileInfo
	for i, name := range []string{files.Cert, files.Key} {
		info, err := os.Stat(name)
		if err != nil {
			return fmt.Errorf("read the certificate (tls.cert, tls.key): %w", err)
		}
		stats[i] = info
	}

	unchanged := m.filePair != nil && files == m.cfg.TLS &&
		sameFile(stats[0], m.fileStats[0]) && sameFile(stats[1], m.fileStats[1])
	if !unchanged {
		pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
		if err != nil {
			return fmt.Errorf("read the certificate (tls.cert, tls.key): %w", err)
		}
		m.cfg.TLS = files
		m.fileStats = stats
		m.filePair = &pair
		m.chainAdvice = missingChain(m.cfg, &pair)
		m.selfIssued = IssuedByClusterCA(m.cfg, pair.Leaf)
	}

	m.choose(now)
	return nil
}

// choose selects the ACME certificate if there is one, and otherwise the one from the files. The
// caller must hold mu.
func (m *Manager) choose(now time.Time) {
	pair := m.filePair
	if signed := m.acme.pair(); signed != nil {
		pair = signed
	}
	m.pair.Store(pair)
	m.updateState(now)
}

// fromFiles returns the certificate from the configured files and any problem with it, even if it
// is not in use.
func (m *Manager) fromFiles(now time.Time) (*tls.Certificate, string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.filePair, evaluate(m.cfg, m.filePair.Leaf, m.chainAdvice, now).Problem
}

// sameFile reports whether a file is unchanged.
func sameFile(a, b os.FileInfo) bool {
	return os.SameFile(a, b) && a.ModTime().Equal(b.ModTime()) && a.Size() == b.Size()
}

var loadJob = lifetime.Job{
	Name:   "certificate loading",
	Impact: "The previous TLS certificate stays in use, but the node may not start again. Check tls.cert and tls.key.",
	Grace:  time.Minute, // a renewal replaces the certificate and the key one after the other
}

// Run polls for a new certificate until ctx is done.
func (m *Manager) Run(ctx context.Context) error {
	for ok := true; ok; ok = lifetime.Every(ctx, pollInterval) {
		loadJob.Report(ctx, m.log, m.refresh(time.Now()))
	}
	return nil
}

// refresh loads a new certificate if there is one, and logs problems with the one in use. It keeps
// the old certificate while the files are unusable.
func (m *Manager) refresh(now time.Time) error {
	m.mu.Lock()
	defer m.mu.Unlock()

	before := m.pair.Load()
	err := errors.Join(m.acme.refresh(), m.load(m.cfg.TLS, now))
	if leaf := m.pair.Load().Leaf; m.pair.Load() != before {
		m.log.Info("loaded new TLS certificate",
			"issuer", leaf.Issuer.String(), "ends", leaf.NotAfter.UTC().Format(time.DateOnly))
		m.warnedAt = time.Time{}
	}

	m.choose(now) // the old certificate may have expired meanwhile
	if s := m.state.Load(); s.Problem != "" && now.Sub(m.warnedAt) >= warnInterval {
		m.warnedAt = now
		m.log.Warn("the TLS certificate needs attention", "why", s.Problem)
	}
	return err
}

// updateState recomputes the State. The caller must hold mu.
func (m *Manager) updateState(now time.Time) {
	s := evaluate(m.cfg, m.filePair.Leaf, m.chainAdvice, now)
	s.SelfIssued = m.selfIssued
	m.acme.overrideState(m.cfg, &s, now)
	m.state.Store(&s)
}
