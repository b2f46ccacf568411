// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"bytes"
	"encoding/json"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/webtest"
)

// Visitor is an in-process HTTP client with a cookie jar.
type Visitor struct {
	Library *Library
	Base    string // "https://staff.desk.example"
	Remote  string // "192.0.2.7:1234"
	Accept  string
	Cookies map[string]*http.Cookie
}

// Visit returns an anonymous visitor.
func (l *Library) Visit() *Visitor {
	return &Visitor{Library: l, Base: "https://staff.desk.example", Remote: "192.0.2.7:1234", Accept: "text/html,*/*", Cookies: map[string]*http.Cookie{}}
}

// As returns a visitor with a session for the account, bypassing the sign-in form.
func (l *Library) As(name string) *Visitor {
	l.T.Helper()
	v := l.Visit()
	token, hash := auth.NewToken()
	l.Do("", &desk.OpenWebSession{Hash: hash, Account: name})
	v.Cookies["__Host-refdesk"] = &http.Cookie{Name: "__Host-refdesk", Value: token}
	return v
}

// Get sends a GET request.
func (v *Visitor) Get(path string) Page {
	return v.Send(httptest.NewRequest(http.MethodGet, v.Base+path, nil))
}

// Post sends a form: pairs of name and value.
func (v *Visitor) Post(path string, pairs ...string) Page {
	form := url.Values{}
	for i := 0; i+1 < len(pairs); i += 2 {
		form.Add(pairs[i], pairs[i+1])
	}
	r := httptest.NewRequest(http.MethodPost, v.Base+path, strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	return v.Send(r)
}

// PostAndFollow posts a form and follows the redirect.
func (v *Visitor) PostAndFollow(path string, pairs ...string) Page {
	v.Library.T.Helper()
	return v.follow(path, v.Post(path, pairs...))
}

// Fill returns what a page's form submits after the user has changed some fields, as pairs of name and
// value. An empty value unticks a checkbox.
func (v *Visitor) Fill(page Page, action string, pairs ...string) (filled []string) {
	v.Library.T.Helper()
	form := webtest.ReadForm(v.Library.T, page.Body, action)
	changes := url.Values{}
	for pair := range slices.Chunk(pairs, 2) {
		if name := pair[0]; pair[1] == "" && form.Ticked.Has(name) {
			changes[name] = nil
		} else {
			changes.Add(name, pair[1])
		}
	}

	for name, values := range form.With(changes) {
		for _, value := range values {
			filled = append(filled, name, value)
		}
	}
	return filled
}

// Save opens the page at path, changes some fields of the form that posts to it, and submits the form.
func (v *Visitor) Save(path string, pairs ...string) Page {
	v.Library.T.Helper()
	action, _, _ := strings.Cut(path, "?")
	return v.Post(action, v.Fill(v.Get(path), action, pairs...)...)
}

// SaveAndFollow is like Save, and follows the redirect.
func (v *Visitor) SaveAndFollow(path string, pairs ...string) Page {
	v.Library.T.Helper()
	return v.follow(path, v.Save(path, pairs...))
}

// PostBlank is like Post, and leaves every other field of the route's form empty. It is for forms that the
// user can't open, and for tests that give a whole record.
func (v *Visitor) PostBlank(path string, pairs ...string) Page {
	for {
		p := v.Post(path, pairs...)
		if p.Status != http.StatusConflict || !strings.Contains(p.Body, "Please reload the page") {
			return p
		}

		script := *v
		script.Accept = "application/json"
		var problem struct{ Field string }
		if err := json.Unmarshal([]byte(script.Post(path, pairs...).Body), &problem); err != nil || problem.Field == "" {
			v.Library.T.Fatalf("POST %s: the refusal names no field: %v", path, err)
		}
		pairs = append(slices.Clip(pairs), problem.Field, "")
	}
}

// PostBlankAndFollow is like PostBlank, and follows the redirect.
func (v *Visitor) PostBlankAndFollow(path string, pairs ...string) Page {
	v.Library.T.Helper()
	return v.follow(path, v.PostBlank(path, pairs...))
}

func (v *Visitor) follow(path string, p Page) Page {
	v.Library.T.Helper()
	if p.Status != http.StatusSeeOther {
		v.Library.T.Fatalf("POST %s: status = %d, want 303\n%s", path, p.Status, p.Text())
	}
	at, _, _ := strings.Cut(p.Location(), "#")
	return v.Get(at)
}

// Send handles a request with the visitor's cookies.
func (v *Visitor) Send(r *http.Request) Page {
	r.RemoteAddr = v.Remote
	r.Header.Set("Accept", v.Accept)
	for _, c := range v.Cookies {
		r.AddCookie(c)
	}

	w := httptest.NewRecorder()
	v.Library.Frame.Handler().ServeHTTP(w, r)
	resp := w.Result()
	for _, c := range resp.Cookies() {
		if c.MaxAge < 0 {
			delete(v.Cookies, c.Name)
		} else {
			v.Cookies[c.Name] = c
		}
	}

	return Page{resp.StatusCode, resp.Header, w.Body.String()}
}

// Upload posts a file, with further fields as pairs of name and value.
func (v *Visitor) Upload(path, key, name, content string, pairs ...string) Page {
	v.Library.T.Helper()
	var body bytes.Buffer
	m := multipart.NewWriter(&body)
	err := m.WriteField("id", key)
	for i := 0; i+1 < len(pairs) && err == nil; i += 2 {
		err = m.WriteField(pairs[i], pairs[i+1])
	}

	if err == nil {
		var w io.Writer
		w, err = m.CreateFormFile("file", name)
		if err == nil {
			_, err = io.WriteString(w, content)
		}
	}

	if err == nil {
		err = m.Close()
	}
	if err != nil {
		v.Library.T.Fatal(err)
	}

	r := httptest.NewRequest(http.MethodPost, v.Base+path, &body)
	r.Header.Set("Content-Type", m.FormDataContentType())
	return v.Send(r)
}

// PreviewImport uploads a file and returns its import preview.
func (v *Visitor) PreviewImport(path, name, content string, pairs ...string) Page {
	v.Library.T.Helper()
	p := v.Upload(path, "", name, content, append(pairs, "do", "try")...)
	if p.Status == http.StatusSeeOther {
		p = v.Get(p.Location())
	}
	return p
}
