// SPDX-License-Identifier: Apache-2.0

package node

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
	"refdesk/cluster/egress"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
)

// LetsEncrypt is the directory URL of an authority that signs for everybody.
const LetsEncrypt = certmagic.LetsEncryptProductionCA

const (
	orderTime     = desk.CertificateLockTime - time.Minute // an order ends before another node may begin one
	orderRetry    = 30 * time.Minute                       // after the first failure; each further one doubles it
	orderRetryMax = 12 * time.Hour
	keepTime      = time.Minute // bounds how long the records may take

	certificateItem = "refdesk/certificate"
	attemptItem     = "refdesk/attempt"

	acmeProtocol = "acme-tls/1" // what an authority speaks to see whether a name leads here (RFC 8737)
)

// signed is the certificate that all nodes use, as it is stored in the records.
type signed struct {
	Directory string // of the authority
	Chain     []byte // PEM
	Key       []byte // PEM
	DeskKey   string // the hash of the desk's key at that time: who has left with an older one has Key, too
}

// attempt is the result of the last order.
type attempt struct {
	Directory string
	Account   string `json:",omitempty"` // the library's there
	Names     []string
	Failed    int       // how many orders have failed in a row
	Problem   string    `json:"Trouble"` // why, in sentences; "" = it went well
	Again     time.Time // no other one for the same names before that
}

// orders obtains one certificate for all nodes from an authority, by ACME. The node that leads orders; the account, the answers to the
// authority's questions and the certificate are in the records, where each node finds them.
type orders struct {
	by      atomic.Pointer[signing] // nil: the configuration wants no such certificate
	signer  string                  // see Options.Signer
	sockets sockets                 // where the authority's questions come
	records *certificateRecords
	deskKey string // as in signed
	nodes   func(ctx context.Context) ([]membership.Member, error)
	awaits  func(members []membership.Member, c desk.Command) string // see Node.awaits
	reading sync.Mutex                                               // orders the changes of now
	now     atomic.Pointer[ordered]
}

// signing is the configured authority, ready to sign.
type signing struct {
	cfg    config.ACME
	magic  *certmagic.Config
	cache  *certmagic.Cache
	issuer *certmagic.ACMEIssuer
	advice advice // only for the goroutine that orders
}

// ordered is what a node has read from the records.
type ordered struct {
	signed  signed
	pair    *tls.Certificate // nil: nothing is signed yet
	at      desk.Time        // when it was written
	attempt attempt
	tried   desk.Time // when that was written
	waits   string    // until when nothing is ordered, as the end of a sentence; "" = at once
}

// openOrders prepares for an authority's challenges, if the configuration wants a certificate from one.
func (n *Node) openOrders() error {
	if n.certificate == nil {
		return nil
	}
	records := newCertificateRecords(n.store, n.actor(), n.sealing)
	o := &orders{signer: n.around.Signer, sockets: n.sockets, records: records, deskKey: keyHash(n.keys.key), nodes: n.store.Members.List, awaits: n.awaits}
	o.now.Store(&ordered{})
	if err := o.change(n.cfg.TLS.ACME); err != nil {
		return err
	}
	n.certificate.orders = o
	n.certificate.look(time.Now())
	return nil
}

// change selects the authority of another configuration. An order that is under way ends as it began.
func (o *orders) change(cfg config.ACME) error {
	before := o.by.Load()
	if before == nil && cfg.Email == "" || before != nil && before.cfg == cfg {
		return nil
	}
	var now *signing
	if cfg.Email != "" {
		directory := cmp.Or(cfg.Directory, o.signer)
		if directory == "" {
			return errors.New("no certificate authority is named; write the authority's address (tls.acme.directory)")
		}
		now = newSigning(cfg, directory, o.records, o.sockets)
	}
	o.by.Store(now)
	if before != nil {
		before.cache.Stop()
	}
	return nil
}

// newSigning prepares for an authority's challenges, which come to the sockets.
func newSigning(cfg config.ACME, directory string, records *certificateRecords, s sockets) *signing {
	o := &signing{cfg: cfg}
	template := certmagic.ACMEIssuer{CA: directory, TestCA: directory, Email: cfg.Email, Agreed: true, Logger: zap.NewNop()}
	if cfg.CA != "" {
		template.TrustedRoots = x509.NewCertPool()
		for _, c := range certificatesIn(cfg.CA) {
			template.TrustedRoots.AddCert(c)
		}
	}
	template.AltHTTPPort, template.DisableHTTPChallenge = listenerPort(s.http), s.http == nil || s.https != nil && onLoopback(s.http)
	template.AltTLSALPNPort, template.DisableTLSALPNChallenge = listenerPort(s.https), s.https == nil
	o.cache = certmagic.NewCache(certmagic.CacheOptions{
		GetConfigForCert: func(certmagic.Certificate) (*certmagic.Config, error) { return o.magic, nil }, Logger: zap.NewNop(),
	})
	o.magic = certmagic.New(o.cache, certmagic.Config{Storage: records, Logger: zap.NewNop(), Issuers: []certmagic.Issuer{}})
	o.issuer = certmagic.NewACMEIssuer(o.magic, template)
	o.magic.Issuers = []certmagic.Issuer{o.issuer}
	return o
}

