// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"cmp"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3/acme"
	"go.uber.org/zap"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/node/replica"
)

// LetsEncrypt is the ACME directory URL of Let's Encrypt.
const LetsEncrypt = certmagic.LetsEncryptProductionCA

const (
	orderTimeout  = desk.CertificateLockTTL - time.Minute // ends before the lock expires
	orderRetry    = 30 * time.Minute                      // doubles with each failure
	orderRetryMax = 12 * time.Hour
	storeTimeout  = time.Minute     // for writes to the store
	shutdownGrace = 5 * time.Second // for writes that are pending at shutdown

	certificateItem = "refdesk/certificate"
	attemptItem     = "refdesk/attempt"

	acmeProtocol = "acme-tls/1" // ALPN protocol of the TLS-ALPN-01 challenge (RFC 8737)
)

// storedCert is the stored form of the certificate that all nodes share.
type storedCert struct {
	Directory string `json:"Directory"` // ACME directory URL
	Chain     []byte `json:"Chain"`     // PEM
	Key       []byte `json:"Key"`       // PEM
	DeskKey   string `json:"DeskKey"`   // desk key hash; a rekey forces a new order, as former nodes know Key
}

// attempt is the result of the last order.
type attempt struct {
	Directory string    `json:"Directory"`
	Account   string    `json:"Account,omitempty"` // external account binding (EAB) key ID
	Names     []string  `json:"Names"`
	Failed    int       `json:"Failed"`  // consecutive failures
	Problem   string    `json:"Trouble"` // empty on success
	Again     time.Time `json:"Again"`   // earliest time for another order with the same names
}

// acmeManager obtains one ACME certificate for the whole cluster. One node places the orders. The
// account, challenge responses and certificate are replicated, so any node can serve them.
type acmeManager struct {
	current          atomic.Pointer[acmeClient] // nil if ACME is not configured
	defaultDirectory string                     // used if the configuration names no directory
	listeners        listeners.Set              // where challenges arrive
	storage          *Storage
	deskKeyHash      string     // see storedCert.DeskKey
	refreshMu        sync.Mutex // serializes updates of state
	state            atomic.Pointer[acmeState]
}

// acmeClient talks to the configured CA.
type acmeClient struct {
	cfg     config.ACME
	magic   *certmagic.Config
	cache   *certmagic.Cache
	issuer  *certmagic.ACMEIssuer
	renewal renewalInfo // used only by the ordering goroutine
}

// acmeState is a node's cached copy of the stored certificate and the last attempt.
type acmeState struct {
	cert        storedCert
	pair        *tls.Certificate // nil until a certificate is issued
	certTime    desk.Time        // when cert was stored
	attempt     attempt
	attemptTime desk.Time // when attempt was stored
}

// EnableACME connects the Manager to the store, so that it can answer challenges and use the shared
// certificate whenever ACME is configured. It must be called before Run.
func (m *Manager) EnableACME(
	store *replica.Store, sealer *keyring.Sealer, deskKey []byte, ports listeners.Set, defaultDirectory string,
) error {
	if m == nil {
		return nil
	}

	o := &acmeManager{
		defaultDirectory: defaultDirectory,
		listeners:        ports,
		storage:          NewStorage(store, store.Actor(), sealer),
		deskKeyHash:      keyring.Hash(deskKey),
	}

	o.state.Store(&acmeState{})
	if err := o.configure(m.cfg.TLS.ACME); err != nil {
		return err
	}

	m.acme = o
	_ = m.refresh(time.Now()) // Run retries, and reports failures
	return nil
}

