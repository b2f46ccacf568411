// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"net/http"
	"testing"
)

// Provider is a generic fake OAuth provider for the mailbox desk. Refresh tokens are single-use,
// and Dovecot validates access tokens by introspection.
type Provider struct {
	*identity
	down bool // guarded by mu
}

// StartProvider starts a Provider on loopback.
func StartProvider(t testing.TB) *Provider {
	t.Helper()
	p := &Provider{identity: newIdentity(t)}
	p.mux.HandleFunc("GET /authorize", func(w http.ResponseWriter, r *http.Request) { p.authorize(w, r, true) })
	p.mux.HandleFunc("POST /device", p.device)
	p.onToken(p.token)
	p.mux.HandleFunc("POST /introspect", p.introspect)
	return p
}

// Down sets whether the token endpoint returns 503.
func (p *Provider) Down(down bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.down = down
}

// Good reports whether an access token is valid.
func (p *Provider) Good(token string) bool {
	_, ok := p.valid(token)
	return ok
}

func (p *Provider) device(w http.ResponseWriter, _ *http.Request) {
	writeJSON(w, http.StatusOK, map[string]any{
		"device_code": p.newDevice(grant{offline: true}), "user_code": "ABCD-EFGH", "verification_uri": p.URL("type-it"), "expires_in": 900, "interval": 1,
	})
}

func (p *Provider) token(w http.ResponseWriter, r *http.Request, kind string) {
	wrong := func(code string) { deny(w, http.StatusBadRequest, code, "AADSTS1: "+code+"\r\nTrace ID: 1") }
	switch device := p.devices[r.PostFormValue("device_code")]; {
	case p.down:
		http.Error(w, "away", http.StatusServiceUnavailable)
	case !isRegistered(r):
		wrong("invalid_client")
	case kind == appGrant:
		p.issue(w, grant{})
	case kind == codeGrant, kind == refreshGrant:
		g, ok := p.redeem(r, kind)
		if !ok {
			wrong("invalid_grant")
			return
		}
		delete(p.refresh, r.PostFormValue("refresh_token"))
		p.issue(w, g)
	case kind != deviceGrant:
		wrong("unsupported_grant_type")
	case device == nil:
		wrong("expired_token")
	case device.owner == "":
		wrong("authorization_pending")
	default:
		delete(p.devices, r.PostFormValue("device_code"))
		p.issue(w, *device)
	}
}

func (p *Provider) introspect(w http.ResponseWriter, r *http.Request) {
	good := p.Good(r.PostFormValue("token"))
	writeJSON(w, http.StatusOK, map[string]any{"active": good, "username": "desk"})
}

// Dovecot returns settings that make Dovecot accept this provider's tokens instead of passwords.
func (p *Provider) Dovecot() []string {
	file := tempDir(p.t) + "/oauth2.conf"
	write(p.t, file, "introspection_mode = post\nintrospection_url = "+p.URL("introspect")+
		"\nusername_attribute = username\nusername_format = %Ln\nactive_attribute = active\nactive_value = true\n")
	return []string{"auth_mechanisms = xoauth2", "passdb {\n  driver = oauth2\n  mechanisms = xoauth2 oauthbearer\n  args = " + file + "\n}", "auth_cache_size = 0"}
}
