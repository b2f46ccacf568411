// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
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
	token, hash := account.NewToken()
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
	p := v.Post(path, pairs...)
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