// configure switches to the CA in cfg. An order in progress finishes with the previous CA.
func (m *acmeManager) configure(cfg config.ACME) error {
	before := m.current.Load()
	if (before == nil && cfg.Email == "") || (before != nil && before.cfg == cfg) {
		return nil
	}

	var next *acmeClient
	if cfg.Email != "" {
		directory := cmp.Or(cfg.Directory, m.defaultDirectory)
		if directory == "" {
			return errors.New("no CA is configured; set its ACME directory URL (tls.acme.directory)")
		}
		next = newACMEClient(cfg, directory, m.storage, m.listeners)
	}

	m.current.Store(next)
	if before != nil {
		before.cache.Stop()
	}
	return nil
}

// newACMEClient returns a client that offers the challenge types that the listeners can serve.
func newACMEClient(cfg config.ACME, directory string, records *Storage, s listeners.Set) *acmeClient {
	client := &acmeClient{cfg: cfg}
	template := certmagic.ACMEIssuer{
		CA:     directory,
		TestCA: directory,
		Email:  cfg.Email,
		Agreed: true,
		Logger: zap.NewNop(),
	}

	if cfg.CA != "" {
		template.TrustedRoots = x509.NewCertPool()
		for _, cert := range readCertificates(cfg.CA) {
			template.TrustedRoots.AddCert(cert)
		}
	}

	template.AltHTTPPort = listenerPort(s.HTTP)
	template.DisableHTTPChallenge = s.HTTP == nil || (s.HTTPS != nil && listeners.IsLoopback(s.HTTP))
	template.AltTLSALPNPort = listenerPort(s.HTTPS)
	template.DisableTLSALPNChallenge = s.HTTPS == nil
	client.cache = certmagic.NewCache(certmagic.CacheOptions{
		GetConfigForCert: func(certmagic.Certificate) (*certmagic.Config, error) { return client.magic, nil },
		Logger:           zap.NewNop(),
	})

	client.magic = certmagic.New(client.cache, certmagic.Config{
		Storage: records,
		Logger:  zap.NewNop(),
		Issuers: []certmagic.Issuer{},
	})

	client.issuer = certmagic.NewACMEIssuer(client.magic, template)
	client.magic.Issuers = []certmagic.Issuer{client.issuer}
	return client
}

// listenerPort returns the port of l, or 0 if l is nil.
func listenerPort(l net.Listener) int {
	if l == nil {
		return 0
	}
	return listeners.Port(l.Addr().String())
}

// Close stops certmagic's background goroutines.
func (m *Manager) Close() {
	if m == nil {
		return
	}
	if client := m.acme.client(); client != nil {
		client.cache.Stop()
	}
}

// client returns the current ACME client, or nil if ACME is not configured.
func (m *acmeManager) client() *acmeClient {
	if m == nil {
		return nil
	}
	return m.current.Load()
}

func (m *acmeManager) handleHTTPChallenge(w http.ResponseWriter, r *http.Request) bool {
	client := m.client()
	return client != nil && client.issuer.HandleHTTPChallenge(w, r)
}

// pair returns the ACME certificate, or nil if there is none yet.
func (m *acmeManager) pair() *tls.Certificate {
	if m.client() == nil {
		return nil
	}
	return m.state.Load().pair
}

// resetBackoff clears the stored retry time of a failed order. It works on any node.
func (m *acmeManager) resetBackoff(ctx context.Context) error {
	if m.client() == nil {
		return nil
	}

	err := m.refresh()
	a := m.state.Load().attempt
	if a.Problem == "" || err != nil {
		return err
	}

	a.Again = time.Time{}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	return m.storeJSON(ctx, attemptItem, a)
}

// refresh updates the cached state from the store.
func (m *acmeManager) refresh() error {
	if m.client() == nil {
		return nil
	}

	m.refreshMu.Lock()
	defer m.refreshMu.Unlock()

	x := *m.state.Load()
	var s storedCert
	at, err := m.readItem(certificateItem, x.certTime, &s)
	if err == nil && at != x.certTime {
		pair, errPair := tls.X509KeyPair(s.Chain, s.Key)
		if errPair != nil {
			return errPair
		}
		x.cert = s
		x.pair = &pair
		x.certTime = at
	}

	var a attempt
	tried, errTried := m.readItem(attemptItem, x.attemptTime, &a)
	if errTried == nil && tried != x.attemptTime {
		x.attempt = a
		x.attemptTime = tried
	}

	if err = errors.Join(err, errTried); err == nil {
		m.state.Store(&x)
	}

	return err
}

