// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"strings"
	"testing"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3/acme"
)

func TestFailedChallengeNamesReverseProxy(t *testing.T) {
	notFound := acme.Problem{Type: acme.ProblemTypeUnauthorized, Detail: "404"}
	for behindProxy, want := range map[bool]string{
		true:  "make the proxy pass on /.well-known/acme-challenge/",
		false: "Point the DNS record here, and open port 443 or 80.",
	} {
		c := &acmeClient{issuer: &certmagic.ACMEIssuer{DisableTLSALPNChallenge: behindProxy}}
		if got := c.explain(notFound, time.Now()); !strings.Contains(got, want) {
			t.Errorf("behind a proxy = %t: got %q, want %q in it", behindProxy, got, want)
		}
	}
}
