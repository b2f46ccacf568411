// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// codeAt returns the TOTP code for the given offset from now.
func codeAt(l *stafftest.Library, secret string, later time.Duration) string {
	l.T.Helper()
	code, err := totp.GenerateCode(secret, l.Store.Now().Std().Add(later))
	if err != nil {
		l.T.Fatal(err)
	}
	return code
}

// enrol sets up two-factor authentication and returns the TOTP secret and recovery codes.
func enrol(v *stafftest.Visitor) (secret string, recovery []string) {
	v.Library.T.Helper()
	p := v.Get("/second-step")
	secret = strings.ReplaceAll(regexp.MustCompile(`<code id="key"[^>]*>([A-Z2-7 ]+)</code>`).FindStringSubmatch(p.Body)[1], " ", "")
	if !strings.Contains(p.Body, `src="data:image/png;base64,`) {
		v.Library.T.Error("the page has no QR code")
	}

	sealed := p.Value("secret")
	v.Post("/second-step", "secret", sealed, "code", "000000").AssertContains(v.Library.T, http.StatusUnprocessableEntity, "That code isn’t right")
	p = v.Post("/second-step", "secret", sealed, "code", codeAt(v.Library, secret, 0), "confirm", stafftest.Password)
	p.AssertContains(v.Library.T, http.StatusOK, "shown only once")
	return secret, strings.Fields(regexp.MustCompile(`<code id="recovery"[^>]*>([a-z2-9 -]+)</code>`).FindStringSubmatch(p.Body)[1])
}

// Sign-in needs a TOTP or recovery code, even after a password reset. Each code works once, and an
// admin can reset the enrolment.
func TestTwoFactor(t *testing.T) {
	l := stafftest.NewLibrary(t)
	secret, recovery := enrol(l.As("ana"))
	if len(recovery) != 10 {
		t.Fatalf("recovery codes = %q, want 10", recovery)
	}
	signIn := func(code string) stafftest.Page {
		t.Helper()
		v := l.Visit()
		p := v.Post("/sign-in", "username", "ana", "password", stafftest.Password, "next", "/devices")
		p.AssertContains(t, http.StatusOK, "Two-factor authentication Enter")
		if v.Get("/devices").Status != http.StatusSeeOther {
			t.Error("sign-in succeeded without the second factor")
		}
		return v.Post("/sign-in/code", "pass", p.Value("pass"), "next", p.Value("next"), "code", code)
	}
	signIn(codeAt(l, secret, 0)).AssertContains(t, http.StatusUnprocessableEntity, "used before") // to turn it on
	next := codeAt(l, secret, 30*time.Second)
	if p := signIn(next[:3] + " " + next[3:]); p.Status != http.StatusSeeOther || p.Location() != "/devices" {
		t.Errorf("sign-in with a TOTP code: got %d %s, want 303 to /devices", p.Status, p.Text())
	}
	if p := signIn(" " + strings.ToUpper(recovery[3])); p.Status != http.StatusSeeOther {
		t.Errorf("sign-in with a recovery code: got %d %s, want 303", p.Status, p.Text())
	}
	signIn(recovery[3]).AssertContains(t, http.StatusUnprocessableEntity, "isn’t right")

	// A link from the mailbox isn't enough either.
	link, err := l.Invite(l.Service.Node(), "ana", desk.LinkReset)
	if err != nil {
		t.Fatal(err)
	}
	const renewed = "eight loud reading rooms"
	path := strings.TrimPrefix(link, l.Service.Config.URL)
	l.Visit().Post(path, "password", renewed, "again", renewed).AssertContains(t, http.StatusOK, "Two-factor authentication Enter")

	// The form of another account, or an old one, opens nothing.
	l.Visit().Post("/sign-in/code", "pass", "ana 99999999999 00", "code", recovery[0]).AssertContains(t, http.StatusUnprocessableEntity, "sign in again")

	// Whoever has lost everything asks an admin.
	l.As("rosa").PostAndFollow("/people/ana/second-step").AssertContains(t, http.StatusOK, "only a password")
	if p := l.Visit().Post("/sign-in", "username", "ana", "password", renewed); p.Status != http.StatusSeeOther {
		t.Errorf("sign-in after two-factor authentication was removed: status = %d, want 303", p.Status)
	}
}

// If two-factor authentication is required for admins, they are redirected to enrolment until they
// complete it.
func TestTwoFactorRequiredForAdmins(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	rosa := l.As("rosa")
	rosa.Post("/settings/sign-in.second-factor", "value", desk.TwoFactorForAdmins)
	rosa.Get("/second-step").AssertContains(t, http.StatusOK, "requires two-factor authentication")
	if p := rosa.Get("/people"); p.Location() != "/second-step" {
		t.Errorf("admin without a second factor: got %d to %s, want /second-step", p.Status, p.Location())
	}

	ana.Get("/devices").AssertContains(t, http.StatusOK, "Set up two-factor authentication")
	secret, _ := enrol(rosa)
	rosa.Get("/people").AssertContains(t, http.StatusOK, "Two-factor authentication")
	code := codeAt(l, secret, 30*time.Second)
	rosa.Post("/second-step/off", "confirm", "wrong", "present", code).AssertContains(t, http.StatusUnprocessableEntity, "isn’t your password")
	rosa.PostAndFollow("/second-step/off", "confirm", stafftest.Password, "present", code).AssertContains(t, http.StatusOK, "is off", "Turn on")
}

