// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"testing"
	"time"
)

func TestCertificateDates(t *testing.T) {
	yearsAgo := func(n int) time.Time { return time.Now().AddDate(-n, 0, 0) }
	for name, c := range map[string]struct {
		caAge, nodeAge     int
		deskCA, operatorCA bool // whether the certificate is accepted
	}{
		"current":                   {1, 1, true, true},
		"certificate ended":         {6, 6, true, false},
		"both ended":                {11, 11, true, false},
		"issued after the CA ended": {11, 0, true, false},
		"certificate not yet valid": {11, -1, false, false},
		"CA not yet valid":          {-1, 0, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			a, err := NewCA("test desk", yearsAgo(c.caAge))
			if err != nil {
				t.Fatal(err)
			}
			ca, errCA := a.KeyPair()
			node, errNode := a.Node("n0", yearsAgo(c.nodeAge))
			if err := errors.Join(errCA, errNode); err != nil {
				t.Fatal(err)
			}

			if _, err := NewIdentity("n0", ca.Cert, node); (err == nil) != c.operatorCA {
				t.Errorf("an operator's CA: got %v, want accepted = %v", err, c.operatorCA)
			}
			if _, err := NewDeskIdentity("n0", ca.Cert, node); (err == nil) != c.deskCA {
				t.Errorf("the desk's CA: got %v, want accepted = %v", err, c.deskCA)
			}
		})
	}
}

func TestExpiredCertificatesGetTheOtherChecks(t *testing.T) {
	issued := time.Now().AddDate(-11, 0, 0)
	own, errOwn := NewCA("test desk", issued)
	other, errOther := NewCA("test desk", issued)
	if err := errors.Join(errOwn, errOther); err != nil {
		t.Fatal(err)
	}
	must := func(p KeyPair, err error) KeyPair {
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	i, err := NewDeskIdentity("n0", must(own.KeyPair()).Cert, must(own.Node("n0", issued)))
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		pair     KeyPair
		accepted bool
	}{
		"a member":            {must(own.Node("n1", issued)), true},
		"a removed node":      {must(own.Node("n2", issued)), false},
		"another desk's node": {must(other.Node("n1", issued)), false},
		"a web server":        {must(own.Server([]string{"n1"}, issued)), false},
	} {
		cert, err := tls.X509KeyPair(c.pair.Cert, c.pair.Key)
		if err != nil {
			t.Fatal(err)
		}

		state := tls.ConnectionState{PeerCertificates: []*x509.Certificate{cert.Leaf}}
		incoming := i.serverConfig(func(id string) bool { return id == "n1" }).VerifyConnection(state)
		outgoing := i.clientConfig("n1").VerifyConnection(state)
		if (incoming == nil) != c.accepted || (outgoing == nil) != c.accepted {
			t.Errorf("%s: got %v and %v, want accepted = %v", name, incoming, outgoing, c.accepted)
		}
	}
}
