// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

const (
	requestTimeout = 15 * time.Second
	maxResponse    = 10 << 20
)

// newClient returns a client that follows no redirects and reuses no connections. net/http repeats a
// GET that fails on a reused connection, which would make Kannel send the text twice.
func newClient(dialer *net.Dialer, proxy func(*http.Request) (*url.URL, error)) *http.Client {
	return &http.Client{
		Transport:     &http.Transport{DialContext: dialer.DialContext, Proxy: proxy, DisableKeepAlives: true},
		Timeout:       requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// errUnreachable means that no connection was made, so the request had no effect.
var errUnreachable = errors.New("the gateway can't be reached")

type response struct {
	status int
	header http.Header
	body   []byte
}

// request makes a GET request, or a POST if form is not nil.
func (a account) request(ctx context.Context, address string, form url.Values, basicAuth bool) (response, error) {
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})

	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, strings.NewReader(form.Encode()))
	if err != nil {
		return response{}, fmt.Errorf("%w: its URL is invalid", errUnreachable)
	}
	if form != nil {
		r.Method = http.MethodPost
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	if basicAuth {
		r.SetBasicAuth(a.User, a.Password)
	}

	resp, err := a.client.Do(r)
	switch {
	case errors.Is(err, egress.ErrNotPublic):
		return response{}, fmt.Errorf("%w: it is on a private network that alarm.networks doesn't list", errUnreachable)
	case err != nil && !connected.Load():
		return response{}, fmt.Errorf("%w: %w", errUnreachable, errors.Unwrap(err)) // err has the URL's secrets
	case err != nil:
		return response{}, errors.New("the gateway did not respond")
	}
	defer func() { _ = resp.Body.Close() }()

	body, err := io.ReadAll(io.LimitReader(resp.Body, maxResponse+1))
	if err != nil || len(body) > maxResponse {
		return response{}, errors.New("the gateway's response was incomplete or too large")
	}
	return response{resp.StatusCode, resp.Header, body}, nil
}

// failedRequest returns the outcome of a submission that got no response.
func failedRequest(err error) desk.ReportSMS {
	report := desk.ReportSMS{State: desk.OutUnconfirmed, Why: desk.CutBytes(err.Error(), 500)}
	if errors.Is(err, errUnreachable) {
		report.State = desk.OutDeferred
	}
	return report
}

// rejectedRequest returns the outcome of a submission whose response was not an acceptance.
func rejectedRequest(status int) desk.ReportSMS {
	report := desk.ReportSMS{State: desk.OutUnconfirmed, Why: statusError(status).Error()}
	switch {
	case status == http.StatusBadRequest, status == http.StatusRequestURITooLong:
		report.State = desk.OutFailed
	case status >= 300 && status < 500: // the account is at fault, not the text
		report.State = desk.OutDeferred
	}
	return report
}

func statusError(status int) error {
	if status == http.StatusUnauthorized || status == http.StatusForbidden {
		return errors.New("the gateway rejected the credentials")
	}
	return fmt.Errorf("the gateway gave an unexpected response (HTTP %d)", status)
}

// proxyForHTTPS uses the environment's proxy only if that cannot read the request.
func proxyForHTTPS(r *http.Request) (*url.URL, error) {
	if r.URL.Scheme != "https" {
		return nil, nil
	}
	return http.ProxyFromEnvironment(r)
}
