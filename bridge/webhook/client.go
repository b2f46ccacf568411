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
	"refdesk/cluster/egress"
)

// sendTime limits how long a target may take to answer. Standard Webhooks recommends 15 to 30 seconds.
const sendTime = 20 * time.Second

// Client sends messages to targets.
type Client struct {
	configured *http.Client // for targets of the configuration, which may be anywhere, also behind a proxy
	typed      *http.Client // for those that admins type: they lead to public addresses, and into the networks that the configuration names
}

// NewClient returns a client. inner reports whether the configuration lets webhooks into the network of an address that isn't public.
func NewClient(inner func(netip.Addr) bool) *Client {
	return &Client{
		configured: &http.Client{
			Transport:     &http.Transport{Proxy: http.ProxyFromEnvironment, MaxIdleConnsPerHost: 1},
			Timeout:       sendTime,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		typed: egress.NewClient(sendTime, inner),
	}
}

// Close closes idle connections.
func (c *Client) Close() {
	c.configured.CloseIdleConnections()
	c.typed.CloseIdleConnections()
}

// Refusal is an HTTP status for which a quick retry is of no use.
type Refusal int

func (r Refusal) Error() string {
	return fmt.Sprintf("the target refuses it: %d %s", int(r), http.StatusText(int(r)))
}

// Gone is the answer of a target that wants nothing more.
const Gone = Refusal(http.StatusGone)

// Busy is the answer of a target that may take the message later.
type Busy struct {
	Status string
	After  time.Duration // as it asks by Retry-After; 0 = it doesn't
}

func (b Busy) Error() string { return "the target answers " + b.Status }

// After returns how long a target has asked the desk to wait, by the error of Send.
func After(err error) time.Duration {
	busy, _ := errors.AsType[Busy](err)
	return busy.After
}

// Send sends a message once. The error never has the target's address, because that is a secret.
func (c *Client) Send(ctx context.Context, to target.Target, configured bool, m Message) error {
	r, err := request(ctx, to, m)
	if err != nil {
		return err
	}
	client := c.typed
	if configured {
		client = c.configured
	}
	res, err := client.Do(r)
	if at, ok := errors.AsType[*url.Error](err); ok {
		return at.Err
	}
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }()
	_, _ = io.Copy(io.Discard, io.LimitReader(res.Body, 64<<10)) // so that the connection can be used again
	switch {
	case res.StatusCode < 300:
		return nil
	case res.StatusCode >= 500 || res.StatusCode == http.StatusTooManyRequests || res.StatusCode == http.StatusRequestTimeout:
		return Busy{res.Status, egress.RetryAfter(res.Header.Get("Retry-After"), time.Now())}
	}
	return Refusal(res.StatusCode)
}
