// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"net"
	"strings"
	"testing"
	"time"

	"refdesk/cmd/internal/node/clusterca"
)

func TestCAIsValidOnlyForTheDemo(t *testing.T) {
	o := Defaults()
	o.Dir = t.TempDir()
	p, err := prepare(o)
	if err != nil {
		t.Fatal(err)
	}

	parse := func(pair clusterca.KeyPair, err error) tls.Certificate {
		cert, parseErr := tls.X509KeyPair(pair.Cert, pair.Key)
		if err != nil || parseErr != nil {
			t.Fatal(err, parseErr)
		}
		return cert
	}
	ca := parse(p.ca, nil)
	trusting := x509.VerifyOptions{Roots: x509.NewCertPool()}
	trusting.Roots.AddCert(ca.Leaf)

	a, _ := p.signer()
	server := parse(a.Server(append(p.hosts(), "added-later.example"), time.Now()))
	for _, cert := range []tls.Certificate{server, parse(a.Node("n1", time.Now()))} {
		if _, err := cert.Leaf.Verify(trusting); err != nil {
			t.Errorf("%s: got %v, want it trusted", cert.Leaf.Subject, err)
		}
	}

	for _, other := range []*x509.Certificate{{DNSNames: []string{"bank.example"}}, {IPAddresses: []net.IP{{192, 0, 2, 7}}}} {
		other.NotAfter = ca.Leaf.NotAfter
		der, err := x509.CreateCertificate(rand.Reader, other, ca.Leaf, server.Leaf.PublicKey, ca.PrivateKey)
		if err != nil {
			t.Fatal(err)
		}

		cert, _ := x509.ParseCertificate(der)
		if _, err := cert.Verify(trusting); err == nil {
			t.Errorf("%v %v is trusted, want it rejected", other.DNSNames, other.IPAddresses)
		}
	}

	for _, constrained := range []bool{p.constrainedCA, false} {
		p.constrainedCA = constrained
		if got := p.desk().Welcome(); strings.Contains(got, "sudo") != constrained {
			t.Errorf("got %s, want trust commands = %v", got, constrained)
		}
	}
}
