// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestSignIn(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.Visit()
	if p := v.Get("/devices"); p.Status != http.StatusSeeOther || p.Location() != "/sign-in?next=%2Fdevices" {
		t.Fatalf("signed out: got %d to %q, want 303 to the sign-in page", p.Status, p.Location())
	}

	v.Get("/sign-in?next=%2Fdevices").AssertContains(t, http.StatusOK, "Sign in", "Forgot your password?")
	for _, wrong := range [][2]string{{"ana", "something else entirely"}, {"nobody", stafftest.Password}, {"ana@other.example", stafftest.Password}, {"", ""}} {
		p := v.Post("/sign-in", "username", wrong[0], "password", wrong[1])
		p.AssertContains(t, http.StatusUnprocessableEntity, "name or password isn't right")
		if len(v.Cookies) != 0 {
			t.Errorf("%q: got a cookie, want none", wrong[0])
		}
		l.Service.Accounts = stafftest.NewAccountService(t, l) // its delays are not what this is about
	}

	p := v.Post("/sign-in", "username", " Ana@desk.example ", "password", stafftest.Password, "next", "/devices")
	if p.Status != http.StatusSeeOther || p.Location() != "/devices" {
		t.Fatalf("got %d to %q, want 303 to /devices: %s", p.Status, p.Location(), p.Text())
	}

	c := v.Cookies["__Host-refdesk"]
	if c == nil || !c.Secure || !c.HttpOnly || c.SameSite != http.SameSiteLaxMode || c.Path != "/" || c.Domain != "" {
		t.Fatalf("cookie = %+v, want Secure, HttpOnly, SameSite=Lax, Path=/ and no Domain", c)
	}

	l.Read(func(rd desk.Reader) error {
		s := rd.WebSessions("ana")
		if len(s) != 1 || s[0].Hash == c.Value || s[0].Hash != auth.HashToken(c.Value) {
			t.Errorf("sessions = %+v, want one, stored under the token's hash", s)
		}
		return nil
	})

	v.Get("/devices").AssertContains(t, http.StatusOK, "Ana Lima", "ana@desk.example")
	if p := v.Get("/sign-in"); p.Status != http.StatusSeeOther || p.Location() != "/" {
		t.Errorf("sign-in page while signed in: got %d to %q, want 303 to /", p.Status, p.Location())
	}

	old := v.Cookies["__Host-refdesk"]
	v.PostAndFollow("/sign-out").AssertContains(t, http.StatusOK, "You are signed out.")
	v.Cookies["__Host-refdesk"] = old
	if p := v.Get("/devices"); p.Status != http.StatusSeeOther {
		t.Errorf("old cookie: status = %d, want 303", p.Status)
	}
	v.PostAndFollow("/sign-out").AssertContains(t, http.StatusOK, "You are signed out.")
}

func TestHomeFollowsTheRole(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for account, want := range map[string]string{"vera": "/figures", "tia": "/board", "rosa": "/board"} {
		if p := l.As(account).Get("/"); p.Location() != want {
			t.Errorf("%s: %q, want %q", account, p.Location(), want)
		}
	}
}

func TestCookies(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, c := range []struct {
		name, base, remote, forwarded string
		want                          string // the cookie's name, "" = no password is taken
	}{
		{name: "over TLS", base: "https://staff.desk.example", remote: "192.0.2.7:1", want: "__Host-refdesk"},
		{name: "plain within this machine", base: "http://staff.localhost:8080", remote: "127.0.0.1:1", want: "refdesk-staff"},
		{name: "TLS within this machine", base: "https://staff.localhost:8443", remote: "127.0.0.1:1", want: "__Host-refdesk"},
		{name: "plain from elsewhere", base: "http://staff.desk.example", remote: "192.0.2.7:1", want: ""},
		{name: "plain from this machine to a public name", base: "http://staff.desk.example", remote: "127.0.0.1:1", want: ""},
		{name: "a local name from elsewhere", base: "http://staff.localhost", remote: "192.0.2.7:1", want: ""},
		{name: "a proxy that nobody trusts", base: "http://staff.desk.example", remote: "192.0.2.7:1", forwarded: "https", want: ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := l.Visit()
			v.Base = c.base
			v.Remote = c.remote
			r := httptest.NewRequest(http.MethodGet, c.base+"/sign-in", nil)
			if c.forwarded != "" {
				r.Header.Set("X-Forwarded-Proto", c.forwarded)
			}

			p := v.Send(r)
			if form := strings.Contains(p.Body, `name="password"`); form != (c.want != "") {
				t.Errorf("password form shown = %v, want %v", form, !form)
			}

			if c.want == "" {
				p.AssertContains(t, http.StatusOK, "This connection is not encrypted", "https://staff.desk.example")
				v.Post("/sign-in", "username", "ana", "password", stafftest.Password).AssertContains(t, http.StatusForbidden, "not encrypted")
				if missing := strings.Contains(p.Body, "trusted_proxies = "); missing != (c.forwarded != "" || strings.HasPrefix(c.remote, "127.")) {
					t.Errorf("trusted_proxies hint shown = %v, want the opposite", missing)
				}
				if len(v.Cookies) != 0 {
					t.Errorf("cookies = %v, want none", v.Cookies)
				}

				return
			}

			v.Post("/sign-in", "username", "ana", "password", stafftest.Password)
			if got := v.Cookies[c.want]; got == nil || got.Secure != strings.HasPrefix(c.want, "__Host-") || len(v.Cookies) != 2 { // and that of the browser
				t.Errorf("cookies = %v, want %s and the browser cookie", v.Cookies, c.want)
			}
			v.Get("/devices").AssertContains(t, http.StatusOK, "Ana Lima")
		})
	}
}

