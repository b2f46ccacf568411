// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// placesOn lists the addresses that the page Settings leads to.
func placesOn(p stafftest.Page) (paths []string) {
	for _, m := range regexp.MustCompile(`<li><a href="([^"]+)"><strong>`).FindAllStringSubmatch(p.Body, -1) {
		paths = append(paths, m[1])
	}
	return paths
}

// Settings links only to pages that the user may open, and the administration pages link back to it.
func TestSettings(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Cluster = stafftest.ThreeNodes{} })
	l.MakeConsortium()
	for _, account := range []string{"lena", "rosa"} {
		v := l.As(account)
		for _, place := range placesOn(v.Get("/settings")) {
			path, part, _ := strings.Cut(place, "#")
			if p := v.Get(path); p.Status != http.StatusOK || (part != "" && part != "alerts" && !strings.Contains(p.Body, `id="`+part+`"`)) {
				t.Errorf("%s opens %s: status = %d, want 200 and the link's anchor", account, place, p.Status)
			}
		}
	}

	rosa := l.As("rosa")
	all := placesOn(rosa.Get("/settings"))
	for _, path := range []string{"/departments", "/libraries", "/widget", "/bans", "/people", "/mail-accounts", "/webhooks", "/nodes", "/erase", "/audit", "/setup", "/details"} {
		body := rosa.Get(path).Body
		if !slices.Contains(all, path) || !strings.Contains(body, `<a href="/settings" aria-current="page">`) || !strings.Contains(body, `<a class="crumb" href="/settings">`) {
			t.Errorf("%s is not listed under Settings, or does not link back to it", path)
		}
	}

	if strings.Contains(l.As("ana").Get("/faqs").Body, `href="/settings"`) {
		t.Error("an operator is offered settings")
	}
}

// Settings can be found by everyday terms and by their keys.
func TestSettingsSearch(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")
	find := func(words string) []string { return placesOn(rosa.Get("/settings?q=" + url.QueryEscape(words))) }
	for words, want := range map[string]string{
		"Holidays": "/departments", "opening hours": "/departments", "two factor": "/people#step", "GDPR": "/erase", "helpline": "/urgent#contacts", "teams": "/webhooks",
		"patron directory": "/import/faqs",
		"signature":        "/departments",
		"greeting":         "/departments", "offline": "/departments", "goodbye": "/departments", "footer": "/departments",
		"Show until": "/departments", "When nobody answers": "/departments", "After a chat": "/departments", "Form introduction": "/departments",
		"After a question is sent": "/departments", "Show these names to patrons": "/departments", "Years to keep transcripts": "/details",
	} {
		if got := find(words); !slices.Equal(got, []string{want}) {
			t.Errorf("search for %q = %v, want only %s", words, got, want)
		}
	}

	if got, want := find("library name"), []string{"/details", "/libraries"}; !slices.Equal(got, want) {
		t.Errorf("search for the library's name = %v, want %v", got, want)
	}

	for _, x := range desk.Settings() {
		if path, _, _ := strings.Cut(x.Page, "#"); path != "" && !slices.ContainsFunc(find(x.Name), func(p string) bool { return strings.HasPrefix(p, path) }) {
			t.Errorf("the settings search does not find %s", x.Name)
		}
	}
	rosa.Get("/settings?q=zebra").AssertContains(t, http.StatusOK, "No settings match your search.")
}

func TestSettingsReferLeadsToAdmins(t *testing.T) {
	p := stafftest.NewLibrary(t).As("lena").Get("/settings?q=imap")
	p.AssertContains(t, http.StatusOK, "Mail accounts", "Ask an admin")
	if got := placesOn(p); len(got) != 0 {
		t.Errorf("links = %v, want none", got)
	}
}

// The Settings page filters as you type, and Sign out stays visible in a short window.
func TestBrowserSettings(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("rosa")
	s.Click(`#nav a[href="/settings"]`)
	s.WaitFor(`all("#groups [href^='/import']").length === 1 && !$("[href='/webhooks']").checkVisibility()`)
	s.CheckLayout("settings")
	s.Click("#groups [href^='/import']")
	s.Click(".tabs [href='/import/patrons']")
	s.WaitFor(`$(".tabs [aria-current]").textContent === "Patron directory"`)
	s.CheckLayout("import-tabs")

	s.Open("/settings?q=slack")
	s.WaitFor(`$("[href='/webhooks']").checkVisibility()`)
	s.Open("/settings")
	s.Click("#q")
	s.Press("holid")
	s.WaitFor(`all("#groups a").map((a) => a.pathname).join() === "/departments" && document.activeElement === $("#q")`)
	s.Resize(1280, 400)
	s.WaitFor(stafftest.InWindow + `($(".me button"))`)
}
