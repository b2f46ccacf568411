// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-smtp"
)

// Microsoft is a fake of the Microsoft identity platform and Exchange Online's token checks. It
// follows the documentation (learn.microsoft.com/entra/identity-platform) and public reports, and
// has not been compared with the real service.
//
// The registered application has a client secret and also allows public client flows.
type Microsoft struct {
	*identity
	// guarded by mu
	secrets  int // requests for tokens that had a client secret
	slower   int
	throttle int                    // requests that get 429
	requests map[string][]time.Time // for tokens, of the last five minutes
	people   map[string]*person
	policy   Policy
	desktop  bool // see RegisterAsDesktopApp
}

// Policy is a tenant's sign-in policy.
type Policy int

// The policies, after Microsoft's pages on security defaults and on managed Conditional Access.
const (
	AllowAll         Policy = iota
	BlockDeviceCode         // also rejects refresh tokens that came from a device code
	SecurityDefaults        // blocks device codes and SMTP AUTH
)

// SetPolicy changes the tenant's policy, which is AllowAll at first.
func (m *Microsoft) SetPolicy(p Policy) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.policy = p
}

// person is a user or a shared mailbox.
type person struct {
	mayOpen  []string // other mailboxes: FullAccess
	noSMTP   bool
	appOpens bool // the application's service principal has FullAccess
}

// The scopes of the mail servers
// (learn.microsoft.com/exchange/client-developer/legacy-protocols/how-to-authenticate-an-imap-pop-smtp-application-by-using-oauth).
const (
	imapScope = "https://outlook.office.com/IMAP.AccessAsUser.All"
	smtpScope = "https://outlook.office.com/SMTP.Send"
	appScope  = "https://outlook.office365.com/.default"
)

// StartMicrosoft starts the fake, with the users ana@desk.test and ben@desk.test, and the shared
// mailbox desk@desk.test, which ana and the application may open.
func StartMicrosoft(t testing.TB) *Microsoft {
	t.Helper()
	m := &Microsoft{identity: newIdentity(t), requests: map[string][]time.Time{}, people: map[string]*person{
		"ana@desk.test": {mayOpen: []string{"desk@desk.test"}}, "ben@desk.test": {}, "desk@desk.test": {appOpens: true},
	}}

	m.mux.HandleFunc("GET /authorize", func(w http.ResponseWriter, r *http.Request) {
		m.authorize(w, r, slices.Contains(strings.Fields(r.URL.Query().Get("scope")), "offline_access"))
	})

	m.mux.HandleFunc("POST /devicecode", m.device)
	m.onToken(m.token)
	return m
}

// RegisterAsDesktopApp moves the application's redirect URIs from the platform Web to the desktop
// platform, which makes it a public client.
func (m *Microsoft) RegisterAsDesktopApp() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.desktop = true
}

// Secrets returns how many requests for tokens had a client secret.
func (m *Microsoft) Secrets() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.secrets
}

// DisableSMTP turns authenticated SMTP off for a mailbox, or on again.
func (m *Microsoft) DisableSMTP(address string, off bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.people[address].noSMTP = off
}

// SlowDown makes the next n device flow polls return slow_down.
func (m *Microsoft) SlowDown(n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.slower = n
}

// Throttle makes the next n client credentials requests return 429.
func (m *Microsoft) Throttle(n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.throttle = n
}

// device is the device authorization endpoint (docs: v2-oauth2-device-code).
func (m *Microsoft) device(w http.ResponseWriter, r *http.Request) {
	scopes := strings.Fields(r.PostFormValue("scope"))
	if r.PostFormValue("client_id") != ClientID || len(scopes) == 0 {
		refuse(w, http.StatusBadRequest, "invalid_request", 900144, "The request body must contain the following parameter: 'scope'.")
		return
	}

	code := m.newDevice(grant{
		scopes:  scopes,
		public:  true,
		device:  true,
		offline: slices.Contains(scopes, "offline_access"),
	})

	writeJSON(w, http.StatusOK, map[string]any{
		"device_code": code, "user_code": "ABCDEFGHJ", "verification_uri": m.URL("deviceauth"), "expires_in": 900, "interval": 5,
		"message": "To sign in, use a web browser to open the page and enter the code ABCDEFGHJ to authenticate.",
	})
}