func TestSessionEnds(t *testing.T) {
	l := stafftest.NewLibrary(t)
	in := func(v *stafftest.Visitor) bool { return v.Get("/devices").Status == http.StatusOK }
	ana := l.As("ana")
	ben := l.As("ben")

	advance := func(d time.Duration) {
		t.Helper()
		if err := l.Store.Advance(d); err != nil {
			t.Fatal(err)
		}
	}

	advance(7 * time.Hour)
	if !in(ana) { // more than half is over: this moves its end
		t.Error("signed out after seven hours")
	}

	advance(7 * time.Hour)
	if !in(ana) || in(ben) {
		t.Error("sessions do not expire twelve hours after their last use")
	}

	advance(13 * time.Hour)
	if in(ana) {
		t.Error("still signed in after thirteen hours without use")
	}

	ana = l.As("ana")
	l.DoAsAdmin(&desk.DisableStaff{Account: "ana"})
	if in(ana) {
		t.Error("a disabled account is still signed in")
	}
	l.Visit().Post("/sign-in", "username", "ana", "password", stafftest.Password).AssertContains(t, http.StatusUnprocessableEntity, "name or password isn't right")
}

// A role change ends the user's session, and the next session has only the new permissions.
func TestRoleChangeEndsSession(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	v.Get("/people").AssertContains(t, http.StatusOK, "Add staff member")
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleOperator,
	}})

	if p := v.Get("/people"); p.Status != http.StatusSeeOther {
		t.Errorf("after the role change: status = %d, want 303", p.Status)
	}
	l.As("rosa").Get("/people").AssertContains(t, http.StatusForbidden, "Your role does not allow this")
}

// Repeated wrong passwords are delayed, then rejected with 429. The lockout is temporary.
func TestSignInThrottling(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := stafftest.NewLibrary(t)
		var wg sync.WaitGroup
		statuses := make([]stafftest.Page, 12)
		begun := time.Now()

		for i := range statuses {
			wg.Go(func() {
				v := l.Visit()
				statuses[i] = v.Post("/sign-in", "username", "ana", "password", "wrong as can be")
				for range 3 {
					v.Post("/sign-in", "username", "ana", "password", "wrong as can be")
				}
			})
		}

		wg.Wait()
		if time.Since(begun) < 10*time.Second {
			t.Error("48 wrong passwords were not throttled")
		}

		p := stafftest.Page{}
		for range 20 {
			results := make([]stafftest.Page, 5)
			for i := range results {
				wg.Go(func() { results[i] = l.Visit().Post("/sign-in", "username", "ana", "password", "wrong as can be") })
			}

			wg.Wait()
			for _, r := range results {
				if r.Status == http.StatusTooManyRequests {
					p = r
				}
			}
		}

		p.AssertContains(t, http.StatusTooManyRequests, "Please wait a minute")
		if p.Header.Get("Retry-After") == "" {
			t.Error("the response has no Retry-After header")
		}

		time.Sleep(20 * time.Minute) // within the bubble
		if p := l.Visit().Post("/sign-in", "username", "ana", "password", stafftest.Password); p.Status != http.StatusSeeOther {
			t.Errorf("correct password after the delay: got %d %s, want 303", p.Status, p.Text())
		}
	})
}