// listenerPort returns the port of a listener, 0 without one.
func listenerPort(l net.Listener) int {
	if l == nil {
		return 0
	}
	return portOf(l.Addr().String())
}

func onLoopback(l net.Listener) bool {
	a, ok := l.Addr().(*net.TCPAddr)
	return ok && a.IP.IsLoopback()
}

// close stops what certmagic runs in the background.
func (c *certificate) close() {
	if c == nil {
		return
	}
	if by := c.orders.signing(); by != nil {
		by.cache.Stop()
	}
}

// signing returns the authority that signs, or nil.
func (o *orders) signing() *signing {
	if o == nil {
		return nil
	}
	return o.by.Load()
}

// prove answers an authority's challenge over HTTP, and returns false for any other request.
func (o *orders) prove(w http.ResponseWriter, r *http.Request) bool {
	by := o.signing()
	return by != nil && by.issuer.HandleHTTPChallenge(w, r)
}

// pair returns the certificate that an authority has signed, or nil if there is none yet.
func (o *orders) pair() *tls.Certificate {
	if o.signing() == nil {
		return nil
	}
	return o.now.Load().pair
}

// tryAgain makes a failed order due at once, whichever node leads.
func (o *orders) tryAgain(ctx context.Context) error {
	if o.signing() == nil {
		return nil
	}
	err := o.read()
	a := o.now.Load().attempt
	if a.Problem == "" || err != nil {
		return err
	}
	a.Again = time.Time{}
	ctx, cancel := context.WithTimeout(ctx, keepTime)
	defer cancel()
	return o.keep(ctx, attemptItem, a)
}

// read loads what has changed in the records.
func (o *orders) read() error {
	if o.signing() == nil {
		return nil
	}
	o.reading.Lock()
	defer o.reading.Unlock()
	x := *o.now.Load()
	var s signed
	at, err := o.readItem(certificateItem, x.at, &s)
	if err == nil && at != x.at {
		pair, errPair := tls.X509KeyPair(s.Chain, s.Key)
		if errPair != nil {
			return errPair
		}
		x.signed, x.pair, x.at = s, &pair, at
	}
	var a attempt
	tried, errTried := o.readItem(attemptItem, x.tried, &a)
	if errTried == nil && tried != x.tried {
		x.attempt, x.tried = a, tried
	}
	if x.waits = ""; x.pair == nil && o.nodes != nil {
		nodes, errNodes := o.nodes(context.Background())
		x.waits, err = o.awaits(nodes, &desk.SetCertificateItem{}), errors.Join(err, errNodes)
	}
	if err = errors.Join(err, errTried); err == nil {
		o.now.Store(&x)
	}
	return err
}

// readItem reads an item if it isn't that of a time, and returns its own time.
func (o *orders) readItem(name string, last desk.Time, to any) (desk.Time, error) {
	item, err := o.records.item(context.Background(), name)
	if errors.Is(err, fs.ErrNotExist) {
		return last, nil
	}
	if err != nil || item.At == last {
		return last, err
	}
	data, err := o.records.open(item)
	if err != nil {
		return last, err
	}
	return item.At, json.Unmarshal(data, to)
}

// due reports whether a certificate for names has to be ordered: when a third of its life is left, or earlier if the authority advises
// a time.
func (x *ordered) due(by config.ACME, deskKey string, names []string, advised, now time.Time) bool {
	if x.pair != nil && x.signed.Directory == by.Directory && x.signed.DeskKey == deskKey && len(lacking(x.pair.Leaf, names)) == 0 {
		leaf := x.pair.Leaf
		if now.Before(leaf.NotAfter.Add(-leaf.NotAfter.Sub(leaf.NotBefore)/3)) && (advised.IsZero() || now.Before(advised)) {
			return false
		}
	}
	a := x.attempt
	return a.Directory != by.Directory || a.Account != by.KeyID || !slices.Equal(a.Names, names) || !now.Before(a.Again)
}

