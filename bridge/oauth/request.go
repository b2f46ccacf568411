// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"refdesk/bridge/mailserver"
	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
)

// requestTime bounds one request.
const requestTime = 20 * time.Second

// withHTTPClient returns a context for one request. Redirects are not followed, because the secrets are for one address.
func (c Client) withHTTPClient(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	transport := &http.Transport{DisableKeepAlives: true, TLSHandshakeTimeout: requestTime, DialContext: c.Dial}
	if c.Dial == nil {
		transport.Proxy, transport.DialContext = http.ProxyFromEnvironment, (&net.Dialer{Timeout: requestTime}).DialContext
	}
	client := &http.Client{
		Timeout:       requestTime,
		Transport:     transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return context.WithValue(ctx, oauth2.HTTPClient, client), cancel
}

// The error codes of Microsoft's identity platform that change what happens next
// (learn.microsoft.com/entra/identity-platform/reference-error-codes).
const (
	publicClient = 700025 // a public client has sent a secret
	clientLoop   = 50196  // the same request came 15 times within 5 minutes, see loopTime
)

// loopTime is how long Microsoft remembers requests that it takes for a loop.
const loopTime = 5 * time.Minute

// passing are codes of Microsoft's for faults that pass by themselves, although the OAuth error beside them may say otherwise.
var passing = []int{clientLoop, 90006, 90012, 90024, 90033, 90055, 90090}

// request requests tokens. Microsoft refuses the secret of an application that it takes for a public client, so the request is made again
// without it, and the tokens remember that.
func (c Client) request(ctx context.Context, f func(context.Context, Client) (*oauth2.Token, error)) (Tokens, error) {
	if err := c.Check(); err != nil {
		return Tokens{}, err
	}
	ctx, cancel := c.withHTTPClient(ctx)
	defer cancel()
	now := time.Now()
	t, err := f(ctx, c)
	public := c.Secret != "" && !c.App && slices.Contains(readAnswer(err).Codes, publicClient)
	if public {
		c.Secret = ""
		t, err = f(ctx, c)
	}
	if err != nil {
		return Tokens{}, refusal(err)
	}
	out := Tokens{Access: t.AccessToken, Refresh: t.RefreshToken, Issued: now, Expires: t.Expiry, Public: public}
	if !out.Expires.After(now) {
		out.Expires = now.Add(usualLife)
	}
	return out, nil
}

// answer is a provider's error response (RFC 6749 §5.2).
type answer struct {
	Status      int    `json:"-"` // of HTTP; 0 = there was no response
	Error       string `json:"error"`
	Description string `json:"error_description"`
	Codes       []int  `json:"error_codes"` // Microsoft's
	after       time.Duration
}

// readAnswer returns what a provider answered; the zero answer if it didn't.
func readAnswer(err error) (a answer) {
	var said *oauth2.RetrieveError
	if !errors.As(err, &said) {
		return a
	}
	_ = json.Unmarshal(said.Body, &a) // some errors aren't JSON
	a.Error, a.Description = cmp.Or(said.ErrorCode, a.Error), cmp.Or(said.ErrorDescription, a.Description)
	if said.Response != nil {
		a.Status, a.after = said.Response.StatusCode, egress.RetryAfter(said.Response.Header.Get("Retry-After"), time.Now())
	}
	return a
}

// refusal puts an error of the library into one line, without any secret.
func refusal(err error) error {
	said := readAnswer(err)
	if said.Status == 0 {
		if known, ok := errors.AsType[*Error](err); ok {
			return known
		}
		if at, ok := errors.AsType[*url.Error](err); ok {
			err = at.Err
		}
		return &Error{Why: "the provider's sign-in can't be reached: " + mailserver.OneLine(err.Error())}
	}
	passes := slices.ContainsFunc(said.Codes, func(code int) bool { return slices.Contains(passing, code) })
	switch {
	case said.Error == "authorization_pending":
		return desk.ErrMailCodePending
	case said.Error == "slow_down":
		return ErrSlowDown
	case said.Error == "expired_token":
		return &Error{Why: "nobody has typed the code in time; begin again, with a browser if the provider blocks device codes", Final: true}
	case slices.Contains(said.Codes, clientLoop):
		said.after = max(said.after, loopTime)
	case passes, said.Status >= 500, said.Status == http.StatusTooManyRequests, said.Error == "", said.Error == "temporarily_unavailable", said.Error == "server_error":
	default:
		return &Error{Why: "the provider refuses the sign-in: " + said.words(), Final: true}
	}
	return &Error{Why: "the provider's sign-in doesn't work at the moment: " + said.words(), After: said.after}
}

// RedirectError returns the error that an authorization response carries (RFC 6749 §4.1.2.1), or
// nil if it has none.
func RedirectError(query url.Values) error {
	response := answer{Error: mailserver.OneLine(query.Get("error")), Description: query.Get("error_description")}
	if response.Error == "" {
		return nil
	}
	return &Error{Why: "the provider did not allow it: " + response.words(), Final: true}
}

// words returns what the provider said, with what to do about it where that isn't plain.
func (a answer) words() string {
	first, _, _ := strings.Cut(strings.TrimSpace(a.Description), "\n")
	first, _, _ = strings.Cut(first, " Trace ID:")
	why := cmp.Or(a.Error, strconv.Itoa(a.Status)+" "+http.StatusText(a.Status))
	if first = mailserver.OneLine(first); first != "" {
		why += " (" + first + ")"
	}
	switch advice := a.advice(); {
	case advice != "":
		why += ". " + advice
	case a.Error == "unauthorized_client" && strings.Contains(a.Description, "retrieve access tokens"):
		why += ". Ask an administrator of Google Workspace to allow the service account's client ID for the scope " + googleScope + " (domain-wide delegation)"
	}
	return why
}