// To prevent CSRF, cross-origin form submissions are rejected.
func TestCrossOrigin(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	for _, h := range [][2]string{{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Site", "same-site"}, {"Origin", "https://evil.example"}, {"Origin", "null"}} {
		r := httptest.NewRequest(http.MethodPost, v.Base+"/people/ana/disable", nil)
		r.Header.Set(h[0], h[1])
		v.Send(r).AssertContains(t, http.StatusForbidden, "submitted from another site")
	}

	l.Read(func(rd desk.Reader) error {
		p, err := rd.StaffMember("ana")
		if p.Disabled {
			t.Error("a cross-origin request disabled Ana")
		}
		return err
	})

	r := httptest.NewRequest(http.MethodPost, v.Base+"/people/ana/disable", nil)
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	if p := v.Send(r); p.Status != http.StatusSeeOther {
		t.Errorf("same-origin form: status = %d, want 303", p.Status)
	}
}

func TestHeaders(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, v := range []*stafftest.Visitor{l.Visit(), l.As("ana")} {
		for _, path := range []string{"/sign-in", "/devices", "/nothing", "/people", "/link/x"} {
			h := v.Get(path).Header
			csp := h.Get("Content-Security-Policy")
			if !strings.Contains(csp, "frame-ancestors 'none'") || !strings.Contains(csp, "script-src 'self'") || strings.Contains(csp, "unsafe") {
				t.Errorf("%s: CSP = %q, want no framing and only same-origin scripts", path, csp)
			}
			if h.Get("Cross-Origin-Opener-Policy") != "same-origin" || h.Get("Cache-Control") != "no-store" || h.Get("Referrer-Policy") != "same-origin" {
				t.Errorf("%s: headers = %v, want same-origin policies and no-store", path, h)
			}
		}
	}
}

func TestJSONErrorResponses(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.Visit()
	v.Accept = "application/json"
	if p := v.Get("/people"); p.Status != http.StatusUnauthorized || !strings.Contains(p.Body, `"code":"unauthorized"`) {
		t.Errorf("got %d %s, want 401 unauthorized", p.Status, p.Body)
	}

	ana := l.As("ana")
	ana.Accept = "application/json"
	if p := ana.Get("/people"); p.Status != http.StatusForbidden || !strings.Contains(p.Body, `"code":"forbidden"`) {
		t.Errorf("got %d %s, want 403 forbidden", p.Status, p.Body)
	}
}

// Without a quorum, writes return 503 with Retry-After while reads still work.
func TestNoQuorum(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	l.Store.Refuse(&desk.Error{Code: desk.NoQuorum})
	v.Get("/people").AssertContains(t, http.StatusOK, "Ana Lima")
	p := v.Post("/people/ana/disable")
	p.AssertContains(t, http.StatusServiceUnavailable, "temporarily unavailable")
	if p.Header.Get("Retry-After") == "" {
		t.Error("the response has no Retry-After header")
	}

	l.Visit().Post("/sign-in", "username", "ana", "password", stafftest.Password).AssertContains(t, http.StatusServiceUnavailable, "temporarily unavailable")
}

// Resubmitting a form succeeds, but reusing its idempotency key with different values is a conflict.
func TestFormsAreIdempotent(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("lena")
	key := v.Get("/replies").Value("key")
	if len(key) < 20 {
		t.Fatalf("key = %q, want at least 20 characters", key)
	}

	for range 2 {
		v.PostAndFollow("/replies", "key", key, "view", "", "name", "hello", "text", "Hello!").AssertContains(t, http.StatusOK, "“hello” is saved")
	}
	v.Post("/replies", "key", key, "view", "", "name", "hello", "text", "Goodbye!").AssertContains(t, http.StatusConflict, "This has already been dealt with")
}

func TestBadForms(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("lena")
	for name, c := range map[string]struct {
		kind, body string
		status     int
	}{
		"JSON":           {kind: "application/json", body: `{}`, status: http.StatusUnsupportedMediaType},
		"no type":        {kind: "", status: http.StatusUnsupportedMediaType},
		"broken escapes": {kind: "application/x-www-form-urlencoded", body: "a=%zz", status: http.StatusBadRequest},
		"no boundary":    {kind: "multipart/form-data", body: "x", status: http.StatusBadRequest},
		"broken parts":   {kind: "multipart/form-data; boundary=x", body: "--x\r\nno header", status: http.StatusBadRequest},
		"more than is taken": {
			kind:   "application/x-www-form-urlencoded",
			body:   "text=" + strings.Repeat("a", 70<<10),
			status: http.StatusRequestEntityTooLarge,
		},
		"a form without fields": {kind: "application/x-www-form-urlencoded", status: http.StatusConflict},
	} {
		t.Run(name, func(t *testing.T) {
			r := httptest.NewRequest(http.MethodPost, v.Base+"/replies", strings.NewReader(c.body))
			r.Header.Set("Content-Type", c.kind)
			v.Send(r).AssertContains(t, c.status)
		})
	}
}

func TestSignInWithEmailAddressSuggestsUsername(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for name, want := range map[string]bool{"ana@library.example": true, "nobody@library.example": true, "ana": false} {
		p := l.Visit().Post("/sign-in", "username", name, "password", "something else entirely")
		if got := strings.Contains(p.Text(), "instead of your email address"); got != want {
			t.Errorf("%s: suggests the username: got %t, want %t", name, got, want)
		}
		l.Service.Accounts = stafftest.NewAccountService(t, l) // resets the throttle
	}
}
