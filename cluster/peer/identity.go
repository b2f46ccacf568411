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

// Identity holds a node's certificate and its trusted CAs.
type Identity struct {
	id     string
	cert   tls.Certificate
	caPEM  []byte // issuing CA
	caDER  []byte
	deskCA bool // the CAs are the desk's own
	roots  atomic.Pointer[trustedCAs]
}

// NewIdentity reads a node's certificate and the CA's, both PEM. The certificate must be
// that of node id.
func NewIdentity(id string, ca []byte, p KeyPair) (*Identity, error) {
	return newIdentity(id, ca, p, false)
}

// NewDeskIdentity is like NewIdentity for a CA that the desk created. It ignores the end dates of its
// trusted CAs and of node certificates. Every node has the CA's key and could issue itself another
// certificate, so these dates would stop only the desk's own nodes.
func NewDeskIdentity(id string, ca []byte, p KeyPair) (*Identity, error) {
	return newIdentity(id, ca, p, true)
}

func newIdentity(id string, ca []byte, p KeyPair, deskCA bool) (*Identity, error) {
	cert, err := tls.X509KeyPair(p.Cert, p.Key)
	if err != nil {
		return nil, fmt.Errorf("read the node's certificate: %w", err)
	}

	i := &Identity{id: id, cert: cert, caPEM: ca, deskCA: deskCA}
	if err := i.TrustCAs(); err != nil {
		return nil, err
	}
	if block, _ := pem.Decode(ca); block != nil {
		i.caDER = block.Bytes
	}

	certID, err := i.roots.Load().verify([]*x509.Certificate{cert.Leaf}, x509.ExtKeyUsageServerAuth)
	if err != nil {
		return nil, fmt.Errorf("the node's certificate was not signed by the cluster CA: %w", err)
	}
	if certID != id {
		return nil, fmt.Errorf("the node's certificate is for %q, not %q", certID, id)
	}
	return i, nil
}

// TrustCAs sets the PEM CA certificates to trust besides the node's own CA. It affects only
// new connections.
func (i *Identity) TrustCAs(others ...[]byte) error {
	roots := &trustedCAs{pool: x509.NewCertPool(), ignoreExpiry: i.deskCA}
	for _, a := range append([][]byte{i.caPEM}, others...) {
		if !roots.addPEM(a) {
			return errors.New("the CA certificate is not PEM")
		}
	}
	i.roots.Store(roots)
	return nil
}

// Trusts reports whether the node's own certificate is from the CA with this fingerprint.
func (i *Identity) Trusts(fingerprint string) bool { return Fingerprint(i.caDER) == fingerprint }

func (i *Identity) verifyClient(chain []*x509.Certificate) (string, error) {
	return i.roots.Load().verify(chain, x509.ExtKeyUsageClientAuth)
}

// serverConfig returns the TLS configuration for incoming connections. It accepts only nodes for
// which known returns true.
func (i *Identity) serverConfig(known func(id string) bool) *tls.Config {
	return &tls.Config{
		Certificates:           []tls.Certificate{i.cert},
		MinVersion:             tls.VersionTLS13,
		NextProtos:             []string{protocol},
		ClientAuth:             tls.RequireAnyClientCert, // verified below
		SessionTicketsDisabled: true,
		VerifyConnection: func(s tls.ConnectionState) error {
			id, err := i.verifyClient(s.PeerCertificates)
			if err == nil && (!known(id) || id == i.id) {
				err = fmt.Errorf("node %q is not a member of this cluster", id)
			}
			return err
		},
	}
}

// clientConfig returns the TLS configuration for dialling a node. Nodes are identified by ID rather
// than host name, so VerifyConnection replaces the standard verification and checks chain, key
// usage and ID.
func (i *Identity) clientConfig(id string) *tls.Config {
	return &tls.Config{
		Certificates: []tls.Certificate{i.cert}, MinVersion: tls.VersionTLS13, NextProtos: []string{protocol},
		InsecureSkipVerify: true,
		VerifyConnection: func(s tls.ConnectionState) error {
			certID, err := i.roots.Load().verify(s.PeerCertificates, x509.ExtKeyUsageServerAuth)
			if err == nil && certID != id {
				err = fmt.Errorf("reached node %q, expected %q", certID, id)
			}
			return err
		},
	}
}

// protocol is the name of the protocol between nodes, for ALPN.
const protocol = "refdesk/1"
