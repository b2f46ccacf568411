// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"fmt"
	"html"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// storeDigest changes with anything that the desk stores.
func storeDigest(l *stafftest.Library) string {
	l.T.Helper()
	return string(l.Store.Digest())
}

// newKey opens the form for a new key, and returns its fields with a right code.
func newKey(v *stafftest.Visitor) []string {
	p := v.Get("/second-step?anew")
	key := regexp.MustCompile(`<code id="key"[^>]*>([A-Z2-7 ]+)</code>`).FindStringSubmatch(p.Body)[1]
	return []string{"secret", p.Value("secret"), "code", codeAt(v.Library, strings.ReplaceAll(key, " ", ""), 0)}
}

// Changes that could give lasting access to an account need both the password and a two-factor code.
// Without them, nothing is stored.
func TestSensitiveChangesNeedReauthentication(t *testing.T) {
	const next = "eight loud reading rooms"
	fields := func(pairs ...string) func(*stafftest.Visitor) []string {
		return func(*stafftest.Visitor) []string { return pairs }
	}
	for path, c := range map[string]struct {
		change auth.SensitiveChange
		fields func(*stafftest.Visitor) []string
	}{
		"/password":                       {auth.ChangeOwnCredentials, fields("password", next, "again", next)},
		"/second-step":                    {auth.ChangeOwnCredentials, newKey},
		"/second-step/off":                {auth.ChangeOwnCredentials, fields()},
		"/devices":                        {auth.ChangeGrantsAccess, fields("client", "gajim")},
		"/people":                         {auth.ChangeGrantsAccess, fields("account", "eve", "name", "Eve", "role", "admin")},
		"/people/rosa":                    {auth.ChangeGrantsAccess, fields("name", "Rosa Diaz", "role", "admin", "email", "eve@x.example")},
		"/people/rosa/invite":             {auth.ChangeGrantsAccess, fields("kind", "reset", "show", "1")},
		"/people/rosa/address":            {auth.ChangeGrantsAccess, fields("address", "eve@x.example")},
		"/people/ana/second-step":         {auth.ChangeGrantsAccess, fields()},
		"/settings/sign-in.second-factor": {auth.ChangeGrantsAccess, fields("value", desk.TwoFactorForAdmins)},
	} {
		t.Run(path, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			l.DoAsAdmin(&desk.SetSecondFactor{Account: "ana", Secret: []byte("x")})
			secret, _ := enrol(l.As("rosa"))
			v := l.As("rosa")
			if c.change == auth.ChangeGrantsAccess {
				l.AdvanceClock(auth.ReauthTTL)
			}

			l.AdvanceClock(time.Minute)
			form := c.fields(v)
			code := []string{"present", codeAt(l, secret, 0)}
			typed := []string{"confirm", stafftest.Password, "old", stafftest.Password}

			for i, reauth := range [][]string{nil, typed, code, slices.Concat([]string{"confirm", "wrong", "old", "wrong"}, code)} {
				before := storeDigest(l)
				if p := v.PostBlank(path, slices.Concat(form, reauth)...); p.Status < http.StatusForbidden || storeDigest(l) != before {
					t.Errorf("insufficient credentials %d were accepted: %d %s", i, p.Status, p.Text())
				}
			}

			if p := v.PostBlank(path, slices.Concat(form, typed, code)...); p.Status >= http.StatusBadRequest {
				t.Errorf("complete credentials were rejected: %d %s", p.Status, p.Text())
			}
		})
	}
}

// The remaining routes that control access or redirect email also require reauthentication.
func TestRoutesRequiringReauthentication(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	l.AdvanceClock(auth.ReauthTTL + time.Second)
	for _, path := range []string{"/people/ana/separate", "/settings/staff.xmpp-domain", "/libraries/x/people", "/import/people/1", "/mail-accounts/new", "/mail-accounts/x", "/sms", "/sms/1", "/webhooks", "/api-keys", "/api-keys/x/revoke"} {
		v.Post(path).AssertContains(t, http.StatusForbidden, "Confirm that it’s you")
	}
}

