// SPDX-License-Identifier: Apache-2.0

package staff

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
	"refdesk/gateway/account"
	"refdesk/gateway/signon"
	"refdesk/gateway/web/staff/session"
)

func (l *library) advanceClock(d time.Duration) {
	l.t.Helper()
	if err := l.store.Advance(d); err != nil {
		l.t.Fatal(err)
	}
}

// digest changes with anything that the desk stores.
func (l *library) digest() string {
	l.t.Helper()
	return string(l.store.Digest())
}

// newKey opens the form for a new key, and returns its fields with a right code.
func (v *visitor) newKey() []string {
	p := v.get("/second-step?anew")
	key := regexp.MustCompile(`<code id="key"[^>]*>([A-Z2-7 ]+)</code>`).FindStringSubmatch(p.body)[1]
	return []string{"secret", p.value("secret"), "code", v.l.codeAt(strings.ReplaceAll(key, " ", ""), 0)}
}

// Changes that could give lasting access to an account need both the password and a two-factor code.
// Without them, nothing is stored.
func TestSensitiveChangesNeedReauthentication(t *testing.T) {
	const next = "eight loud reading rooms"
	fields := func(pairs ...string) func(*visitor) []string { return func(*visitor) []string { return pairs } }
	for path, c := range map[string]struct {
		change account.Change
		fields func(*visitor) []string
	}{
		"/password":                       {account.OwnSignIn, fields("password", next, "again", next)},
		"/second-step":                    {account.OwnSignIn, (*visitor).newKey},
		"/second-step/off":                {account.OwnSignIn, fields()},
		"/devices":                        {account.NewAccess, fields("client", "gajim")},
		"/people":                         {account.NewAccess, fields("account", "eve", "name", "Eve", "role", "admin")},
		"/people/rosa":                    {account.NewAccess, fields("name", "Rosa Diaz", "role", "admin", "email", "eve@x.example")},
		"/people/rosa/invite":             {account.NewAccess, fields("kind", "reset", "show", "1")},
		"/people/rosa/address":            {account.NewAccess, fields("address", "eve@x.example")},
		"/people/ana/second-step":         {account.NewAccess, fields()},
		"/settings/sign-in.second-factor": {account.NewAccess, fields("value", desk.FactorOfAdmins)},
	} {
		t.Run(path, func(t *testing.T) {
			l := newLibrary(t)
			l.doAsAdmin(&desk.SetSecondFactor{Account: "ana", Secret: []byte("x")})
			secret, _ := l.as("rosa").enrol()
			v := l.as("rosa")
			if c.change == account.NewAccess {
				l.advanceClock(account.ProofLife)
			}

			l.advanceClock(time.Minute)
			form := c.fields(v)
			code := []string{"present", l.codeAt(secret, 0)}
			typed := []string{"confirm", password, "old", password}

			for i, proof := range [][]string{nil, typed, code, slices.Concat([]string{"confirm", "wrong", "old", "wrong"}, code)} {
				before := l.digest()
				if p := v.post(path, slices.Concat(form, proof)...); p.status < http.StatusForbidden || l.digest() != before {
					t.Errorf("proof %d is taken: %d %s", i, p.status, p.text())
				}
			}

			if p := v.post(path, slices.Concat(form, typed, code)...); p.status >= http.StatusBadRequest {
				t.Errorf("with all proof: %d %s", p.status, p.text())
			}
		})
	}
}

// The remaining routes that control access or redirect email also require reauthentication.
func TestRoutesRequiringReauthentication(t *testing.T) {
	l := newLibrary(t)
	v := l.as("rosa")
	l.advanceClock(account.ProofLife + time.Second)
	for _, path := range []string{"/people/ana/separate", "/settings/staff.xmpp-domain", "/libraries/x/people", "/import/people/1", "/mail-accounts/new", "/mail-accounts/x", "/sms", "/sms/1", "/webhooks", "/api-keys", "/api-keys/x/revoke"} {
		v.post(path).assertContains(t, http.StatusForbidden, "Confirm that it’s you")
	}
}

