// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

// Outcome is what a sign-in showed about the provider. The zero value is a success. A failure that
// a visitor can cause, such as a forged or replayed code, has no Outcome.
type Outcome struct {
	Failure string // cause and remedy; it contains nothing that the visitor sent
	Outage  bool   // the failure lasts until ProbeTokens succeeds
}

// Error codes of the token endpoint (RFC 6749 §5.2).
const (
	invalidClient      = "invalid_client"
	unauthorizedClient = "unauthorized_client"
)

// exchangeError holds the error of each client authentication method that was tried. A provider may
// reject the client with one method and the code with the other, so neither is conclusive alone.
type exchangeError []error

func (e exchangeError) Error() string   { return errors.Join(e...).Error() }
func (e exchangeError) Unwrap() []error { return e }

// count returns how many attempts failed with the given error code.
func (e exchangeError) count(code string) (n int) {
	for _, err := range e {
		if r, ok := errors.AsType[*oauth2.RetrieveError](err); ok && r.ErrorCode == code {
			n++
		}
	}
	return n
}

func (e exchangeError) rejectsClient() bool {
	return len(e) > 0 && e.count(invalidClient)+e.count(unauthorizedClient) == len(e)
}

// outage returns an error if an attempt got no OAuth response, and none got as far as the code.
func (e exchangeError) outage() error {
	if e.count("invalid_grant") > 0 {
		return nil
	}

	for _, err := range e {
		r, ok := errors.AsType[*oauth2.RetrieveError](err)
		if !ok {
			return err
		}

		status := r.Response.StatusCode
		canBeProvoked := status == http.StatusBadRequest || status == http.StatusTooManyRequests
		if status >= http.StatusInternalServerError || (r.ErrorCode == "" && !canBeProvoked) {
			return fmt.Errorf("its token endpoint returns HTTP status %d", status)
		}
	}
	return nil
}

// exchange redeems a code as oauth2.AuthStyleAutoDetect does, but keeps the errors of both attempts.
func (o *OIDC) exchange(ctx context.Context, c oauth2.Config, code, verifier string) (*oauth2.Token, exchangeError) {
	var failed exchangeError
	for _, style := range []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams} {
		c.Endpoint.AuthStyle = style
		token, err := c.Exchange(oidc.ClientContext(ctx, o.client), code, oauth2.VerifierOption(verifier))
		if err == nil {
			return token, nil
		}
		failed = append(failed, err)
	}
	return nil, failed
}

// exchangeRandomCode makes a token request that no visitor has influenced.
func (o *OIDC) exchangeRandomCode(ctx context.Context, c oauth2.Config) exchangeError {
	_, failed := o.exchange(ctx, c, rand.Text(), oauth2.GenerateVerifier())
	return failed
}

// judgeExchange reports a failed exchange, unless the visitor may have caused it. Another client's
// code can provoke unauthorized_client, and a malformed one a server error, so those count only if
// they recur with a random code. invalid_client is not checked in that way, because a provider may
// reject a random code before it looks at the secret.
func (o *OIDC) judgeExchange(ctx context.Context, c oauth2.Config, failed exchangeError) {
	conclusive := failed.count(invalidClient) == len(failed)
	if !conclusive && (failed.rejectsClient() || failed.outage() != nil) {
		failed = o.exchangeRandomCode(ctx, c)
	}

	if failed.rejectsClient() {
		o.report(ctx, Outcome{Failure: o.cfg.Issuer + " rejected the desk’s client secret, which may have expired. " +
			"Save a new one in the file in oidc.secret_file, and check oidc.client_id."})
	} else if err := failed.outage(); err != nil {
		o.report(ctx, Outcome{Failure: o.describeOutage(err), Outage: true})
	}
}

// judgeIDToken reports an ID token that failed verification. go-oidc has no types for these errors.
func (o *OIDC) judgeIDToken(ctx context.Context, err error) {
	switch text := err.Error(); {
	case strings.Contains(text, "fetching keys"): // Probe reports that
	case strings.Contains(text, "different provider"): // the visitor may have used another tenant or hostname
	default:
		o.report(ctx, Outcome{Failure: "the ID token from " + o.cfg.Issuer + " is not valid. " +
			"Check this server’s clock, and search the log for “OIDC sign-in failed”."})
	}
}

func (o *OIDC) report(ctx context.Context, outcome Outcome) {
	if o.cfg.Report != nil && ctx.Err() == nil { // a visitor can cancel the request
		o.cfg.Report(ctx, outcome)
	}
}

func (o *OIDC) describeOutage(err error) string {
	cause, _, _ := strings.Cut(err.Error(), "\n") // an error page may follow
	cause, _, _ = strings.Cut(cause, ": {")       // or a JSON body
	cause, _, _ = strings.Cut(cause, ": <")
	cause = strings.TrimRight(cause, ": \r")
	return fmt.Sprintf("%s is unavailable (%.300s). Check oidc.issuer, and that this server can reach it.", o.cfg.Issuer, cause)
}

// Probe returns the cause and remedy if the provider's metadata or keys cannot be fetched, and
// otherwise "". Outcomes cannot show that, because a browser sent to a dead provider never returns.
func (o *OIDC) Probe(ctx context.Context) string {
	if err := o.fetchMetadata(ctx); err != nil {
		return o.describeOutage(err)
	}
	return ""
}

func (o *OIDC) fetchMetadata(ctx context.Context) error {
	provider, err := oidc.NewProvider(oidc.ClientContext(ctx, o.client), o.cfg.Issuer)
	if err != nil {
		return err
	}

	var metadata struct {
		Keys string `json:"jwks_uri"`
	}
	if err := provider.Claims(&metadata); err != nil {
		return err
	}

	request, err := http.NewRequestWithContext(ctx, http.MethodGet, metadata.Keys, nil)
	if err != nil {
		return err
	}
	response, err := o.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("its signing keys return HTTP status %d", response.StatusCode)
	}
	return nil
}

// ProbeTokens reports whether the token endpoint responds.
func (o *OIDC) ProbeTokens(ctx context.Context) bool {
	_, c, err := o.discover(ctx)
	return err == nil && o.exchangeRandomCode(ctx, *c).outage() == nil
}