// Code guesses are limited per account, across networks. The owner is warned and can still sign in:
// with one code in a known browser, or two consecutive codes elsewhere.
func TestGuessedCodes(t *testing.T) {
	told := make(notices, 1)
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Mailer = told })
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "ana",
		Name:       "Ana Lima",
		PublicName: "Ana",
		Role:       desk.RoleOperator,
		Email:      "ana@library.example",
	}})

	secret, recovery := enrol(l.As("ana"))
	step := func(v *stafftest.Visitor) stafftest.Page {
		t.Helper()
		p := v.Post("/sign-in", "username", "ana", "password", stafftest.Password, "next", "/devices")
		p.AssertContains(t, http.StatusOK, "Two-factor authentication Enter")
		return p
	}

	in := func(v *stafftest.Visitor, codes ...string) bool {
		t.Helper()
		return v.Post("/sign-in/code", append([]string{"pass", step(v).Value("pass"), "next", "/devices"}, codes...)...).Status == http.StatusSeeOther
	}

	later := func(d time.Duration) {
		t.Helper()
		if err := l.Store.Advance(d); err != nil {
			t.Fatal(err)
		}
	}

	later(time.Minute)
	home := l.Visit() // where ana always signs in
	if !in(home, "code", codeAt(l, secret, 0)) {
		t.Fatal("a valid code was rejected")
	}

	later(time.Minute)
	for i := range 30 {
		v := l.Visit()
		v.Remote = fmt.Sprintf("198.51.%d.7:1234", i)
		code := fmt.Sprintf("%06d", i)
		if i%2 == 0 {
			code = fmt.Sprintf("aaaa-%04d", i)
		}
		if in(v, "code", code) {
			t.Fatalf("wrong code %d was accepted", i)
		}
	}

	thief := l.Visit()
	thief.Remote = "203.0.113.9:1234"
	if in(thief, "code", codeAt(l, secret, 0)) || in(thief, "code", recovery[0]) {
		t.Error("a single code was accepted after 30 wrong ones")
	}
	if !in(home, "code", codeAt(l, secret, 0)) {
		t.Error("a valid code was rejected in a known browser")
	}

	away := l.Visit()
	step(away).AssertContains(t, http.StatusOK, "Enter two codes this time")
	later(time.Minute)
	first := codeAt(l, secret, 0)
	if in(away, "code", first, "code2", first) || in(away, "code", "000000", "code2", first) {
		t.Error("two non-consecutive codes were accepted")
	}

	later(30 * time.Second)
	if !in(away, "code", first, "code2", codeAt(l, secret, 0)) {
		t.Error("two consecutive codes were rejected in a new browser")
	}
	if lost := l.Visit(); in(lost, "code", recovery[1], "code2", "aaaa-aaaa") || !in(lost, "code", recovery[1], "code2", strings.ToUpper(recovery[2])) {
		t.Error("sign-in by recovery code must take exactly two valid codes")
	}
	if !in(away, "code", codeAt(l, secret, 30*time.Second)) {
		t.Error("a browser was not remembered after valid codes")
	}

	if n := len(l.Service.Accounts.CodeGuessingAlerts()); n != 1 {
		t.Errorf("got %d pending warnings, want 1", n)
	}

	ctx, stop := context.WithCancel(t.Context())
	over := make(chan struct{})
	go func() {
		defer close(over)
		l.Account.RunAccountMail(ctx)
	}()

	if n := <-told; n.To != "ana@library.example" || !strings.Contains(n.Text, "someone knows your password") {
		t.Errorf("warning = %+v, want an email to Ana about her password", n)
	}

	stop()
	<-over
}

// notices takes what the staff pages mail.
type notices chan desk.SystemMail

func (c notices) Notify(_ context.Context, n desk.SystemMail) error {
	c <- n
	return nil
}

// The enrolment form shows the same QR code, including the issuer name, after a validation error.
func TestQRCodeSurvivesValidationError(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.NameSetting, Value: "Willow Library"}})
	ana := l.As("ana")
	picture := regexp.MustCompile(`src="data:image/png;base64,[^"]+"`)
	first := ana.Get("/second-step")
	again := ana.Post("/second-step", "secret", first.Value("secret"), "code", "000000")
	if want := picture.FindString(first.Body); want == "" || picture.FindString(again.Body) != want {
		t.Error("the QR code is missing or changed after a validation error")
	}
}