func (m *Microsoft) token(w http.ResponseWriter, r *http.Request, kind string) {
	client := r.PostFormValue("client_id")
	secret := r.PostFormValue("client_secret")
	scope := r.PostFormValue("scope")
	if secret != "" {
		m.secrets++
	}

	switch g, ok := m.redeem(r, kind); { // refresh tokens are reusable (docs: refresh-tokens)
	case client != ClientID:
		refuse(w, http.StatusBadRequest, "unauthorized_client", 700016, "Application with identifier '"+client+"' was not found in the directory 'Library'.")
	case kind == deviceGrant:
		m.deviceToken(w, r)
	case kind == appGrant && m.throttle > 0: // learn.microsoft.com/entra/msal/dotnet/advanced/client-and-server-throttling
		m.throttle--
		w.Header().Set("Retry-After", "60")
		http.Error(w, "", http.StatusTooManyRequests)
	case kind == appGrant:
		m.issueFor(w, secret, grant{scopes: strings.Fields(scope)})
	case m.loops(kind + " " + scope): // docs: reference-breaking-changes, "Looping clients will be interrupted"
		refuse(w, http.StatusBadRequest, "invalid_grant", 50196, "The server terminated an operation because it encountered a client request loop. Please contact your app vendor.")
	case kind != codeGrant && kind != refreshGrant:
		refuse(w, http.StatusBadRequest, "unsupported_grant_type", 70003, "The app requested an unsupported grant type '"+kind+"'.")
	case ok && g.device && m.policy == BlockDeviceCode:
		refuse(w, http.StatusBadRequest, "invalid_grant", 530036, "The refresh token is invalid due to authentication flow checks by Conditional Access.")
	case ok:
		g.public = g.public || m.desktop
		m.issueFor(w, secret, g)
	case kind == codeGrant:
		refuse(w, http.StatusBadRequest, "invalid_grant", 54005, "OAuth2 Authorization code was already redeemed, please retry with a new valid code or use an existing refresh token.")
	default:
		refuse(w, http.StatusBadRequest, "invalid_grant", 50173, "The provided grant has expired due to it being revoked, a fresh auth token is needed.")
	}
}

// issueFor issues tokens to a confidential client with its secret, and to a public one without any.
// The caller must hold mu.
func (m *Microsoft) issueFor(w http.ResponseWriter, secret string, g grant) {
	switch {
	case g.public && secret != "": // github.com/canonical/authd/issues/1881, github.com/simonrob/email-oauth2-proxy/issues/363
		refuse(w, http.StatusUnauthorized, "invalid_client", 700025, "Client is public so neither 'client_assertion' nor 'client_secret' should be presented.")
	case g.public, secret == ClientSecret:
		m.issue(w, g)
	case secret == "":
		refuse(w, http.StatusUnauthorized, "invalid_client", 7000218, "The request body must contain the following parameter: 'client_assertion' or 'client_secret'.")
	default:
		refuse(w, http.StatusUnauthorized, "invalid_client", 7000215, "Invalid client secret provided. Ensure the secret being sent in the request is the client secret value, not the client secret ID.")
	}
}

// deviceToken handles a device flow poll. It ignores any client secret
// (github.com/canonical/authd/issues/1881). The caller must hold mu.
func (m *Microsoft) deviceToken(w http.ResponseWriter, r *http.Request) {
	code := r.PostFormValue("device_code")
	d := m.devices[code]
	switch {
	case d == nil:
		refuse(w, http.StatusBadRequest, "bad_verification_code", 70018, "The verification code is not valid.")
	case m.slower > 0: // RFC 8628 §3.5; Microsoft's page doesn't mention it
		m.slower--
		refuse(w, http.StatusBadRequest, "slow_down", 70016, "The requests come too often.")
	case d.owner == "":
		refuse(w, http.StatusBadRequest, "authorization_pending", 70016, "OAuth 2.0 device flow error. Authorization is pending. Continue polling.")
	// Entra shows these two errors in the browser. Whether a poll also gets them is not documented.
	case m.policy == BlockDeviceCode:
		refuse(w, http.StatusBadRequest, "invalid_grant", 53003, "Access has been blocked by Conditional Access policies.")
	case m.policy == SecurityDefaults:
		refuse(w, http.StatusBadRequest, "invalid_grant", 530035, "Access has been blocked by security defaults.")
	default:
		delete(m.devices, code)
		m.issue(w, *d)
	}
}

