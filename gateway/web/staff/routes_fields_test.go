// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Each form is accepted as a browser without JavaScript submits it, and refused without any one of the
// fields that its route demands.
func TestIncompleteFormsAreRefused(t *testing.T) {
	for _, c := range []struct {
		account, page, action string
		typed                 string // pairs of name and value
		missing               string // names, left out one at a time
	}{
		{"rosa", "/departments/reference", "/departments/reference", "", "seen from3 notice within staff_notice day_names_shown retention"},
		{"nora", "/departments/north", "/departments/north", "", "tags form_switches record_text_shown"},
		{"rosa", "/departments/reference/period", "/departments/reference/period", "name Break first 2026-09-14 last 2026-09-27", "last to0"},
		{"nora", "/departments/north/rule", "/departments/north/rule", "phrase Invoice", "sender position"},
		{"rosa", "/widget?department=reference", "/widget", "", "department invite phone"},
		{"rosa", "/libraries/north", "/libraries/north", "", "name privacy_url"},
		{"nora", "/libraries/north", "/libraries/north", "", "seen card"},
		{"rosa", "/faqs/fees", "/faqs/fees", "", "old was owner review"},
		{"ana", "/replies", "/replies", "name hi text Hello", "view"},
		{"rosa", "/people/ana", "/people/ana", "", "seen limit"},
		{"nora", "/libraries/north/people/nils", "/libraries/north/people/nils", "", "email"},
		{"ana", "/devices", "/devices/profile", "", "signature"},
		{"rosa", "/off-campus", "/off-campus", "", "seen library prefix domains"},
		{"rosa", "/synonyms", "/synonyms", "", "seen text"},
		{"rosa", "/details", "/details", "", "seen " + desk.PrivacySetting},
		{"rosa", "/widget", "/settings/" + desk.ColorSetting, "", "value"},
	} {
		t.Run(c.account+c.page, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			l.MakeConsortium()
			l.Do("rosa", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "fees", Question: "Fees?", Answer: "None.", State: desk.FAQDraft}})
			v := l.As(c.account)
			if strings.HasSuffix(c.page, "/period") { // it needs regular hours
				v.SaveAndFollow("/departments/reference", "from1", "9:00", "to1", "17:00")
			}

			whole := v.Fill(v.Get(c.page), c.action, strings.Fields(c.typed)...)
			before := string(l.Store.Digest())
			for name := range strings.FieldsSeq(c.missing) {
				v.Post(c.action, withoutField(whole, name)...).AssertContains(t, http.StatusConflict, "Nothing was changed", "reload it")
				if string(l.Store.Digest()) != before {
					t.Fatalf("a form without %s changed the desk", name)
				}
			}
			v.Post(c.action, whole...).AssertContains(t, http.StatusSeeOther)
		})
	}
}

func TestDepartmentFormWithMalformedVersionConflicts(t *testing.T) {
	const page = "/departments/reference"
	rosa := stafftest.NewLibrary(t).As("rosa")
	form := append(withoutField(rosa.Fill(rosa.Get(page), page), "seen"), "seen", "3f2dbeb8af99a986")

	rosa.Post(page, form...).AssertContains(t, http.StatusConflict)
}

func withoutField(pairs []string, name string) (rest []string) {
	for pair := range slices.Chunk(pairs, 2) {
		if pair[0] != name {
			rest = append(rest, pair...)
		}
	}
	return rest
}

func TestRefusedFormShowsTypedTextWithoutSecrets(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")

	for path, page := range map[string]stafftest.Page{
		"/mail-accounts/help": rosa.Post("/mail-accounts/help", "text", "Two <b>lines\nof text", "password", "open sesame"),
		"/sms/1":              rosa.Post("/sms/1", "reply", "Two <b>lines\nof text", "secret", "open sesame"),
		"/widget":             rosa.Upload("/widget", "", "logo.gif", "GIF89a", "text", "Two <b>lines\nof text"),
		"/faqs/preview":       rosa.Post("/faqs/preview", "old", "fees", "answer", "Two <b>lines\nof text"),
		"custom field":        rosa.Post(stafftest.ReferenceFields, "name", "why", "options", "Two <b>lines\nof text"),
	} {
		page.AssertContains(t, http.StatusConflict, "Please reload the page", "Two <b>lines of text")
		if strings.Contains(page.Body, "sesame") || strings.Contains(page.Body, "Send again") {
			t.Errorf("%s: got %s, want neither the secret nor a way to resubmit", path, page.Text())
		}
	}
}
