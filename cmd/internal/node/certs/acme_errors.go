// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/mholt/acmez/v3/acme"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/message"
	"refdesk/gateway/wording"
)

// caName returns the CA's name for use in messages.
func (c *acmeClient) caName() string {
	if u, err := url.Parse(c.cfg.Directory); err == nil && u.Host != "" {
		return u.Host
	}
	return "Let's Encrypt"
}

// explain turns a failed order into a message that gives the cause and the remedy.
func (c *acmeClient) explain(err error, retryAt time.Time) string {
	retry := fmt.Sprintf("The desk will retry on %s, or immediately after systemctl reload refdesk.",
		retryAt.UTC().Format("2 January at 15:04 UTC"))
	start := c.caName() + " did not issue a certificate"
	var p acme.Problem
	if strings.Contains(err.Error(), "no solvers available") { // acmez has no type for it
		return fmt.Sprintf("%s because it doesn't check names at %s. Most university CAs use port 80: see Certificates in docs/operations/configuration.md. %s",
			start, c.challengePorts(), retry)
	}
	if !errors.As(err, &p) {
		return fmt.Sprintf("%s because it can't be reached: %s. %s", start, message.AsClause(err.Error()), retry)
	}

	for _, s := range p.Subproblems {
		p.Detail = cmp.Or(p.Detail, s.Detail)
	}

	why := message.AsClause(cmp.Or(p.Detail, p.Title, p.Type))
	name := "one of the desk's host names"
	a, hasName := p.Resource.(acme.Authorization)
	if hasName {
		name = a.IdentifierValue()
	}

	switch p.Type {
	case acme.ProblemTypeExternalAccountRequired:
		return fmt.Sprintf("%s because it requires external account binding. Set tls.acme.eab_key_id and eab_key_file. %s",
			start, retry)
	case acme.ProblemTypeRateLimited:
		return fmt.Sprintf("%s: rate limit reached (%s). %s", start, why, retry)
	case acme.ProblemTypeConnection, acme.ProblemTypeDNS, acme.ProblemTypeUnauthorized,
		acme.ProblemTypeTLS, acme.ProblemTypeIncorrectResponse:
		if !hasName && c.cfg.KeyID != "" {
			return fmt.Sprintf("%s: %s. Check tls.acme.eab_key_id and eab_key_file. %s",
				start, why, retry)
		}
		return fmt.Sprintf("%s because it couldn't reach this desk at %s (%s). %s %s",
			start, name, why, c.reachAdvice(), retry)
	}

	if hasName {
		return fmt.Sprintf("%s because of %s: %s. %s", start, name, why, retry)
	}
	return fmt.Sprintf("%s: %s. %s", start, why, retry)
}

// reachAdvice says how to let the CA's challenges reach the desk.
func (c *acmeClient) reachAdvice() string {
	if c.issuer.DisableTLSALPNChallenge { // the desk has no HTTPS listener, so a proxy terminates TLS
		return "Point the DNS record at the reverse proxy, open port 80, and make the proxy pass on /.well-known/acme-challenge/, " +
			"as the examples in docs/proxy do."
	}
	return "Point the DNS record here, and open " + c.challengePorts() + "."
}

// challengePorts names the ports on which the CA can validate challenges.
func (c *acmeClient) challengePorts() string {
	switch {
	case c.issuer.DisableHTTPChallenge:
		return "port 443"
	case c.issuer.DisableTLSALPNChallenge:
		return "port 80"
	}
	return "port 443 or 80"
}

// overrideState replaces s with the state of the ACME certificate if ACME is configured.
func (m *acmeManager) overrideState(cfg config.Config, s *State, now time.Time) {
	if m.client() == nil {
		return
	}

	x := m.state.Load()
	if x.pair == nil {
		if x.attempt.Problem != "" {
			s.Problem = x.attempt.Problem
			s.Refused = true
		}
		return
	}

	leaf := x.pair.Leaf
	*s = State{NotAfter: leaf.NotAfter, RenewalMargin: renewalMargin(leaf), Problem: x.attempt.Problem}
	missing := uncoveredNames(leaf, cfg.Hosts())
	switch {
	case now.After(leaf.NotAfter):
		s.Refused = true
		s.Problem = cmp.Or(s.Problem, "The desk's certificate has expired, and a new one hasn't been issued yet.")
	case len(missing) > 0:
		s.Refused = true
		s.Problem = cmp.Or(s.Problem, fmt.Sprintf("The desk's certificate doesn't cover %s, and a new one hasn't been issued yet.",
			wording.List(missing)))
	case leaf.NotAfter.Sub(now) < s.RenewalMargin:
		s.Problem = cmp.Or(s.Problem, fmt.Sprintf("The desk's certificate expires on %s and hasn't been renewed. "+
			"Check that all nodes are up and have the same [tls.acme] section.", leaf.NotAfter.UTC().Format("2 January 2006")))
	}
}
