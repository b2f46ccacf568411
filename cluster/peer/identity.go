// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"sync/atomic"
)

// Identity has the certificate of a node, and the authorities that it trusts.
type Identity struct {
	id        string
	cert      tls.Certificate
	authority []byte                        // of the certificate, PEM
	ca        []byte                        // the same, DER
	cas       atomic.Pointer[x509.CertPool] // those that it believes
}

// NewIdentity reads a node's certificate and the authority's, both PEM. The certificate must be that of node id.
func NewIdentity(id string, authority []byte, p Pair) (*Identity, error) {
	cert, err := tls.X509KeyPair(p.Cert, p.Key)
	if err != nil {
		return nil, fmt.Errorf("read the node's certificate: %w", err)
	}
	i := &Identity{id: id, cert: cert, authority: authority}
	if err := i.TrustAuthorities(); err != nil {
		return nil, err
	}
	if block, _ := pem.Decode(authority); block != nil {
		i.ca = block.Bytes
	}
	who, err := verify(i.cas.Load(), []*x509.Certificate{cert.Leaf}, x509.ExtKeyUsageServerAuth)
	if err != nil {
		return nil, fmt.Errorf("the node's certificate is not of the desk's authority: %w", err)
	}
	if who != id {
		return nil, fmt.Errorf("the node's certificate is that of %q, not of %q", who, id)
	}
	return i, nil
}

// TrustAuthorities makes the node trust its own authority and those given, PEM, and no others, from the next connection on.
func (i *Identity) TrustAuthorities(others ...[]byte) error {
	pool := x509.NewCertPool()
	for _, a := range append([][]byte{i.authority}, others...) {
		if !pool.AppendCertsFromPEM(a) {
			return errors.New("the authority's certificate is not PEM")
		}
	}
	i.cas.Store(pool)
	return nil
}

// Trusts reports whether the node's own certificate is from the authority with this fingerprint.
func (i *Identity) Trusts(fingerprint string) bool { return Fingerprint(i.ca) == fingerprint }

// verify checks a chain of certificates, and returns the node that it belongs to.
func verify(roots *x509.CertPool, chain []*x509.Certificate, use x509.ExtKeyUsage) (string, error) {
	if len(chain) == 0 {
		return "", errors.New("no certificate")
	}
	between := x509.NewCertPool()
	for _, c := range chain[1:] {
		between.AddCert(c)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: between, KeyUsages: []x509.ExtKeyUsage{use}})
	if err != nil {
		return "", err
	}
	id := nodeOf(chain[0])
	if id == "" {
		return "", errors.New("the certificate is not a node's")
	}
	return id, nil
}

func (i *Identity) verifyClient(chain []*x509.Certificate) (string, error) {
	return verify(i.cas.Load(), chain, x509.ExtKeyUsageClientAuth)
}

// server returns the TLS configuration for nodes that dial this one. Who they are is checked against known.
func (i *Identity) server(known func(id string) bool) *tls.Config {
	return &tls.Config{
		Certificates: []tls.Certificate{i.cert}, MinVersion: tls.VersionTLS13, NextProtos: []string{protocol},
		ClientAuth: tls.RequireAnyClientCert, SessionTicketsDisabled: true, // whose it is, and of whom, is checked here:
		VerifyConnection: func(s tls.ConnectionState) error {
			id, err := i.verifyClient(s.PeerCertificates)
			if err == nil && (!known(id) || id == i.id) {
				err = fmt.Errorf("node %q is not of this desk", id)
			}
			return err
		},
	}
}

// client returns the TLS configuration for dialling one node. Nodes are known by id, not by host, so that the standard check of the host's
// name gives way to our own, which checks chain, use and id.
func (i *Identity) client(id string) *tls.Config {
	return &tls.Config{
		Certificates: []tls.Certificate{i.cert}, MinVersion: tls.VersionTLS13, NextProtos: []string{protocol},
		InsecureSkipVerify: true,
		VerifyConnection: func(s tls.ConnectionState) error {
			who, err := verify(i.cas.Load(), s.PeerCertificates, x509.ExtKeyUsageServerAuth)
			if err == nil && who != id {
				err = fmt.Errorf("node %q answers where %q should", who, id)
			}
			return err
		},
	}
}

// protocol is the name of the protocol between nodes, for ALPN.
const protocol = "refdesk/1"