// orderCertificates orders the desk's certificate while this node leads.
func (n *Node) orderCertificates(ctx context.Context) error {
	if n.certificate == nil || n.certificate.orders == nil {
		return nil
	}
	return n.whileLeading(ctx, func(ctx context.Context) error {
		for {
			pause := certificateLook
			if err := n.orderIfDue(ctx); err != nil && ctx.Err() == nil {
				n.log.Warn("the certificate can't be ordered now", "err", err)
				pause = orderRetry
			}
			if !lifetime.Sleep(ctx, pause) {
				return nil
			}
		}
	})
}

// certificateNames returns the host names in the certificate that all nodes share.
func (n *Node) certificateNames() []string {
	out := n.cfg.Hosts()
	if n.cfg.HTTP.TLSListen != "" {
		shared := n.web.Shared()
		for _, s := range append(slices.Clone(n.web.Nodes()), shared.Staff, shared.Files) {
			if host := egress.HostOf(s); host != "" && net.ParseIP(host) == nil {
				out = append(out, host)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// orderIfDue orders a certificate if there is none, it ends soon or lacks a name.
func (n *Node) orderIfDue(ctx context.Context) error {
	o, names := n.certificate.orders, n.certificateNames()
	by := o.signing()
	if by == nil {
		return nil
	}
	s, err := n.store.Status(ctx)
	if err != nil {
		return err
	}
	if s.Level < desk.RequiredLevel(&desk.SetCertificateItem{}) {
		return nil // the node says what it waits for
	}
	wanted := func() (bool, error) {
		err := o.read()
		x := o.now.Load()
		return x.due(by.cfg, o.deskKey, names, by.advised(ctx, x.pair, time.Now()), time.Now()), err
	}
	if ok, err := wanted(); !ok || err != nil {
		return err
	}
	lead := ctx
	ctx, cancel := context.WithTimeout(lead, orderTime)
	defer cancel()
	if err := o.records.Lock(ctx, certificateItem); err != nil {
		return err
	}
	after, done := context.WithTimeout(context.WithoutCancel(ctx), orderTime+keepTime) // what was signed is kept even if this node leads no more
	defer done()
	defer func() { _ = o.records.Unlock(after, certificateItem) }() // otherwise it ends by itself
	if ok, err := wanted(); !ok || err != nil {                     // another node may have been faster
		return err
	}
	n.log.Info("a certificate is ordered", "authority", by.authority(), "names", names)
	a := attempt{Directory: by.cfg.Directory, Account: by.cfg.KeyID, Names: names, Again: time.Now().Add(orderRetryMax)}
	result, err := by.order(ctx, names)
	switch {
	case err != nil && lead.Err() != nil:
		return err
	case err != nil:
		a.Failed = o.now.Load().attempt.Failed + 1
		a.Again = time.Now().Add(min(orderRetry<<min(a.Failed-1, 10), orderRetryMax))
		a.Problem = by.explain(err, a.Again)
		n.log.Warn("no certificate was signed", "err", err)
	default:
		result.DeskKey = o.deskKey
		if err := o.keep(after, certificateItem, result); err != nil {
			return err
		}
	}
	return errors.Join(o.keep(after, attemptItem, a), o.read())
}

func (o *orders) keep(ctx context.Context, name string, v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return o.records.Store(ctx, name, data)
}

// order obtains a certificate with a new key from the authority.
func (o *signing) order(ctx context.Context, names []string) (r signed, err error) {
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
	if o.issuer.ExternalAccount, err = externalAccount(o.cfg); err != nil {
		return r, err
	}
	if err := o.issuer.PreCheck(ctx, names, false); err != nil {
		return r, err
	}
	issued, err := o.issuer.Issue(ctx, csr)
	if err != nil {
		return r, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return r, err
	}
	r = signed{Directory: o.cfg.Directory, Chain: issued.Certificate, Key: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})}
	if _, err := tls.X509KeyPair(r.Chain, r.Key); err != nil {
		return r, fmt.Errorf("it has sent no certificate that can be used: %w", err)
	}
	return r, nil
}

// externalAccount reads the account that the authority has given the library; nil if the configuration names none. Authorities show its key
// in either kind of base64.
func externalAccount(cfg config.ACME) (*acme.EAB, error) {
	if cfg.KeyFile == "" {
		return nil, nil
	}
	text, err := os.ReadFile(cfg.KeyFile)
	if err != nil {
		return nil, fmt.Errorf("read tls.acme.eab_key_file: %w", err)
	}
	key := strings.NewReplacer("+", "-", "/", "_", "=", "").Replace(strings.TrimSpace(string(text)))
	if _, err := base64.RawURLEncoding.DecodeString(key); err != nil || key == "" {
		return nil, fmt.Errorf("%s holds no HMAC key; put nothing there but the key, as the authority shows it (tls.acme.eab_key_file)", cfg.KeyFile)
	}
	return &acme.EAB{KeyID: cfg.KeyID, MACKey: key}, nil
}
