// SPDX-License-Identifier: Apache-2.0

// Package signontest runs a real OpenID Connect provider and a real LDAP server for tests, and
// automates the provider's sign-in form.
package signontest

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/zitadel/oidc/v3/example/server/exampleop"
	"github.com/zitadel/oidc/v3/example/server/storage"
	"github.com/zitadel/oidc/v3/pkg/oidc"
	"github.com/zitadel/oidc/v3/pkg/op"
)

// Credentials of the provider's registered client and of a test user.
const (
	Client   = "refdesk"
	Secret   = "secret"
	User     = "test-user2"
	Password = "verysecure"
)

// claimStorage wraps the example provider's storage to add claims.
type claimStorage struct {
	*storage.Storage
	userInfo func(subject string) (claims map[string]any, err error)
	token    func(subject string) (claims map[string]any)
}

// SetUserinfoFromRequest adds claims to an ID token.
func (s claimStorage) SetUserinfoFromRequest(
	ctx context.Context, info *oidc.UserInfo, request op.IDTokenRequest, scopes []string,
) error {
	if err := s.Storage.SetUserinfoFromRequest(ctx, info, request, scopes); err != nil {
		return err
	}
	for k, v := range s.token(request.GetSubject()) {
		info.AppendClaims(k, v)
	}
	return nil
}

// SetUserinfoFromToken answers the userinfo endpoint.
func (s claimStorage) SetUserinfoFromToken(
	ctx context.Context, info *oidc.UserInfo, tokenID, subject, origin string,
) error {
	if err := s.Storage.SetUserinfoFromToken(ctx, info, tokenID, subject, origin); err != nil {
		return err
	}
	claims, err := s.userInfo(subject)
	for k, v := range claims {
		info.AppendClaims(k, v)
	}
	return err
}

// Provider starts an OIDC provider with callback as its redirect URI, and returns its issuer URL.
func Provider(t testing.TB, callback string) (issuer string) {
	t.Helper()
	return ProviderWith(t, callback, func(string) (map[string]any, error) { return nil, nil })
}

// ProviderWith is like Provider, but adds claims such as groups to UserInfo responses. If userInfo
// returns an error, the endpoint fails with it. The subject of User is "id2".
func ProviderWith(
	t testing.TB, callback string, userInfo func(subject string) (claims map[string]any, err error),
) (issuer string) {
	t.Helper()
	return start(t, callback, claimStorage{userInfo: userInfo, token: func(string) map[string]any { return nil }})
}

// ProviderWithToken is like Provider, but adds claims to ID tokens, as Microsoft Entra ID does.
func ProviderWithToken(t testing.TB, callback string, token func(subject string) (claims map[string]any)) (issuer string) {
	t.Helper()
	return start(t, callback, claimStorage{
		userInfo: func(string) (map[string]any, error) { return nil, nil },
		token:    token,
	})
}

// ProviderWithClaims is like Provider, but adds one set of claims to ID tokens and another to UserInfo
// responses.
func ProviderWithClaims(t testing.TB, callback string, token, userInfo map[string]any) (issuer string) {
	t.Helper()
	return start(t, callback, claimStorage{
		userInfo: func(string) (map[string]any, error) { return userInfo, nil },
		token:    func(string) map[string]any { return token },
	})
}

func start(t testing.TB, callback string, store claimStorage) (issuer string) {
	t.Helper()
	before := slog.Default()
	t.Cleanup(func() { slog.SetDefault(before) }) // the provider sets it

	var handler http.Handler
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { handler.ServeHTTP(w, r) }))
	t.Cleanup(srv.Close)

	AllowCallback(callback)
	issuer = srv.URL + "/"
	store.Storage = storage.NewStorage(storage.NewUserStore(issuer))
	handler = exampleop.SetupServer(issuer, store, slog.New(slog.DiscardHandler), false)
	return issuer
}

// AllowCallback sets the client's redirect URI.
func AllowCallback(callback string) {
	storage.RegisterClients(storage.WebClient(Client, Secret, callback))
}

// SignIn submits the provider's sign-in form and returns the query parameters of the redirect to
// callback.
func SignIn(t testing.TB, page, callback, user, password string) url.Values {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}

	var callbackQuery url.Values
	browser := &http.Client{Jar: jar, CheckRedirect: func(r *http.Request, _ []*http.Request) error {
		if strings.HasPrefix(r.URL.String(), callback) {
			callbackQuery = r.URL.Query()
			return http.ErrUseLastResponse
		}
		return nil
	}}

	read := func(r *http.Response, err error) (*url.URL, string) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = r.Body.Close() }()

		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Fatal(err)
		}
		return r.Request.URL, string(body)
	}

	formURL, _ := read(browser.Get(page))
	form := url.Values{"id": {formURL.Query().Get("authRequestID")}, "username": {user}, "password": {password}}
	formURL.RawQuery = ""
	if _, body := read(browser.PostForm(formURL.String(), form)); callbackQuery == nil {
		t.Fatalf("the provider sent nobody back: %.300s", body)
	}
	return callbackQuery
}
