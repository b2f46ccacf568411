// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/web/staff/admin"
)

const (
	certificateLook = 2 * time.Second // how often the files of the certificate are looked at
	certificateTold = 24 * time.Hour  // how often the log repeats what is wrong with it
)

// certificate is the certificate of the web and the XMPP server. It follows its files, or what an authority has signed for the desk: a
// connection that begins after a change gets the new pair, and those before keep theirs. No connection waits for a disk.
type certificate struct {
	log    *slog.Logger
	orders *orders // by which an authority signs the desk's certificate; nil: the files hold it
	pair   atomic.Pointer[tls.Certificate]
	state  atomic.Pointer[CertificateState]

	mu    sync.Mutex       // guards what follows
	cfg   config.Config    // where the files are, and the names that it has to have
	filed *tls.Certificate // the pair of the files
	read  [2]os.FileInfo   // the files when it was read
	stale bool             // the files have changed, but can't be used; the log has it
	chain string           // what missingChain says of filed
	own   bool             // the desk's own authority has signed filed
	told  time.Time        // when the log said last what is wrong
}

// CertificateState is the state of the certificate of the web and XMPP servers. The zero value is that of a node without one.
type CertificateState struct {
	Ends    time.Time     // when it stops to hold
	Notice  time.Duration // how long before that it should have been renewed
	Problem string        // what somebody has to do about it, in sentences; "" = nothing
	Refused bool          // browsers and XMPP clients don't accept it as it is
	Own     bool          // the desk's own authority has signed it, which browsers don't know
}

// CertificateState returns the state of the certificate that this node uses. It never waits.
func (n *Node) CertificateState() CertificateState {
	if n.certificate == nil {
		return CertificateState{}
	}
	return *n.certificate.state.Load()
}

// certificateProblems lists what is wrong with the certificate. One that an authority signs for the desk is the same on all nodes.
func (n *Node) certificateProblems() []problem {
	if n.certificate == nil {
		return nil
	}
	s := n.CertificateState()
	p := problem{topic: admin.TopicCertificate, text: s.Problem, head: "The desk's certificate needs you", own: n.file().TLS.ACME.Email == ""}
	if s.Refused {
		p.head = "The desk's certificate isn't accepted"
	}
	return listed(p)
}

// newCertificate loads the certificate, or returns nil if none is configured.
func newCertificate(cfg config.Config, log *slog.Logger) (*certificate, error) {
	if cfg.TLS.Cert == "" {
		return nil, nil
	}
	c := &certificate{log: log, cfg: cfg}
	return c, c.change(cfg.TLS)
}

// config returns the TLS configuration for servers, or nil if there is no certificate.
func (c *certificate) config() *tls.Config {
	if c == nil {
		return nil
	}
	return &tls.Config{
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			if by := c.orders.signing(); by != nil && slices.Equal(hello.SupportedProtos, []string{acmeProtocol}) {
				return by.magic.GetCertificate(hello) // an authority's question
			}
			return c.pair.Load(), nil
		},
		MinVersion: tls.VersionTLS12,
	}
}

// change makes the certificate follow other files.
func (c *certificate) change(files config.TLS) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.load(files, time.Now())
}

// load reads the files if they have changed, uses them if they belong together, and checks them. The caller holds mu.
func (c *certificate) load(files config.TLS, now time.Time) error {
	var read [2]os.FileInfo // before the files are read: what is written meanwhile counts as a change
	for i, name := range []string{files.Cert, files.Key} {
		info, err := os.Stat(name)
		if err != nil {
			return fmt.Errorf("read the certificate (tls.cert, tls.key): %w", err)
		}
		read[i] = info
	}
	if c.filed == nil || files != c.cfg.TLS || !sameFile(read[0], c.read[0]) || !sameFile(read[1], c.read[1]) {
		pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
		if err != nil {
			return fmt.Errorf("read the certificate (tls.cert, tls.key): %w", err)
		}
		c.cfg.TLS, c.read = files, read
		c.filed, c.chain, c.own = &pair, missingChain(c.cfg, &pair), signedByDesk(c.cfg, pair.Leaf)
	}
	c.stale = false
	c.choose(now)
	return nil
}

// choose selects the certificate that an authority has signed for the desk, or that of the files until there is one. The caller holds mu.
func (c *certificate) choose(now time.Time) {
	pair := c.filed
	if signed := c.orders.pair(); signed != nil {
		pair = signed
	}
	c.pair.Store(pair)
	c.judge(now)
}

// ofFiles returns the certificate and key in the configured files and what is wrong with them, whether they are in use or not.
func (c *certificate) ofFiles(now time.Time) (*tls.Certificate, string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.filed, judgeCertificate(c.cfg, c.filed.Leaf, c.chain, now).Problem
}

// sameFile reports whether a file is unchanged.
func sameFile(a, b os.FileInfo) bool {
	return os.SameFile(a, b) && a.ModTime().Equal(b.ModTime()) && a.Size() == b.Size()
}

// follow checks the files for changes until ctx ends.
func (c *certificate) follow(ctx context.Context) error {
	for ok := true; ok; ok = lifetime.Every(ctx, certificateLook) {
		c.look(time.Now())
	}
	return nil
}

// look loads a new certificate if there is one. While the files can't be used it keeps the old one. What is wrong with it goes to the log.
func (c *certificate) look(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	before := c.pair.Load()
	if err := c.orders.read(); err != nil {
		c.log.Warn("the desk's certificate can't be read from the records", "err", err)
	}
	err := c.load(c.cfg.TLS, now)
	if err != nil && !c.stale {
		c.stale = true
		c.log.Warn("the files of the certificate have changed and can't be used; the desk keeps the old one and looks again", "err", err)
	}
	if leaf := c.pair.Load().Leaf; c.pair.Load() != before {
		c.log.Info("web and XMPP have a new certificate", "issuer", leaf.Issuer.String(), "ends", leaf.NotAfter.UTC().Format(time.DateOnly))
		c.told = time.Time{}
	}
	c.choose(now) // the old one may have ended meanwhile
	if s := c.state.Load(); s.Problem != "" && now.Sub(c.told) >= certificateTold {
		c.told = now
		c.log.Warn("somebody has to look after the certificate of web and XMPP", "why", s.Problem)
	}
}

// judge updates the state of the certificate. The caller holds mu.
func (c *certificate) judge(now time.Time) {
	s := judgeCertificate(c.cfg, c.filed.Leaf, c.chain, now)
	s.Own = c.own
	c.orders.judge(c.cfg, &s, now)
	c.state.Store(&s)
}
