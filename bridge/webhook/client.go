// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/lib/egress"
)

// sendTimeout limits one request. Standard Webhooks recommends 15 to 30 seconds.
const sendTimeout = 20 * time.Second

// Client sends messages to targets.
type Client struct {
	configured *http.Client // for targets in the configuration file: unrestricted, honours proxies
	restricted *http.Client // for targets entered by admins: with SSRF protection
}

// NewClient returns a Client. allowPrivate reports whether admin-entered targets may connect to a
// non-public IP address.
func NewClient(allowPrivate func(netip.Addr) bool) *Client {
	return &Client{
		configured: &http.Client{
			Transport:     &http.Transport{Proxy: http.ProxyFromEnvironment, MaxIdleConnsPerHost: 1},
			Timeout:       sendTimeout,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		restricted: egress.NewClient(sendTimeout, allowPrivate),
	}
}

// Close closes idle connections.
func (c *Client) Close() {
	c.configured.CloseIdleConnections()
	c.restricted.CloseIdleConnections()
}

// Refusal is an HTTP error status that is not worth retrying soon.
type Refusal int

func (r Refusal) Error() string {
	return fmt.Sprintf("the endpoint rejected the request: %d %s", int(r), http.StatusText(int(r)))
}

// Gone means that the target has unsubscribed.
const Gone = Refusal(http.StatusGone)

// RetryableError is a retryable HTTP error.
type RetryableError struct {
	Status string
	After  time.Duration // from Retry-After, or 0
}

func (b RetryableError) Error() string { return "the endpoint returned " + b.Status }

// RetryAfter returns the Retry-After delay in an error from Send, or 0.
func RetryAfter(err error) time.Duration {
	busy, _ := errors.AsType[RetryableError](err)
	return busy.After
}

// Send is Deliver without the status code.
func (c *Client) Send(ctx context.Context, to target.Target, configured bool, m Message) error {
	_, err := c.Deliver(ctx, to, configured, m)
	return err
}

// Deliver makes one delivery attempt, and returns the HTTP status code if it succeeds. Errors omit
// the target's URL, which is a secret.
func (c *Client) Deliver(ctx context.Context, to target.Target, configured bool, m Message) (int, error) {
	r, err := request(ctx, to, m)
	if err != nil {
		return 0, err
	}

	client := c.restricted
	if configured {
		client = c.configured
	}

	res, err := client.Do(r)
	if urlErr, ok := errors.AsType[*url.Error](err); ok {
		return 0, urlErr.Err
	}
	if err != nil {
		return 0, err
	}
	defer func() { _ = res.Body.Close() }()

	body, _ := io.ReadAll(io.LimitReader(res.Body, 64<<10)) // the status decides, even if the body is cut off
	switch {
	case res.StatusCode < 300:
		return res.StatusCode, nil
	case res.StatusCode == http.StatusGone: // its text is stored and compared
		return 0, Gone
	case res.StatusCode >= 500 || res.StatusCode == http.StatusTooManyRequests || res.StatusCode == http.StatusRequestTimeout:
		err = RetryableError{res.Status, egress.RetryAfter(res.Header.Get("Retry-After"), time.Now())}
	default:
		err = Refusal(res.StatusCode)
	}

	if excerpt := responseExcerpt(r, m, string(body)); excerpt != "" {
		err = fmt.Errorf("%w (%s)", err, excerpt)
	}
	return 0, err
}
