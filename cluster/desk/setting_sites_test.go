// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestCleanSite(t *testing.T) {
	for typed, want := range map[string]string{
		"www.library.example":                          "https://www.library.example",
		" https://WWW.Library.example/catalogue?q=1#x": "https://www.library.example",
		"http://localhost:8080/":                       "http://localhost:8080",
		"https://library.example:443":                  "https://library.example",
		"library.example.":                             "https://library.example",
		"[2001:db8::7]:8443":                           "https://[2001:db8::7]:8443",
		"xn--bcherei-n2a.example":                      "https://xn--bcherei-n2a.example",
		"":                                             "",
		"our catalogue":                                "",
		"mailto:help@library.example":                  "",
		"javascript://x":                               "",
		"https://user@library.example":                 "",
		"https://library.example; script-src *":        "",
		"*.Instructure.com/courses":                    "https://*.instructure.com",
		"https://*.library.example:8443":               "https://*.library.example:8443",
		"https://*.com":                                "",
		"https://*":                                    "",
		"https://www.*.example":                        "",
		"https://*.*.example":                          "",
		"https://*.[2001:db8::7]":                      "",
		"https://library.example:99999":                "",
	} {
		got := desk.CleanSite(typed)
		if got != want {
			t.Errorf("%q is %q, want %q", typed, got, want)
		}
		if desk.CleanSite(got) != got {
			t.Errorf("%q isn't clean", got)
		}
	}
}

func FuzzCleanSite(f *testing.F) {
	f.Add("https://www.library.example:8443/x")
	f.Fuzz(func(t *testing.T, typed string) {
		got := desk.CleanSite(typed)
		if strings.ContainsAny(strings.Replace(got, "://*.", "://", 1), " ;,'\"*\n\r") || desk.CleanSite(got) != got {
			t.Errorf("%q is %q", typed, got)
		}
	})
}

// Leads can edit the list of websites. Concurrent changes do not overwrite each other.
func TestChangeSites(t *testing.T) {
	s := newTestStore(t)
	is := func(want ...string) {
		t.Helper()
		s.view(ana, func(r desk.Reader) {
			if got := r.Sites(); !slices.Equal(got, want) {
				t.Errorf("the sites are %q, want %q", got, want)
			}
		})
	}

	is()
	s.do(lena, &desk.ChangeSites{Add: []string{"https://b.example", "https://a.example", "https://b.example"}})
	s.do(lena, &desk.ChangeSites{Add: []string{"https://c.example"}, Remove: []string{"https://a.example", "https://never.example"}})
	is("https://b.example", "https://c.example")
	s.assertRefused(lena, &desk.ChangeSites{Add: []string{"https://A.example"}}, desk.Invalid)
	s.assertRefused(ana, &desk.ChangeSites{Remove: []string{"https://b.example"}}, desk.NotAllowed)
	s.do(lena, &desk.ChangeSites{Remove: []string{"https://b.example", "https://c.example"}})
	is()
}
