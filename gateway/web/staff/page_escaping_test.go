// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// hostile is a value that would break out of every place where a page can put it.
const hostile = `"></script><script>alert(1)</script>'<img src=x onerror=alert(2)>{{.}}</textarea></title> javascript:alert(3)`

// furnish fills the desk with one value wherever strangers or colleagues write.
func furnish(t *testing.T, value string) *stafftest.Library {
	l := stafftest.NewLibrary(t, func(c *session.Config, _ *staff.Deps) { c.Demo = true })
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:       "reference",
		Name:     value,
		Tags:     []string{value[:20]},
		Default:  true,
		TimeZone: "UTC",
	}})

	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:         "digital",
		Name:       value,
		AnsweredBy: []string{"reference"},
		TimeZone:   value,
	}})

	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "ben",
		Name:        value[:90],
		PublicName:  value[:90],
		Role:        desk.RoleOperator,
		Email:       value,
		Departments: []string{"digital"},
	}})

	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "rosa",
		Name:        value[:90],
		PublicName:  value[:90],
		Role:        desk.RoleAdmin,
		Email:       value,
		Departments: []string{"reference"},
	}})

	l.Do("rosa", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "a",
		Question: value,
		Answer:   "x\n\n`" + value + "`",
		Also:     []string{value},
		Topics:   []string{value},
		Language: value[:30],
		State:    desk.FAQPublished,
	}})

	l.Do("", &desk.CountFAQMiss{Query: value[:100]})
	l.Do("rosa", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "rosa", Name: "own", Text: value}})
	l.QueueReply(value, value, "From: "+value+"\r\nSubject: "+value+"\r\nContent-Disposition: inline\r\n\r\n"+value+"\r\n")
	return l
}

// markup lists a page's elements with the names of their attributes, as a browser reads them.
func markup(page string) []string {
	var out []string
	for z := html.NewTokenizer(strings.NewReader(page)); ; {
		switch z.Next() {
		case html.ErrorToken:
			return out
		case html.StartTagToken, html.SelfClosingTagToken:
			token := z.Token()
			s := token.Data
			for _, a := range token.Attr {
				if a.Key == "selected" || a.Key == "aria-current" { // lists are in the order of names
					continue
				}
				s += " " + a.Key
				if a.Key == "href" && strings.HasPrefix(strings.TrimSpace(strings.ToLower(a.Val)), "javascript:") {
					s += "!"
				}
			}

			out = append(out, s)
		}
	}
}

// User input containing markup produces the same page structure as harmless text.
func TestHostileValuesAreInert(t *testing.T) {
	harmless := strings.Repeat("harmless words ", 12)[:len(hostile)]
	a := furnish(t, harmless)
	b := furnish(t, hostile)
	va := a.As("rosa")
	vb := b.As("rosa")

	look := func(name string, f func(v *stafftest.Visitor, value string) stafftest.Page) {
		t.Helper()
		pa := f(va, harmless)
		pb := f(vb, hostile)
		if pa.Status != pb.Status || pa.Status >= 500 {
			t.Errorf("%s: status = %d with plain values and %d with hostile ones, want equal and below 500", name, pa.Status, pb.Status)
		}
		if d := cmp.Diff(markup(pa.Body), markup(pb.Body)); d != "" {
			t.Errorf("%s: hostile values changed the markup:\n%s", name, d)
		}
		if strings.Contains(pb.Body, "<script>alert") || strings.Contains(pb.Body, " style=") {
			t.Errorf("%s: inline script or style", name)
		}
	}

	for _, path := range []string{"/people", "/people/ben", "/departments", "/departments/reference", "/departments/digital", "/departments/digital/period", "/rota", "/rota/digital", "/faqs", "/faqs/a", "/faqs/new", "/replies", "/replies?edit=own", "/outbox", "/outbox/1", "/devices", "/welcome", "/nothing", "/tickets", "/tickets/1", "/missed", "/board"} {
		look(path, func(v *stafftest.Visitor, _ string) stafftest.Page { return v.Get(path) })
	}

	form := []string{"account", "name", "public_name", "email", "role", "limit", "question", "answer", "also", "topics", "slug", "language", "text", "tags", "zone", "from1", "to1", "retention", "deadline", "client", "id", "username", "next", "staff", "place", "date", "first", "except"}
	for _, path := range []string{"/people", "/people/ben", "/departments", "/settings/push", "/departments/reference", "/rota/reference", "/faqs/preview", "/faqs/new", "/faqs/a", "/replies", "/devices", "/outbox/1/reply"} {
		look("POST "+path, func(v *stafftest.Visitor, value string) stafftest.Page {
			var pairs []string
			for _, f := range form {
				pairs = append(pairs, f, value)
			}

			p := v.PostBlank(path, pairs...)
			if p.Status == http.StatusSeeOther {
				p = v.Get(p.Location()) // the sentence that tells what was done
			}
			return p
		})
	}

	va.Cookies, vb.Cookies = map[string]*http.Cookie{}, map[string]*http.Cookie{}
	look("signing in", func(v *stafftest.Visitor, value string) stafftest.Page {
		return v.Post("/sign-in", "username", value, "password", value, "next", value)
	})

	look("the wish where to go", func(v *stafftest.Visitor, value string) stafftest.Page {
		return v.Get("/sign-in?next=/" + strings.ReplaceAll(value, " ", "+"))
	})
}