// readItem decodes a stored item unless its modification time equals last, and returns that time.
func (m *acmeManager) readItem(name string, last desk.Time, to any) (desk.Time, error) {
	item, err := m.storage.item(context.Background(), name)
	if errors.Is(err, fs.ErrNotExist) {
		return last, nil
	}
	if err != nil || item.At == last {
		return last, err
	}

	data, err := m.storage.open(item)
	if err != nil {
		return last, err
	}
	return item.At, json.Unmarshal(data, to)
}

// due reports whether to order a certificate for names. A matching certificate is renewed when a
// third of its lifetime is left, or earlier if the CA suggests so.
func (s *acmeState) due(cfg config.ACME, deskKey string, names []string, suggested, now time.Time) bool {
	sameOrigin := s.cert.Directory == cfg.Directory && s.cert.DeskKey == deskKey
	if s.pair != nil && sameOrigin && len(uncoveredNames(s.pair.Leaf, names)) == 0 {
		leaf := s.pair.Leaf
		renewAt := leaf.NotAfter.Add(-leaf.NotAfter.Sub(leaf.NotBefore) / 3)
		if now.Before(renewAt) && (suggested.IsZero() || now.Before(suggested)) {
			return false
		}
	}

	a := s.attempt
	sameOrder := a.Directory == cfg.Directory && a.Account == cfg.KeyID && slices.Equal(a.Names, names)
	return !sameOrder || !now.Before(a.Again)
}

func (m *acmeManager) storeJSON(ctx context.Context, name string, v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return m.storage.Store(ctx, name, data)
}

// order generates a private key and obtains a certificate for it.
func (c *acmeClient) order(ctx context.Context, names []string) (r storedCert, err error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return r, err
	}

	der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: names}, key)
	if err != nil {
		return r, err
	}

	csr, err := x509.ParseCertificateRequest(der)
	if err != nil {
		return r, err
	}

	c.issuer.ExternalAccount, err = ExternalAccount(c.cfg)
	if err != nil {
		return r, err
	}
	if err := c.issuer.PreCheck(ctx, names, false); err != nil {
		return r, err
	}

	issued, err := c.issuer.Issue(ctx, csr)
	if err != nil {
		return r, err
	}

	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return r, err
	}

	r = storedCert{
		Directory: c.cfg.Directory,
		Chain:     issued.Certificate,
		Key:       pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
	}

	if _, err := tls.X509KeyPair(r.Chain, r.Key); err != nil {
		return r, fmt.Errorf("it returned no usable certificate: %w", err)
	}
	return r, nil
}

// ExternalAccount reads the external account binding (EAB), or returns nil if none is configured.
// It accepts the key in standard or URL-safe base64, since CAs use both.
func ExternalAccount(cfg config.ACME) (*acme.EAB, error) {
	if cfg.KeyFile == "" {
		return nil, nil
	}

	text, err := os.ReadFile(cfg.KeyFile)
	if err != nil {
		return nil, fmt.Errorf("read tls.acme.eab_key_file: %w", err)
	}

	key := strings.NewReplacer("+", "-", "/", "_", "=", "").Replace(strings.TrimSpace(string(text)))
	if _, err := base64.RawURLEncoding.DecodeString(key); err != nil || key == "" {
		return nil, fmt.Errorf("%s contains no HMAC key; it must contain only the key, exactly as the CA shows it (tls.acme.eab_key_file)",
			cfg.KeyFile)
	}
	return &acme.EAB{KeyID: cfg.KeyID, MACKey: key}, nil
}
