// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/json"
	"html"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// newConsortium is a desk that the libraries North and South share, each the other's fallback. A
// department of the whole desk is there, too.
func newConsortium(t *testing.T) *testDesk {
	h := newTestDesk(t, options{})
	for _, c := range []desk.Command{
		&desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "Valley Libraries"}},
		&desk.SetDepartment{Department: desk.Department{ID: "north", Name: "Information"}},
		&desk.SetDepartment{Department: desk.Department{ID: "south", Name: "Information", Fallbacks: []string{"#north"}}},
		&desk.SetDepartment{Department: desk.Department{ID: "north", Name: "Information", Fallbacks: []string{"#south"}}},
		&desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North Library", Departments: []string{"north"}, Color: "#7a1f3d", URL: "https://north.example"}},
		&desk.SetLibrary{Library: desk.Library{
			ID:          "south",
			Name:        "South Library",
			Departments: []string{"south"},
			Profile:     "The alarm code is 4711.",
		}},
	} {
		if err := h.store.Admin(c); err != nil {
			t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
		}
	}

	h.publish(
		desk.FAQ{Slug: "renew", Question: "How do I renew my card?", Answer: "Online."},
		desk.FAQ{Slug: "renew-north", Question: "How do I renew books?", Answer: "Twice.", Library: "north"},
		desk.FAQ{Slug: "renew-south", Question: "How do I renew books?", Answer: "Never.", Library: "south"},
	)
	return h
}

// Search, lists and links give patrons their own library's FAQs and shared ones, but not another
// library's.
func TestPatronsFindTheirLibrarysFAQs(t *testing.T) {
	h := newConsortium(t)
	for department, own := range map[string]string{"north": "renew-north", "south": "renew-south", "reference": "", "": "", "nowhere": ""} {
		var slugs []string
		for _, a := range h.find("q=renew&department=" + department).Answers {
			slugs = append(slugs, a.Slug)
		}

		list := string(h.call("GET", "/faq?department="+department, "", nil).body)
		search := string(h.call("GET", "/faq?q=renew&department="+department, "", nil).body)
		for _, slug := range []string{"renew", "renew-north", "renew-south"} {
			want := slug == "renew" || slug == own
			for where, has := range map[string]bool{
				"the widget": strings.Contains(" "+strings.Join(slugs, " ")+" ", " "+slug+" "),
				"the list":   strings.Contains(list, `href="/faq/`+slug+`"`) || strings.Contains(list, `href="/faq/`+slug+`?`),
				"the search": strings.Contains(search, `href="/faq/`+slug+`"`) || strings.Contains(search, `href="/faq/`+slug+`?`),
			} {
				if has != want {
					t.Errorf("%q: %s shows %s: %v, want %v", department, where, slug, has, want)
				}
			}
		}
	}

	for path, want := range map[string]int{
		"/faq/renew-north": 200, "/faq/renew-north?department=north": 200, "/faq/renew-north?department=south": 404, "/faq/renew?department=south": 200,
		"/faq/renew-north?department=reference": 404,
	} {
		if a := h.call("GET", path, "", nil); a.status != want {
			t.Errorf("%s: %d, want %d", path, a.status, want)
		}
	}

	if page := string(h.call("GET", "/faq/renew-north", "", nil).body); !strings.Contains(page, "North Library") || !strings.Contains(page, `href="/form/north"`) {
		t.Errorf("a link to North's FAQ opens %s", page)
	}
}

// Patron pages show the library's branding and name its partners on the privacy page. They never show
// its internal profile.
func TestPatronsSeeTheirLibrary(t *testing.T) {
	h := newConsortium(t)
	for path, want := range map[string][]string{
		"/chat/north":               {"<h1>North Library</h1>", "/brand/7a1f3d.css"},
		"/chat/south":               {"<h1>South Library</h1>"},
		"/chat/reference":           {"<h1>Reference</h1>"},
		"/faq?department=north":     {`<a href="https://north.example">North Library</a>`, "/brand/7a1f3d.css"},
		"/faq":                      {"Valley Libraries"},
		"/privacy?department=north": {"North Library", "These libraries help us: South Library."},
		"/privacy?department=south": {"These libraries help us: North Library."},
		"/":                         {"Valley Libraries", ">North Library<", ">Reference<"},
	} {
		page := html.UnescapeString(string(h.call("GET", path, "", nil).body))
		for _, w := range want {
			if !strings.Contains(page, w) {
				t.Errorf("%s doesn't say %q: %s", path, w, page)
			}
		}

		if strings.Contains(page, "4711") {
			t.Errorf("%s shows a card", path)
		}
	}

	if page := string(h.call("GET", "/privacy?department=reference", "", nil).body); strings.Contains(strings.ToLower(page), "these libraries") {
		t.Error("a department of the whole desk has partners")
	}

	var all []map[string]any
	if err := json.Unmarshal(h.call("GET", "/api/v1/departments", "", nil).body, &all); err != nil {
		t.Fatal(err)
	}

	for _, v := range all {
		if l, has := v["library"].(map[string]any); has != (v["id"] == "north" || v["id"] == "south") || (v["id"] == "north" && l["url"] != "https://north.example") {
			t.Errorf("the API says of %v: %v", v["id"], v)
		}
	}
}

// Responses to both the built-in form and a website's own form have the library's name as their
// heading.
func TestFormsAreAnsweredUnderTheLibrarysName(t *testing.T) {
	h := newConsortium(t)
	for _, path := range []string{"/chat/north", "/form/north"} {
		if page := h.call("POST", path, "", "question=Maps%3F&email=noor%40example.org", asForm).body; !strings.Contains(string(page), "<h1>North Library</h1>") {
			t.Errorf("response to POST %s lacks the heading North Library:\n%s", path, page)
		}
	}
}