// loops counts a request, and reports whether it is the fifteenth of its kind within five minutes.
// The caller must hold mu.
func (m *Microsoft) loops(key string) bool {
	recent := slices.DeleteFunc(m.requests[key], func(at time.Time) bool { return time.Since(at) > 5*time.Minute })
	m.requests[key] = append(recent, time.Now())
	return len(m.requests[key]) >= 15
}

// refuse writes an AADSTS error response (docs: reference-error-codes).
func refuse(w http.ResponseWriter, status int, code string, number int, text string) {
	writeJSON(w, status, map[string]any{
		"error": code, "error_description": fmt.Sprintf("AADSTS%d: %s Trace ID: 0000aaaa-11bb-cccc-dd33-eeeeee333333 Correlation ID: aaaa0000-bb11-2222-33cc-444444dddddd Timestamp: %s", number, text, time.Now().UTC().Format(time.DateTime+"Z")),
		"error_codes": []int{number}, "error_uri": "https://login.microsoftonline.com/error?code=" + strconv.Itoa(number),
	})
}

// Authenticate is an XOAUTH2 Authenticator for the fake Exchange. Exchange Online accepts no
// passwords.
func (m *Microsoft) Authenticate(x SignIn) (mailbox string, err error) {
	g, ok := m.valid(x.Token)
	m.mu.Lock()
	defer m.mu.Unlock()

	mailbox = strings.ToLower(x.User)
	g.owner = strings.ToLower(g.owner)
	if !ok || m.people[mailbox] == nil {
		return "", errBadCredentials
	}
	if x.Submission {
		return mailbox, m.authoriseSMTP(g, mailbox)
	}
	return mailbox, m.authoriseIMAP(g, mailbox)
}

// authoriseIMAP checks an IMAP login, which may name a mailbox other than the token owner's (docs:
// "SASL XOAUTH2 authentication for shared mailboxes"). The caller must hold mu.
func (m *Microsoft) authoriseIMAP(g grant, mailbox string) error {
	switch owner := m.people[g.owner]; {
	case owner == nil && !g.allows(appScope), owner != nil && !g.allows(imapScope):
		return errBadCredentials
	case g.owner == mailbox, owner == nil && m.people[mailbox].appOpens, owner != nil && slices.Contains(owner.mayOpen, mailbox):
		return nil
	}
	return ErrNotConnected
}

// authoriseSMTP checks an SMTP login. Exchange accepts only the user's own name, not a shared
// mailbox (measured in github.com/nextcloud/mail/pull/13668). The caller must hold mu.
func (m *Microsoft) authoriseSMTP(g grant, mailbox string) error {
	p := m.people[mailbox]
	switch {
	case m.policy == SecurityDefaults: // the wording is from users' logs of password sign-ins
		return &smtp.SMTPError{
			Code: 535, EnhancedCode: smtp.EnhancedCode{5, 7, 139},
			Message: "Authentication unsuccessful, user is locked by your organization's security defaults policy.",
		}
	case p.noSMTP: // github.com/simonrob/email-oauth2-proxy/issues/193
		return &smtp.SMTPError{
			Code: 535, EnhancedCode: smtp.EnhancedCode{5, 7, 139},
			Message: "Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant. Visit https://aka.ms/smtp_auth_disabled for more information.",
		}
	case g.owner == "" && g.allows(appScope) && p.appOpens, g.allows(smtpScope) && g.owner == mailbox:
		return nil
	}

	return errBadCredentials
}
