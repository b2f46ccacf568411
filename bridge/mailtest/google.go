// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// Google is a fake of Google's OAuth service and Gmail's token checks. It follows the documentation
// (developers.google.com/identity/protocols/oauth2) and public reports, and has not been compared
// with the real service.
type Google struct {
	*identity
	key     *rsa.PrivateKey // of the service account
	allowed []string        // scopes granted by domain-wide delegation; guarded by mu
}

// gmailScope covers IMAP and SMTP (developers.google.com/workspace/gmail/imap/xoauth2-protocol).
const gmailScope = "https://mail.google.com/"

// The service account.
const (
	serviceEmail  = "refdesk@library.iam.gserviceaccount.com"
	serviceClient = "104567890123456789012"
)

// serviceKey is shared by all fakes, because generating an RSA key is slow.
var serviceKey = sync.OnceValues(func() (*rsa.PrivateKey, error) { return rsa.GenerateKey(rand.Reader, 2048) })

// StartGoogle starts the fake, with a client registered as a desktop application.
func StartGoogle(t testing.TB) *Google {
	t.Helper()
	key, err := serviceKey()
	check(t, err)
	g := &Google{identity: newIdentity(t), key: key}

	g.mux.HandleFunc("GET /authorize", func(w http.ResponseWriter, r *http.Request) {
		q := r.URL.Query()
		// Any loopback redirect URI is allowed (docs: native-app, "Loopback IP address").
		u, err := url.Parse(q.Get("redirect_uri"))
		if err != nil || u.Scheme != "http" || (u.Hostname() != "127.0.0.1" && u.Hostname() != "localhost") {
			http.Error(w, "Error 400: redirect_uri_mismatch", http.StatusBadRequest)
			return
		}
		// After the first consent, a refresh token requires prompt=consent (docs: web-server).
		g.authorize(w, r, q.Get("access_type") == "offline" && q.Get("prompt") == "consent")
	})

	g.onToken(g.token)
	return g
}

// Delegate grants the service account domain-wide delegation for the scopes.
func (s *Google) Delegate(scopes ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.allowed = scopes
}

// ServiceAccountKey returns the key of the service account as the console saves it.
func (s *Google) ServiceAccountKey() string {
	s.t.Helper()
	der, err := x509.MarshalPKCS8PrivateKey(s.key)
	check(s.t, err)
	file, err := json.MarshalIndent(map[string]string{
		"type": "service_account", "project_id": "library", "private_key_id": "1", "client_email": serviceEmail, "client_id": serviceClient,
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})), "token_uri": "https://oauth2.googleapis.com/token",
	}, "", "  ")

	check(s.t, err)
	return string(file)
}

func (s *Google) token(w http.ResponseWriter, r *http.Request, kind string) {
	switch g, ok := s.redeem(r, kind); {
	case kind == jwtGrant:
		s.assertion(w, r.PostFormValue("assertion"))
	case !isRegistered(r): // desktop applications must send their secret too (docs.rs/pidge-gmail)
		deny(w, http.StatusUnauthorized, "invalid_client", "Unauthorized")
	case kind != codeGrant && kind != refreshGrant:
		deny(w, http.StatusBadRequest, "unsupported_grant_type", "Invalid grant_type: "+kind)
	case ok:
		g.offline = g.offline && kind == codeGrant // Google does not rotate refresh tokens
		s.issue(w, g)
	case kind == codeGrant:
		deny(w, http.StatusBadRequest, "invalid_grant", "Bad Request")
	default:
		deny(w, http.StatusBadRequest, "invalid_grant", "Token has been expired or revoked.")
	}
}

// assertion handles a JWT bearer grant (docs: service-account, "JWT error codes"). The caller must
// hold mu.
func (s *Google) assertion(w http.ResponseWriter, token string) {
	var claims struct {
		Iss, Scope, Aud, Sub string
		Iat, Exp             int64
	}

	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		deny(w, http.StatusBadRequest, "invalid_request", "Bad Request")
		return
	}

	signature, errS := base64.RawURLEncoding.DecodeString(parts[2])
	raw, errC := base64.RawURLEncoding.DecodeString(parts[1])
	errJ := json.Unmarshal(raw, &claims)
	sum := sha256.Sum256([]byte(parts[0] + "." + parts[1]))
	scopes := strings.Fields(claims.Scope)
	expires := time.Unix(claims.Exp, 0)
	invalid := func(text string) { deny(w, http.StatusBadRequest, "invalid_grant", text) }

	switch {
	case errS != nil || errC != nil || rsa.VerifyPKCS1v15(&s.key.PublicKey, crypto.SHA256, sum[:], signature) != nil:
		invalid("Invalid JWT Signature.")
	case errJ != nil || claims.Iss != serviceEmail || claims.Aud != s.URL("token"):
		invalid("Invalid JWT: Failed audience check.")
	case time.Now().After(expires) || expires.Sub(time.Unix(claims.Iat, 0)) > time.Hour:
		invalid("Invalid JWT: Token must be a short-lived token (60 minutes) and in a reasonable timeframe. Check your iat and exp values in the JWT claim.")
	case len(scopes) == 0 || slices.ContainsFunc(scopes, func(scope string) bool { return !slices.Contains(s.allowed, scope) }):
		deny(w, http.StatusUnauthorized, "unauthorized_client", "Client is unauthorized to retrieve access tokens using this method, or client not authorized for any of the scopes requested.")
	case !strings.HasSuffix(claims.Sub, "@desk.test"):
		invalid("Invalid email or User ID")
	default:
		s.issue(w, grant{owner: claims.Sub, scopes: scopes})
	}
}

// Authenticate is an XOAUTH2 Authenticator for the fake Gmail. The user must be the token's owner,
// for both IMAP and SMTP.
func (s *Google) Authenticate(x SignIn) (mailbox string, err error) {
	if g, ok := s.valid(x.Token); !ok || !g.allows(gmailScope) || !strings.EqualFold(g.owner, x.User) {
		return "", errBadCredentials
	}
	return x.User, nil
}
