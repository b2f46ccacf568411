// SPDX-License-Identifier: Apache-2.0

package signontest

import (
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
)

// CampusUser is a user of a Campus. The password is Password.
type CampusUser struct {
	Username, Email string
	Unverified      bool   // email_verified is false
	Group           string // "" = none
}

// Campus is a fake OIDC provider with the behaviour observed in Keycloak 26. It keeps browsers
// signed in, ignores prompt=select_account, honours prompt=login, and omits the groups claim for a
// user without groups. Unlike Provider, it does not validate the client's requests.
type Campus struct {
	Issuer string
	key    *rsa.PrivateKey

	mu     sync.Mutex
	users  map[string]CampusUser
	tokens map[string]string // ID tokens by authorization code
}

const (
	campusCookie = "campus-session"
	campusKeyID  = "campus"
)

// StartCampus starts a Campus that runs until the test ends.
func StartCampus(t testing.TB, users []CampusUser) *Campus {
	t.Helper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}

	c := &Campus{key: key, users: map[string]CampusUser{}, tokens: map[string]string{}}
	for _, u := range users {
		c.users[u.Username] = u
	}

	discovery := &oidctest.Server{PublicKeys: []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: campusKeyID, Algorithm: oidc.RS256}}}
	mux := http.NewServeMux()
	mux.Handle("/", discovery)
	mux.HandleFunc("/auth", c.authorize)
	mux.HandleFunc("/token", c.exchange)

	server := httptest.NewUnstartedServer(mux)
	c.Issuer = "http://" + server.Listener.Addr().String()
	discovery.SetIssuer(c.Issuer)
	server.Start()
	t.Cleanup(server.Close)
	return c
}

// SetGroup makes group the user's only group, or removes the user from it if group is "".
func (c *Campus) SetGroup(username, group string) {
	c.mu.Lock()
	defer c.mu.Unlock()

	u := c.users[username]
	u.Group = group
	c.users[username] = u
}

func (c *Campus) authorize(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()

	q := r.URL.Query()
	username := ""
	if r.PostFormValue("password") == Password {
		username = r.PostFormValue("username")
	} else if session, err := r.Cookie(campusCookie); err == nil && q.Get("prompt") != "login" {
		username = session.Value
	}

	u, ok := c.users[username]
	if !ok {
		fmt.Fprintf(w, `<html><form method="post" action="%s"><input name="username"><input name="password"><button>Sign In</button></form>`,
			html.EscapeString(c.Issuer+r.RequestURI))
		return
	}

	code := rand.Text()
	c.tokens[code] = c.idToken(u, q.Get("nonce"))
	http.SetCookie(w, &http.Cookie{Name: campusCookie, Value: username})
	http.Redirect(w, r, q.Get("redirect_uri")+"?"+url.Values{"code": {code}, "state": {q.Get("state")}}.Encode(), http.StatusFound)
}

func (c *Campus) idToken(u CampusUser, nonce string) string {
	claims := map[string]any{
		"iss":                c.Issuer,
		"aud":                Client,
		"sub":                "id-" + u.Username,
		"exp":                time.Now().Add(time.Hour).Unix(),
		"nonce":              nonce,
		"preferred_username": u.Username,
		"email":              u.Email,
		"email_verified":     !u.Unverified,
	}
	if u.Group != "" {
		claims["groups"] = []string{"/" + u.Group}
	}

	encoded, _ := json.Marshal(claims) // plain values always encode
	return oidctest.SignIDToken(c.key, campusKeyID, oidc.RS256, string(encoded))
}

func (c *Campus) exchange(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()

	w.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(w, `{"access_token": "unused", "token_type": "Bearer", "id_token": %q}`, c.tokens[r.PostFormValue("code")])
}
