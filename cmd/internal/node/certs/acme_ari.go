// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"context"
	"crypto/tls"
	"time"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3/acme"
)

// Polling of ACME Renewal Information (ARI). The CA's Retry-After is honoured within these bounds
// (RFC 9773 §4.3).
const (
	ariInterval    = 6 * time.Hour
	ariMinInterval = time.Minute
	ariMaxInterval = 24 * time.Hour
	ariTimeout     = 30 * time.Second
)

// renewalInfo caches the CA's last ARI response.
type renewalInfo struct {
	cert     *tls.Certificate
	info     acme.RenewalInfo
	nextPoll time.Time
}

// suggestedRenewal returns when the CA wants the certificate renewed, which may be immediately
// ahead of a revocation. It returns the zero time if the CA has no suggestion.
func (c *acmeClient) suggestedRenewal(ctx context.Context, pair *tls.Certificate, now time.Time) time.Time {
	a := &c.renewal
	if a.cert != pair {
		*a = renewalInfo{cert: pair}
	}
	if pair == nil || now.Before(a.nextPoll) {
		return a.info.SelectedTime
	}

	ctx, cancel := context.WithTimeout(ctx, ariTimeout)
	defer cancel()

	info, err := c.issuer.GetRenewalInfo(ctx, certmagic.Certificate{Certificate: *pair})
	pause := ariInterval
	if info.RetryAfter != nil {
		pause = min(max(info.RetryAfter.Sub(now), ariMinInterval), ariMaxInterval)
	}

	a.nextPoll = now.Add(pause)
	if err == nil && !info.SameWindow(a.info) { // every call picks a new random time in the window
		a.info = info
	}
	return a.info.SelectedTime
}
