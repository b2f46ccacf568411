// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// A new input fails this test until it has a value here and is in storedControls.
func TestOutdatedFormKeepsEveryOtherChange(t *testing.T) {
	const path = "/departments/reference"
	rosa := stafftest.NewLibrary(t).As("rosa")
	readForm := func() url.Values {
		values := webtest.ReadForm(t, rosa.Get(path).Body, path).With(nil)
		values.Del("key")
		return values
	}
	save := func(values url.Values) {
		var pairs []string
		for name, all := range values {
			for _, value := range all {
				pairs = append(pairs, name, value)
			}
		}
		rosa.PostBlankAndFollow(path, pairs...).AssertContains(t, http.StatusOK, "was saved")
	}

	outdated := readForm()
	changed := maps.Clone(outdated)
	for name := range changed {
		if name != "seen" {
			changed.Set(name, "Changed")
		}
	}
	for _, day := range "0123456" {
		changed["from"+string(day)] = []string{"08:15", "14:00"}
		changed["to"+string(day)] = []string{"12:00", "16:45"}
	}
	maps.Copy(changed, url.Values{
		"zone": {"Europe/Oslo"}, "special": {"24 Dec closed"}, "deadline": {"45"}, "within": {"7"}, "retention": {"200"},
		"close_after": {"9"}, "partner_url": {"https://chat.example.org/"}, "team_email": {"team@library.test"}, "colleague": {""},
		"staff_notice_until": {"2099-01-01T10:00"}, "outage_until": {"2099-01-01T11:00"},
		"untagged": {"1"}, "record_text": {"1"}, "day_names": {"1"}, "tickets_only": {"1"}, "email_optional": {"1"}, "no_store": {"1"},
		"quote": nil, "form": nil, "acknowledge_unverified": nil, "answered_by": {"digital"}, "backups": {"#digital"},
	})
	save(changed)
	want := readForm()

	save(outdated)
	for name, got := range readForm() {
		if !slices.Equal(got, want[name]) {
			t.Errorf("%s: got %q, want %q", name, got, want[name])
		}
	}
	if got := readForm(); len(got) != len(want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
