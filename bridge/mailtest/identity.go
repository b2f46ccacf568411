// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/oauth2"
)

// identity is what the stand-ins for sign-in services have in common. They issue tokens over HTTP on loopback.
type identity struct {
	t      testing.TB
	mux    *http.ServeMux
	server *httptest.Server

	mu      sync.Mutex
	access  map[string]grant
	refresh map[string]grant
	codes   map[string]grant
	devices map[string]*grant // by code; without an owner until somebody has typed it
	asked   map[string]int    // requests for tokens, by grant type
}

// grant is what a token or a code stands for.
type grant struct {
	owner   string // the address of whoever signed in; "" = an application
	scopes  []string
	public  bool // it was issued to a public client
	device  bool // it goes back to a device code
	offline bool // a refresh token is wanted
	expires time.Time

	redirect, challenge string // of a sign-in on a page
}

func (g grant) allows(scope string) bool { return slices.Contains(g.scopes, scope) }

// The clients that are registered at the stand-ins.
const (
	ClientID     = "refdesk"
	ClientSecret = "client secret"
)

// The grant types of requests for tokens.
const (
	codeGrant    = "authorization_code"
	refreshGrant = "refresh_token"
	appGrant     = "client_credentials"
	deviceGrant  = "urn:ietf:params:oauth:grant-type:device_code"
	jwtGrant     = "urn:ietf:params:oauth:grant-type:jwt-bearer"
)

// tokenLife is how long access tokens are valid.
const tokenLife = time.Hour

func newIdentity(t testing.TB) *identity {
	mux := http.NewServeMux()
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return &identity{
		t: t, mux: mux, server: server,
		access: map[string]grant{}, refresh: map[string]grant{}, codes: map[string]grant{}, devices: map[string]*grant{}, asked: map[string]int{},
	}
}

// onToken counts the requests for tokens, and has f answer them by their grant type. It holds mu meanwhile.
func (s *identity) onToken(f func(w http.ResponseWriter, r *http.Request, kind string)) {
	s.mux.HandleFunc("POST /token", func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		defer s.mu.Unlock()
		kind := r.PostFormValue("grant_type")
		s.asked[kind]++
		f(w, r, kind)
	})
}

// URL returns the address of a service, such as "authorize" or "token".
func (s *identity) URL(service string) string { return s.server.URL + "/" + service }

// Asked returns how many requests for tokens of a grant type there were.
func (s *identity) Asked(grantType string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.asked[grantType]
}

// Revoke ends all access tokens, and with everything the refresh tokens too.
func (s *identity) Revoke(everything bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.access)
	if everything {
		clear(s.refresh)
	}
}

// Owner returns who has signed in for a valid access token; ok is false for any other.
func (s *identity) Owner(token string) (owner string, ok bool) {
	g, ok := s.valid(token)
	return g.owner, ok
}

func (s *identity) valid(token string) (grant, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g, ok := s.access[token]
	return g, ok && time.Now().Before(g.expires)
}

// SignIn opens the page on which somebody signs in, as a browser does that person, and returns where it leads back to.
func (s *identity) SignIn(page, person string) *url.URL {
	s.t.Helper()
	c := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	defer c.CloseIdleConnections()
	r, err := c.Get(page + "&signed_in=" + url.QueryEscape(person))
	check(s.t, err)
	_ = r.Body.Close()
	to, err := r.Location()
	if err != nil {
		s.t.Fatalf("%s: %v", r.Status, err)
	}
	return to
}

// authorize keeps a sign-in and leads back with its code.
func (s *identity) authorize(w http.ResponseWriter, r *http.Request, offline bool) {
	q := r.URL.Query()
	back, err := url.Parse(q.Get("redirect_uri"))
	if err != nil || q.Get("client_id") != ClientID || q.Get("response_type") != "code" || q.Get("code_challenge_method") != "S256" {
		http.Error(w, "invalid_request", http.StatusBadRequest)
		return
	}
	code := rand.Text()
	s.mu.Lock()
	s.codes[code] = grant{
		owner: q.Get("signed_in"), scopes: strings.Fields(q.Get("scope")), redirect: q.Get("redirect_uri"), challenge: q.Get("code_challenge"), offline: offline,
	}
	s.mu.Unlock()
	back.RawQuery = url.Values{"code": {code}, "state": {q.Get("state")}}.Encode()
	http.Redirect(w, r, back.String(), http.StatusFound)
}

// redeem returns what the refresh token of a request stands for, or its code, which works once. The caller must hold mu.
func (s *identity) redeem(r *http.Request, kind string) (g grant, ok bool) {
	if kind == refreshGrant {
		g, ok = s.refresh[r.PostFormValue("refresh_token")]
		return g, ok
	}
	code := r.PostFormValue("code")
	g, ok = s.codes[code]
	delete(s.codes, code)
	return g, ok && oauth2.S256ChallengeFromVerifier(r.PostFormValue("code_verifier")) == g.challenge && r.PostFormValue("redirect_uri") == g.redirect
}

// newDevice returns the code of a device at which somebody is to sign in.
func (s *identity) newDevice(g grant) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	code := rand.Text()
	s.devices[code] = &g
	return code
}

// TypeCode types the codes of all devices, as somebody who signs in.
func (s *identity) TypeCode(person string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range s.devices {
		d.owner = person
	}
}

// issue answers with a new access token, and with a refresh token if one is wanted. The caller must hold mu.
func (s *identity) issue(w http.ResponseWriter, g grant) {
	access, refresh := rand.Text()+rand.Text(), rand.Text()+rand.Text()
	g.expires = time.Now().Add(tokenLife)
	s.access[access] = g
	answer := map[string]any{"token_type": "Bearer", "access_token": access, "expires_in": int(tokenLife / time.Second), "scope": strings.Join(g.scopes, " ")}
	if g.offline {
		s.refresh[refresh], answer["refresh_token"] = g, refresh
	}
	say(w, http.StatusOK, answer)
}

func say(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(v) // the test sees what is missing
}

// isRegistered reports whether a request comes from the client that is registered, with its secret.
func isRegistered(r *http.Request) bool {
	return r.PostFormValue("client_id") == ClientID && r.PostFormValue("client_secret") == ClientSecret
}

// deny answers with an error (RFC 6749 §5.2).
func deny(w http.ResponseWriter, status int, code, text string) {
	say(w, status, map[string]string{"error": code, "error_description": text})
}
