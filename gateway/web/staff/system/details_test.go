// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func assertDetail(t *testing.T, v *stafftest.Visitor, name, want string) {
	t.Helper()
	if got := v.Get("/details").Value(name); got != want {
		t.Errorf("%s = %q, want %q", name, got, want)
	}
}

func TestLibraryDetails(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")
	seen := rosa.Get("/details").Value("seen")
	refused := rosa.Save("/details", desk.NameSetting, "Harbour", desk.PrivacySetting, "our policy")
	refused.AssertContains(t, http.StatusUnprocessableEntity, "Enter a URL")
	if got := refused.Value(desk.PrivacySetting); got != "our policy" {
		t.Errorf("the refused form has %q, want what was typed", got)
	}
	assertDetail(t, rosa, desk.NameSetting, "")

	rosa.SaveAndFollow("/details", desk.NameSetting, "Harbour", desk.WebsiteSetting, "harbour.example", desk.PrivacySetting, " harbour.example/legal#privacy").
		AssertContains(t, http.StatusOK, "details were saved")
	assertDetail(t, rosa, desk.WebsiteSetting, "https://harbour.example")
	assertDetail(t, rosa, desk.PrivacySetting, "https://harbour.example/legal#privacy")

	rosa.Save("/details", desk.NameSetting, " ").AssertContains(t, http.StatusUnprocessableEntity, "Enter the library’s name")
	rosa.Save("/details", desk.NameSetting, "Quay", "seen", seen).AssertContains(t, http.StatusConflict, "Someone else has changed")
	rosa.SaveAndFollow("/details", desk.WebsiteSetting, "")
	assertDetail(t, rosa, desk.WebsiteSetting, "")
	assertDetail(t, rosa, desk.NameSetting, "Harbour")
}

func TestLibraryDetailsAcceptInternationalHostNames(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	for _, name := range []string{desk.WebsiteSetting, desk.PrivacySetting} {
		for typed, want := range map[string]string{
			"https://bücherei.example":        "https://xn--bcherei-n2a.example",
			" BÜCHEREI.example:8443/über?a=1": "https://xn--bcherei-n2a.example:8443/über?a=1",
			"http://old_name.example/a":       "http://old_name.example/a",
		} {
			rosa.SaveAndFollow("/details", name, typed)
			assertDetail(t, rosa, name, want)
		}

		for _, typed := range []string{"unsere bücherei", "https://ü@bücherei.example", "https://bücherei..example", "ftp://bücherei.example"} {
			refused := rosa.Save("/details", name, typed)
			refused.AssertContains(t, http.StatusUnprocessableEntity, "Enter a URL, such as")
			if strings.Contains(refused.Body, "or off") {
				t.Errorf("%s: the error offers the command line's \"off\"", typed)
			}
		}
	}

	l.MakeConsortium()
	page := l.As("nora").SaveAndFollow("/libraries/north", "url", "bücherei.example", "privacy_url", "bücherei.example")
	for _, field := range []string{"url", "privacy_url"} {
		if got, want := page.Value(field), "https://xn--bcherei-n2a.example"; got != want {
			t.Errorf("a library's %s = %q, want %q", field, got, want)
		}
	}

	refused := l.As("nora").Save("/libraries/north", "privacy_url", "our statement")
	refused.AssertContains(t, http.StatusUnprocessableEntity, "Enter a URL, such as")
	stafftest.AssertBodyLacks(t, refused, "or off")
}

func TestShorterTranscriptPeriodIsConfirmed(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	const years = desk.TextYearsSetting
	assertAsks := func(n int, path string, pairs ...string) {
		t.Helper()
		date := l.Store.Now().Add(-desk.TextRetention(n)).Std().Format("2 January 2006")
		rosa.PostBlank(path, pairs...).AssertContains(t, http.StatusOK, "Delete older transcripts?", date)
		assertDetail(t, rosa, years, "20")
	}

	rosa.SaveAndFollow("/details", years, "20").AssertContains(t, http.StatusOK, "details were saved")
	assertAsks(3, "/details", years, "3", desk.NameSetting, "Harbour")
	assertDetail(t, rosa, desk.NameSetting, "")
	assertAsks(10, "/details", years, "")
	assertAsks(2, "/details", years, "2", "confirmed", "3")
	assertAsks(3, "/settings/"+years, "value", "3")
	assertAsks(10, "/settings/"+years, "value", "20", "usual", "1")
	rosa.Save("/details", years, "0").AssertContains(t, http.StatusUnprocessableEntity, "from 1 to 100")

	question := rosa.Save("/details", years, "3", desk.NameSetting, "Harbour")
	if !strings.Contains(question.Body, `name="confirmed" value="3"`) {
		t.Errorf("got %s, want a button that confirms 3 years", question.Body)
	}

	rosa.PostAndFollow("/details", rosa.Fill(question, "/details", "confirmed", "3")...)
	assertDetail(t, rosa, years, "3")
	assertDetail(t, rosa, desk.NameSetting, "Harbour")
	rosa.SaveAndFollow("/details", years, "")
	assertDetail(t, rosa, years, "10")
}

func TestLeadEntersPrivacyStatement(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	nora := l.As("nora")

	nora.Save("/libraries/north", "privacy_url", "javascript:alert(1)").AssertContains(t, http.StatusUnprocessableEntity, "Enter a URL")
	nora.SaveAndFollow("/libraries/north", "privacy_url", "north.example/privacy")
	if got := nora.SaveAndFollow("/libraries/north", "url", "north.example").Value("privacy_url"); got != "https://north.example/privacy" {
		t.Errorf("privacy statement after a form without it = %q, want it kept", got)
	}
}