func TestStaffImportNeedsReauthentication(t *testing.T) {
	l := newLibrary(t)
	v := l.as("rosa")
	l.advanceClock(account.ProofLife + time.Second)

	v.upload("/import/people", "", "users.csv", "Name,Email\nNia Moss,nia@library.example\n", "do", "import").assertContains(t, http.StatusSeeOther)
	v.get("/people/nia").assertContains(t, http.StatusNotFound)
}

// A submitted form resumes after the password is confirmed. The confirmation lasts for ProofLife.
func TestFormResumesAfterReauthentication(t *testing.T) {
	l := newLibrary(t)
	v := l.as("ana")
	l.advanceClock(time.Hour)
	ask := func() string {
		t.Helper()
		p := v.post("/devices", "client", "dino", "name", "Laptop")
		p.assertContains(t, http.StatusForbidden, "Confirm that it’s you")
		return p.value("waiting")
	}

	waiting := ask()
	v.cookies["__Host-refdesk-proof"] = &http.Cookie{Name: "__Host-refdesk-proof", Value: waiting} // sealed, but for something else
	ask()
	p := v.post("/devices", "waiting", waiting, "confirm", "wrong")
	p.assertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	v.post("/devices", "waiting", p.value("waiting"), "confirm", password).assertContains(t, http.StatusOK, "Password for Laptop")
	l.advanceClock(account.ProofLife - time.Minute)
	v.post("/devices", "client", "gajim").assertContains(t, http.StatusOK, "shown only once")
	l.advanceClock(time.Minute)
	ask()
	if p := v.post("/devices", "waiting", waiting, "confirm", password); p.status != http.StatusSeeOther {
		t.Errorf("an old form: %d %s", p.status, p.text())
	}
}

// The enrolment form always needs the password, expires and is bound to its session. Admins cannot
// reset their own two-factor authentication from the Staff page.
func TestTwoFactorEnrolmentForm(t *testing.T) {
	l := newLibrary(t)
	v := l.as("rosa")
	older := v.newKey()
	v.post("/second-step", older...).assertContains(t, http.StatusUnprocessableEntity, "confirm that it’s you")
	older = append(older, "confirm", password)
	l.as("rosa").post("/second-step", older...).assertContains(t, http.StatusUnprocessableEntity, "That took too long")
	v.enrol()
	v.post("/second-step", older...).assertContains(t, http.StatusUnprocessableEntity, "a code from your app, too")
	v.postAndFollow("/people/rosa/second-step").assertContains(t, http.StatusOK, "On since")
	l.advanceClock(20 * time.Minute)
	v.post("/second-step", older...).assertContains(t, http.StatusUnprocessableEntity, "That took too long")
}

// Users without a password reauthenticate at the OIDC provider, once for each two-factor change.
func TestOIDCReauthentication(t *testing.T) {
	u := newUniversity(t, signon.Rules{Default: desk.RoleTrainee})
	v := u.visit()
	anew := func(p page) page {
		t.Helper()
		link := regexp.MustCompile(`href="(` + session.ProofPath + `[^"]*)"`).FindStringSubmatch(p.body)
		if link == nil {
			t.Fatalf("no way to the provider: %s", p.text())
		}

		sent := v.get(html.UnescapeString(link[1]))
		if !strings.Contains(sent.location(), "prompt=login&max_age=0") {
			t.Errorf("the provider needn't ask: %s", sent.location())
		}

		p = u.authenticate(v, sent)
		if p.status == http.StatusSeeOther {
			return v.get(p.location())
		}
		return p
	}
	u.authenticate(v, v.get("/sign-in/provider"))
	v.post("/devices", "client", "gajim").assertContains(t, http.StatusOK, "shown only once") // they have just typed their password there
	v.postAndFollow("/password", "old", "x", "password", password, "again", password).assertContains(t, http.StatusOK, "don’t sign in with a local password")
	u.advanceClock(time.Hour)

	p := anew(v.post("/devices", "client", "dino", "name", "Laptop"))
	p.assertContains(t, http.StatusOK, "Continue to apply your change")
	v.post("/devices", "waiting", p.value("waiting")).assertContains(t, http.StatusOK, "Password for Laptop")

	anew(v.get("/second-step")).assertContains(t, http.StatusOK, "You can make your change now", "Turn on")
	v.post("/second-step", v.newKey()...).assertContains(t, http.StatusOK, "shown only once")
	v.post("/second-step/off").assertContains(t, http.StatusUnprocessableEntity, "confirm that it’s you")
	anew(v.get("/second-step")).assertContains(t, http.StatusOK, "Code from your app")
	v.post("/second-step/off").assertContains(t, http.StatusUnprocessableEntity, "a code from your app, too")

	// Somebody's own account at the provider proves nothing in a colleague's browser.
	v = u.as("ana")
	v.get(u.authenticate(v, v.get(session.ProofPath+"?next=%2Fdevices")).location()).assertContains(t, http.StatusOK, "isn’t linked to your account")
}