func TestStaffImportNeedsReauthentication(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	l.AdvanceClock(auth.ReauthTTL + time.Second)

	v.Upload("/import/people", "", "users.csv", "Name,Email\nNia Moss,nia@library.example\n", "do", "import").AssertContains(t, http.StatusSeeOther)
	v.Get("/people/nia").AssertContains(t, http.StatusNotFound)
}

// A submitted form resumes after the password is confirmed. The confirmation lasts for ReauthTTL.
func TestFormResumesAfterReauthentication(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("ana")
	l.AdvanceClock(time.Hour)
	ask := func() string {
		t.Helper()
		p := v.Post("/devices", "client", "dino", "name", "Laptop")
		p.AssertContains(t, http.StatusForbidden, "Confirm that it’s you")
		return p.Value("waiting")
	}

	waiting := ask()
	v.Cookies["__Host-refdesk-proof"] = &http.Cookie{Name: "__Host-refdesk-proof", Value: waiting} // sealed, but for something else
	ask()
	p := v.Post("/devices", "waiting", waiting, "confirm", "wrong")
	p.AssertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	v.Post("/devices", "waiting", p.Value("waiting"), "confirm", stafftest.Password).AssertContains(t, http.StatusOK, "Password for Laptop")
	l.AdvanceClock(auth.ReauthTTL - time.Minute)
	v.Post("/devices", "client", "gajim").AssertContains(t, http.StatusOK, "shown only once")
	l.AdvanceClock(time.Minute)
	ask()
	if p := v.Post("/devices", "waiting", waiting, "confirm", stafftest.Password); p.Status != http.StatusSeeOther {
		t.Errorf("expired form: got %d %s, want 303", p.Status, p.Text())
	}
}

// The enrolment form always needs the password, expires and is bound to its session. Admins cannot
// reset their own two-factor authentication from the Staff page.
func TestTwoFactorEnrolmentForm(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	older := newKey(v)
	v.Post("/second-step", older...).AssertContains(t, http.StatusUnprocessableEntity, "confirm that it’s you")
	older = append(older, "confirm", stafftest.Password)
	l.As("rosa").Post("/second-step", older...).AssertContains(t, http.StatusUnprocessableEntity, "That took too long")
	enrol(v)
	v.Post("/second-step", older...).AssertContains(t, http.StatusUnprocessableEntity, "a code from your app, too")
	v.PostAndFollow("/people/rosa/second-step").AssertContains(t, http.StatusOK, "On since", "Single sign-on and XMPP clients never ask")
	l.AdvanceClock(20 * time.Minute)
	v.Post("/second-step", older...).AssertContains(t, http.StatusUnprocessableEntity, "That took too long")
}

// Users without a password reauthenticate at the OIDC provider, once for each two-factor change.
func TestOIDCReauthentication(t *testing.T) {
	u := newUniversity(t, signon.Rules{Default: desk.RoleTrainee})
	v := u.Visit()
	anew := func(p stafftest.Page) stafftest.Page {
		t.Helper()
		link := regexp.MustCompile(`href="(` + session.ReauthPath + `[^"]*)"`).FindStringSubmatch(p.Body)
		if link == nil {
			t.Fatalf("the page has no link to the provider: %s", p.Text())
		}

		sent := v.Get(html.UnescapeString(link[1]))
		if !strings.Contains(sent.Location(), "prompt=login&max_age=0") {
			t.Errorf("redirect = %s, want prompt=login and max_age=0", sent.Location())
		}

		p = u.authenticate(v, sent)
		if p.Status == http.StatusSeeOther {
			return v.Get(p.Location())
		}
		return p
	}
	u.authenticate(v, v.Get("/sign-in/provider"))
	v.Post("/devices", "client", "gajim").AssertContains(t, http.StatusOK, "shown only once") // they have just typed their password there
	v.PostAndFollow("/password", "old", "x", "password", stafftest.Password, "again", stafftest.Password).AssertContains(t, http.StatusOK, "don’t sign in with a local password")
	u.AdvanceClock(time.Hour)

	p := anew(v.Post("/devices", "client", "dino", "name", "Laptop"))
	p.AssertContains(t, http.StatusOK, "Continue to apply your change")
	v.Post("/devices", "waiting", p.Value("waiting")).AssertContains(t, http.StatusOK, "Password for Laptop")

	anew(v.Get("/second-step")).AssertContains(t, http.StatusOK, "You can make your change now", "Turn on")
	v.Post("/second-step", newKey(v)...).AssertContains(t, http.StatusOK, "shown only once")
	v.Post("/second-step/off").AssertContains(t, http.StatusUnprocessableEntity, "confirm that it’s you")
	anew(v.Get("/second-step")).AssertContains(t, http.StatusOK, "Code from your app")
	v.Post("/second-step/off").AssertContains(t, http.StatusUnprocessableEntity, "a code from your app, too")

	// Another user's account at the provider does not reauthenticate a colleague's session.
	v = u.As("ana")
	v.Get(u.authenticate(v, v.Get(session.ReauthPath+"?next=%2Fdevices")).Location()).AssertContains(t, http.StatusOK, "isn’t linked to your account")
}

