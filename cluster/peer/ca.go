// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"time"
)

// Certificate validity periods. Nodes ignore the first two; see NewDeskIdentity.
const (
	caYears     = 10
	nodeYears   = 5
	serverYears = 2              // Apple's systems reject more than 825 days
	clockSlack  = 24 * time.Hour // NotBefore is backdated by this much
)

// CA is the certificate authority of one desk: it issues certificates to nodes and, in a
// demo, to their web and XMPP servers.
type CA struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

// KeyPair is a certificate with its private key, both PEM; the key is PKCS #8.
type KeyPair struct{ Cert, Key []byte }

// NewCA creates a CA with a new P-256 key.
func NewCA(name string, now time.Time) (*CA, error) {
	return selfSign(template(name, now, caYears))
}

func selfSign(t *x509.Certificate) (*CA, error) {
	key, err := newKey()
	if err != nil {
		return nil, err
	}

	t.IsCA = true
	t.BasicConstraintsValid = true
	t.MaxPathLenZero = true
	t.KeyUsage = x509.KeyUsageCertSign | x509.KeyUsageCRLSign
	der, err := x509.CreateCertificate(rand.Reader, t, t, &key.PublicKey, key)
	if err != nil {
		return nil, fmt.Errorf("create CA certificate: %w", err)
	}

	cert, err := x509.ParseCertificate(der)
	return &CA{cert: cert, key: key}, err
}

// LoadCA reads a CA that KeyPair returned.
func LoadCA(p KeyPair) (*CA, error) {
	c, _ := pem.Decode(p.Cert)
	k, _ := pem.Decode(p.Key)
	if c == nil || k == nil {
		return nil, errors.New("the CA files are not PEM")
	}

	cert, err := x509.ParseCertificate(c.Bytes)
	if err != nil {
		return nil, fmt.Errorf("read CA certificate: %w", err)
	}

	key, err := x509.ParsePKCS8PrivateKey(k.Bytes)
	if err != nil {
		return nil, fmt.Errorf("read CA key: %w", err)
	}

	ec, ok := key.(*ecdsa.PrivateKey)
	if !ok || !cert.IsCA || !ec.PublicKey.Equal(cert.PublicKey) {
		return nil, errors.New("the CA certificate and key don't match")
	}
	return &CA{cert: cert, key: ec}, nil
}

// KeyPair returns the CA's certificate and private key for storage.
func (a *CA) KeyPair() (KeyPair, error) { return pair(certificatePEM(a.cert.Raw), a.key) }

// Node issues a node's certificate, for use as both TLS client and server.
func (a *CA) Node(id string, now time.Time) (KeyPair, error) {
	return newPair(func(public *ecdsa.PublicKey) ([]byte, error) { return a.signNode(id, public, now) })
}

// signNode issues a node certificate with the ID in a URI SAN.
func (a *CA) signNode(id string, public *ecdsa.PublicKey, now time.Time) ([]byte, error) {
	if id == "" || len(id) > 64 {
		return nil, fmt.Errorf("invalid node ID %.70q: must be 1 to 64 bytes", id)
	}
	t := template("node "+id, now, nodeYears)
	t.URIs = []*url.URL{{Scheme: "refdesk", Host: "node", Path: "/" + id}}
	t.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	return a.sign(t, public)
}

// Server issues a certificate for the web and XMPP servers. Hosts are DNS names (wildcards too) and
// IP addresses.
func (a *CA) Server(hosts []string, now time.Time) (KeyPair, error) {
	if len(hosts) == 0 {
		return KeyPair{}, errors.New("a server certificate needs a host name")
	}
	return newPair(func(public *ecdsa.PublicKey) ([]byte, error) { return a.signServer(hosts, public, now) })
}

// newPair generates a key and calls sign to issue its certificate.
func newPair(sign func(*ecdsa.PublicKey) ([]byte, error)) (KeyPair, error) {
	key, err := newKey()
	if err != nil {
		return KeyPair{}, err
	}

	cert, err := sign(&key.PublicKey)
	if err != nil {
		return KeyPair{}, err
	}
	return pair(cert, key)
}

// signServer issues a server certificate for a public key. It omits hosts outside the CA's name
// constraints, because one of them would invalidate the whole certificate.
func (a *CA) signServer(hosts []string, public *ecdsa.PublicKey, now time.Time) ([]byte, error) {
	hosts = slices.DeleteFunc(slices.Clone(hosts), a.excludes)
	if len(hosts) == 0 {
		return nil, errors.New("the CA is limited to other host names")
	}

	t := template(hosts[0], now, serverYears)
	for _, h := range hosts {
		if ip := net.ParseIP(h); ip != nil {
			t.IPAddresses = append(t.IPAddresses, ip)
		} else {
			t.DNSNames = append(t.DNSNames, h)
		}
	}

	t.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
	return a.sign(t, public)
}

// Renew returns a new PEM certificate for old's key and the given hosts. It returns nil if this CA
// did not issue old.
func (a *CA) Renew(old *x509.Certificate, hosts []string, now time.Time) ([]byte, error) {
	public, ok := old.PublicKey.(*ecdsa.PublicKey)
	if !ok || len(hosts) == 0 || old.CheckSignatureFrom(a.cert) != nil {
		return nil, nil
	}
	return a.signServer(hosts, public, now)
}

// sign issues a PEM certificate for a public key.
func (a *CA) sign(t *x509.Certificate, public *ecdsa.PublicKey) ([]byte, error) {
	t.KeyUsage = x509.KeyUsageDigitalSignature
	t.BasicConstraintsValid = true
	der, err := x509.CreateCertificate(rand.Reader, t, a.cert, public, a.key)
	if err != nil {
		return nil, fmt.Errorf("create a certificate for %s: %w", t.Subject.CommonName, err)
	}
	return certificatePEM(der), nil
}

// template returns what all certificates have in common. Package x509 adds a random serial number.
func template(name string, now time.Time, years int) *x509.Certificate {
	return &x509.Certificate{
		Subject:   pkix.Name{CommonName: name},
		NotBefore: now.Add(-clockSlack),
		NotAfter:  now.AddDate(years, 0, 0),
	}
}

func newKey() (*ecdsa.PrivateKey, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generate key: %w", err)
	}
	return key, nil
}

func certificatePEM(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

func privateKeyPEM(key *ecdsa.PrivateKey) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), err
}

func pair(cert []byte, key *ecdsa.PrivateKey) (KeyPair, error) {
	encoded, err := privateKeyPEM(key)
	return KeyPair{Cert: cert, Key: encoded}, err
}

// nodeOf returns the node id in a certificate; "" if it isn't a node's.
func nodeOf(cert *x509.Certificate) string {
	for _, u := range cert.URIs {
		if u.Scheme == "refdesk" && u.Host == "node" && len(u.Path) > 1 {
			return u.Path[1:]
		}
	}
	return ""
}