// A password reset revokes XMPP client passwords, and lists those clients before and afterwards.
func TestNewPasswordByLink(t *testing.T) {
	l := newLibrary(t)
	ana := l.as("ana")
	secret := regexp.MustCompile(`(?:[a-z2-9]{4}-){3}[a-z2-9]{4}`).FindString(ana.post("/devices", "client", "gajim").text())
	ana.post("/devices", "client", "dino")
	token, hash := account.NewToken()
	l.do("", &desk.MakeLink{Hash: hash, Kind: desk.LinkReset, Account: "ana"})
	v := l.visit()
	v.get("/link/"+token).assertContains(t, http.StatusOK, "removes the passwords of your XMPP clients: “Dino” and “Gajim”")
	v.postAndFollow("/link/"+token, "password", password+"!", "again", password+"!").assertContains(t, http.StatusOK, "need new passwords: “Dino” and “Gajim”")
	if l.canAuthenticate("ana", secret) {
		t.Error("an old chat program still signs in")
	}
}

// The "That wasn't me" link is hidden in the outbox and changes nothing on GET. Submitting it revokes
// sessions and passwords, and works once.
func TestThatWasNotMe(t *testing.T) {
	l := newLibrary(t)
	thief := l.as("rosa")
	secret := regexp.MustCompile(`(?:[a-z2-9]{4}-){3}[a-z2-9]{4}`).FindString(thief.post("/devices", "client", "gajim").text())
	token, hash := account.NewToken()
	link := "/link/not-me/" + token
	mail := l.do("", &desk.QueueChangeNotice{Account: "rosa", Changes: 1, Hash: hash, Mail: desk.QueueNotice{
		To: "rosa@library.example", MessageID: "<1@x>", Body: []byte("Subject: A change\r\n\r\nhttps://staff.desk.example" + link + "\r\n"),
	}})

	if p := thief.get(fmt.Sprint("/outbox/", mail.Mail)); strings.Contains(p.body, token) || !strings.Contains(p.body, "/link/…") {
		t.Errorf("the outbox shows: %s", p.text())
	}

	v := l.visit()
	before := l.digest()
	v.get(link).assertContains(t, http.StatusOK, "rosa", "That wasn’t me")
	if l.digest() != before {
		t.Error("opening the link has changed something")
	}

	v.post(link).assertContains(t, http.StatusOK, "Signed out everywhere", "Choose a new password", "Tell an admin")
	if thief.get("/devices").status != http.StatusSeeOther || l.canAuthenticate("rosa", secret) {
		t.Error("the thief is still in")
	}

	for _, typed := range []string{password, "locked"} {
		thief.post("/sign-in", "username", "rosa", "password", typed).assertContains(t, http.StatusUnprocessableEntity)
	}

	v.post(link).assertContains(t, http.StatusNotFound, "used already", "Forgot your password?")
	v.get(link[:20]).assertContains(t, http.StatusNotFound, "incomplete")
}