// A password reset revokes XMPP client passwords, and lists those clients before and afterwards.
func TestPasswordResetLink(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	secret := regexp.MustCompile(`(?:[a-z2-9]{4}-){3}[a-z2-9]{4}`).FindString(ana.Post("/devices", "client", "gajim").Text())
	ana.Post("/devices", "client", "dino")
	token, hash := auth.NewToken()
	l.Do("", &desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkReset, Account: "ana"})
	v := l.Visit()
	v.Get("/link/"+token).AssertContains(t, http.StatusOK, "removes the passwords of your XMPP clients: “Dino” and “Gajim”")
	v.PostAndFollow("/link/"+token, "password", stafftest.Password+"!", "again", stafftest.Password+"!").AssertContains(t, http.StatusOK, "need new passwords: “Dino” and “Gajim”")
	if l.CanAuthenticate("ana", secret) {
		t.Error("the old device password is still accepted")
	}
}

// The "That wasn't me" link is hidden in the outbox and changes nothing on GET. Submitting it revokes
// sessions and passwords, and works once.
func TestDisownSignIn(t *testing.T) {
	l := stafftest.NewLibrary(t)
	thief := l.As("rosa")
	secret := regexp.MustCompile(`(?:[a-z2-9]{4}-){3}[a-z2-9]{4}`).FindString(thief.Post("/devices", "client", "gajim").Text())
	token, hash := auth.NewToken()
	link := "/link/not-me/" + token
	mail := l.Do("", &desk.QueueChangeNotice{Account: "rosa", Changes: 1, Hash: hash, Mail: desk.QueueSystemMail{
		To: "rosa@library.example", MessageID: "<1@x>", Body: []byte("Subject: A change\r\n\r\nhttps://staff.desk.example" + link + "\r\n"),
	}})

	if p := thief.Get(fmt.Sprint("/outbox/", mail.Mail)); strings.Contains(p.Body, token) || !strings.Contains(p.Body, "/link/…") {
		t.Errorf("the Outbox does not mask the link's token: %s", p.Text())
	}

	v := l.Visit()
	before := storeDigest(l)
	v.Get(link).AssertContains(t, http.StatusOK, "rosa", "That wasn’t me")
	if storeDigest(l) != before {
		t.Error("a GET request for the link changed the store")
	}

	v.Post(link).AssertContains(t, http.StatusOK, "Signed out everywhere", "Choose a new password", "Tell an admin")
	if thief.Get("/devices").Status != http.StatusSeeOther || l.CanAuthenticate("rosa", secret) {
		t.Error("the stolen session or device password still works")
	}

	for _, typed := range []string{stafftest.Password, "locked"} {
		thief.Post("/sign-in", "username", "rosa", "password", typed).AssertContains(t, http.StatusUnprocessableEntity)
	}

	v.Post(link).AssertContains(t, http.StatusNotFound, "used already", "Forgot your password?")
	v.Get(link[:20]).AssertContains(t, http.StatusNotFound, "incomplete")
}
