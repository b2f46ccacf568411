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

	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

// requestTimeout bounds one request.
const requestTimeout = 20 * time.Second

// withHTTPClient returns a context that carries the HTTP client and timeout for one request.
// Redirects are not followed, because they could leak secrets.
func (c Client) withHTTPClient(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	transport := &http.Transport{DisableKeepAlives: true, TLSHandshakeTimeout: requestTimeout, DialContext: c.Dial}
	if c.Dial == nil {
		transport.Proxy = http.ProxyFromEnvironment
		transport.DialContext = (&net.Dialer{Timeout: requestTimeout}).DialContext
	}

	client := &http.Client{
		Timeout:       requestTimeout,
		Transport:     transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return context.WithValue(ctx, oauth2.HTTPClient, client), cancel
}

// Microsoft error codes that need special handling
// (learn.microsoft.com/entra/identity-platform/reference-error-codes).
const (
	publicClient = 700025 // a public client has sent a secret
	clientLoop   = 50196  // the same request came 15 times within 5 minutes, see loopWindow
)

// loopWindow is the window of Microsoft's request loop detection.
const loopWindow = 5 * time.Minute

// transientCodes are Microsoft's codes for temporary failures. They override the OAuth error code.
var transientCodes = []int{clientLoop, 90006, 90012, 90024, 90033, 90055, 90090}

// request obtains tokens through f. If Microsoft rejects the secret because the application is a
// public client, it retries without the secret and sets Tokens.Public.
func (c Client) request(ctx context.Context, f func(context.Context, Client) (*oauth2.Token, error)) (Tokens, error) {
	if err := c.Check(); err != nil {
		return Tokens{}, err
	}

	ctx, cancel := c.withHTTPClient(ctx)
	defer cancel()

	now := time.Now()
	t, err := f(ctx, c)
	public := c.Secret != "" && !c.App && slices.Contains(parseErrorResponse(err).Codes, publicClient)
	if public {
		c.Secret = ""
		t, err = f(ctx, c)
	}
	if err != nil {
		return Tokens{}, classifyError(err)
	}

	out := Tokens{Access: t.AccessToken, Refresh: t.RefreshToken, Issued: now, Expires: t.Expiry, Public: public}
	if !out.Expires.After(now) {
		out.Expires = now.Add(defaultTokenTTL)
	}
	return out, nil
}

// errorResponse is a provider's error response (RFC 6749 §5.2).
type errorResponse struct {
	Status      int    `json:"-"` // HTTP status; 0 if there was no response
	Error       string `json:"error"`
	Description string `json:"error_description"`
	Codes       []int  `json:"error_codes"` // Microsoft's
	retryAfter  time.Duration
}

// parseErrorResponse extracts the provider's response from err, or returns the zero value.
func parseErrorResponse(err error) (a errorResponse) {
	var retrieveErr *oauth2.RetrieveError
	if !errors.As(err, &retrieveErr) {
		return a
	}

	_ = json.Unmarshal(retrieveErr.Body, &a) // some errors aren't JSON
	a.Error = cmp.Or(retrieveErr.ErrorCode, a.Error)
	a.Description = cmp.Or(retrieveErr.ErrorDescription, a.Description)
	if retrieveErr.Response != nil {
		a.Status = retrieveErr.Response.StatusCode
		a.retryAfter = egress.RetryAfter(retrieveErr.Response.Header.Get("Retry-After"), time.Now())
	}
	return a
}

// classifyError converts an oauth2 error to a one-line error that contains no secrets.
func classifyError(err error) error {
	response := parseErrorResponse(err)
	if response.Status == 0 {
		if known, ok := errors.AsType[*Error](err); ok {
			return known
		}
		if urlErr, ok := errors.AsType[*url.Error](err); ok {
			err = urlErr.Err
		}
		return &Error{Why: "the provider's sign-in service can't be reached: " + maildial.OneLine(err.Error())}
	}

	transient := slices.ContainsFunc(response.Codes, func(code int) bool { return slices.Contains(transientCodes, code) })
	switch {
	case response.Error == "authorization_pending":
		return desk.ErrMailCodePending
	case response.Error == "slow_down":
		return ErrSlowDown
	case response.Error == "expired_token":
		return &Error{Why: "the code wasn't entered in time; start again, with a browser if the provider blocks device codes", Final: true}
	case slices.Contains(response.Codes, clientLoop):
		response.retryAfter = max(response.retryAfter, loopWindow)
	case transient, response.Status >= 500, response.Status == http.StatusTooManyRequests,
		response.Error == "", response.Error == "temporarily_unavailable", response.Error == "server_error":
	default:
		return &Error{Why: "the provider rejected the sign-in: " + response.message(), Final: true}
	}

	return &Error{Why: "the provider's sign-in service is temporarily unavailable: " + response.message(), After: response.retryAfter}
}

// RedirectError returns the error that an authorization response carries (RFC 6749 §4.1.2.1), or
// nil if it has none.
func RedirectError(query url.Values) error {
	response := errorResponse{Error: maildial.OneLine(query.Get("error")), Description: query.Get("error_description")}
	if response.Error == "" {
		return nil
	}
	return &Error{Why: "the provider denied access: " + response.message(), Final: true}
}

// message formats the response for admins, with advice for known errors.
func (r errorResponse) message() string {
	first, _, _ := strings.Cut(strings.TrimSpace(r.Description), "\n")
	first, _, _ = strings.Cut(first, " Trace ID:")
	why := cmp.Or(r.Error, strconv.Itoa(r.Status)+" "+http.StatusText(r.Status))
	first = maildial.OneLine(first)
	if first != "" {
		why += " (" + first + ")"
	}

	switch advice := r.advice(); {
	case advice != "":
		why += ". " + advice
	case r.Error == "unauthorized_client" && strings.Contains(r.Description, "retrieve access tokens"):
		why += ". Ask a Google Workspace administrator to allow the service account's client ID for the scope " + googleScope + " (domain-wide delegation)"
	}
	return why
}
