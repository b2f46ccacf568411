// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/pquerna/otp/totp"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth/signon/signontest"
)

// Staff sign in with OIDC, LDAP, and a local password plus TOTP. With REFDESK_PICTURES set, the test
// saves screenshots for the manual.
func TestBrowserSignsIn(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	d := signontest.StartDirectory(t)
	maya := d.Person("maya", "Maya Ortiz")
	d.Add(signontest.DeskGroup, "objectClass", "groupOfNames", "cn", "library-desk", "member", maya)
	dir := t.TempDir()
	secret := func(name, content string) string {
		t.Helper()
		file := filepath.Join(dir, name)
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}
	r := start(t, 1,
		"--set", "oidc.issuer="+signontest.Provider(t, ""), "--set", "oidc.client_id="+signontest.Client, "--set", "oidc.secret_file="+secret("oidc", signontest.Secret),
		"--set", "ldap.url="+d.URL, "--set", "ldap.ca="+d.CA, "--set", "ldap.base="+signontest.Suffix, "--set", "ldap.filter=(memberOf="+signontest.DeskGroup+")",
		"--set", "ldap.user="+signontest.Admin, "--set", "ldap.password_file="+secret("ldap", signontest.AdminPassword), "--set", "groups.others=operator")
	signontest.AllowCallback(strings.TrimSuffix(r.Staff, "/") + "/sign-in/provider/callback")
	picture := func(b *browser, name string) {
		if to := os.Getenv("REFDESK_PICTURES"); to != "" {
			b.picture(to, name)
		}
	}
	page := func() *browser {
		b := startBrowser(t, r.Staff+"/sign-in?next=%2Fdevices")
		b.Do(chromedp.EmulateViewport(1280, 640))
		b.wait("the form", `$("username")`)
		return b
	}
	in := func(b *browser, name string) {
		t.Helper()
		b.wait(name+" is signed in", `document.querySelector("nav") && document.querySelector("main").textContent.includes("`+name+`")`)
	}

	b := page()
	picture(b, "sign-in")
	b.click(`[...document.querySelectorAll("a, button")].find((e) => e.textContent.includes("university account"))`)
	b.wait("the provider's page", `document.querySelector("[name=password]") && !location.href.startsWith("`+r.Staff+`")`)
	b.click(`(document.querySelector("[name=username]").value = "` + signontest.User + `", document.querySelector("[name=password]").value = "` + signontest.Password + `", document.querySelector("[type=submit]"))`)
	in(b, signontest.User)

	b = page()
	b.typeInto("username", "maya")
	b.typeInto("password", "password of maya")
	b.click(`$("password").form.querySelector("button[type=submit]")`)
	in(b, "Maya Ortiz")

	b = page()
	ana := r.Operator(t, "ana")
	b.signIn(ana)
	b.Do(chromedp.Navigate(r.Staff + "/second-step"))
	b.wait("the key for the app", `$("key")`)
	b.Do(chromedp.EmulateViewport(1280, 800))
	picture(b, "second-step")
	key := strings.ReplaceAll(b.try(`$("key").textContent`), " ", "")
	code := func(at time.Time) string {
		t.Helper()
		c, err := totp.GenerateCode(key, at)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	b.typeInto("code", code(time.Now()))
	b.typeInto("confirm", ana.WebPassword)
	b.click(`$("code").form.querySelector("button[type=submit]")`)
	b.wait("recovery codes", `$("recovery")`)
	b = page()
	b.typeInto("username", "ana")
	b.typeInto("password", ana.WebPassword)
	b.click(`$("password").form.querySelector("button[type=submit]")`)
	b.wait("one more step", `$("code")`)
	b.typeInto("code", code(time.Now().Add(30*time.Second))) // each is taken once
	b.click(`$("code").form.querySelector("button[type=submit]")`)
	in(b, "Ana")
}
