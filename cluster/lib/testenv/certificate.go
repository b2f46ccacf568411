// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"net"
	"testing"
	"time"
)

// Certificate is a self-signed certificate.
type Certificate struct {
	PEM, KeyPEM []byte
	Server      *tls.Config // presents the certificate
	roots       *x509.CertPool
}

// NewCertificate creates a certificate for name and 127.0.0.1.
func NewCertificate(t testing.TB, name string) Certificate {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, DNSNames: []string{name}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Unix(0, 0), NotAfter: time.Now().Add(24 * time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
	}

	der, errC := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	secret, errK := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(errC, errK); err != nil {
		t.Fatal(err)
	}

	c := Certificate{
		PEM:    pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		KeyPEM: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}),
		Server: &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}},
		roots:  x509.NewCertPool(),
	}

	c.roots.AppendCertsFromPEM(c.PEM)
	return c
}

// Client returns a TLS configuration that trusts the certificate. An empty name means the dialled
// host.
func (c Certificate) Client(name string) *tls.Config {
	return &tls.Config{RootCAs: c.roots, ServerName: name}
}
