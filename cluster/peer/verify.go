// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"time"
)

// trustedCAs verifies the certificates of nodes.
type trustedCAs struct {
	pool         *x509.CertPool
	ignoreExpiry bool // see NewDeskIdentity
}

func (t *trustedCAs) add(ca *x509.Certificate) { t.pool.AddCert(t.withEffectiveExpiry(ca)) }

// addPEM adds the certificates in data, and reports whether there were any.
func (t *trustedCAs) addPEM(data []byte) (added bool) {
	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
		if ca, err := x509.ParseCertificate(block.Bytes); err == nil && block.Type == "CERTIFICATE" {
			t.add(ca)
			added = true
		}
	}
	return added
}

// withEffectiveExpiry returns cert or, if expiry is ignored, a copy that never expires (RFC 5280
// §4.1.2.5). Verifying at an earlier time would not work for a certificate that was issued after its
// CA ended. Signatures cover the raw bytes, so they stay valid.
func (t *trustedCAs) withEffectiveExpiry(cert *x509.Certificate) *x509.Certificate {
	if !t.ignoreExpiry {
		return cert
	}

	extended := *cert
	extended.NotAfter = time.Date(9999, time.December, 31, 23, 59, 59, 0, time.UTC)
	return &extended
}

// verify checks a chain of certificates, and returns the node that it belongs to.
func (t *trustedCAs) verify(chain []*x509.Certificate, use x509.ExtKeyUsage) (string, error) {
	if len(chain) == 0 {
		return "", errors.New("no certificate")
	}

	intermediates := x509.NewCertPool()
	for _, c := range chain[1:] {
		intermediates.AddCert(c)
	}

	_, err := t.withEffectiveExpiry(chain[0]).Verify(x509.VerifyOptions{
		Roots:         t.pool,
		Intermediates: intermediates,
		KeyUsages:     []x509.ExtKeyUsage{use},
	})
	if err != nil {
		return "", err
	}

	id := nodeOf(chain[0])
	if id == "" {
		return "", errors.New("not a node certificate")
	}
	return id, nil
}
