// SPDX-License-Identifier: Apache-2.0

package files

import (
	"bytes"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web"
)

const png = "\x89PNG\r\n\x1a\n and so on"

// fixture is a files host with one chat, in which ana answers.
type fixture struct {
	t       *testing.T
	store   *desktest.Store
	blobs   *desktest.Blobs
	service *Service
	frame   *web.Server
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	s := &fixture{t: t, store: desktest.NewCurrentStore(), blobs: new(desktest.Blobs)}
	err := s.store.Library()
	if err == nil {
		err = s.store.Connect("ana")
	}
	if err != nil {
		t.Fatal(err)
	}

	s.frame, err = web.New(web.Config{PatronHosts: []string{"desk.example"}, FilesHosts: []string{"files.desk.example"}})
	if err != nil {
		t.Fatal(err)
	}

	s.service = New(Config{Node: "n0", URL: "https://files.desk.example"}, s.frame, s.store, s.blobs)
	s.do(desk.PatronActor("p"), &desk.OpenChat{ID: "q", Department: "reference", Question: "?"})
	return s
}

func (s *fixture) do(a desk.Actor, c desk.Command) {
	s.t.Helper()
	if _, err := s.store.Do(s.t.Context(), desk.Request{Actor: a, Command: c}); err != nil {
		s.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
}

// put sends a file in the chat and returns its address.
func (s *fixture) put(name, mediaType, content string) string {
	s.t.Helper()
	hash, size, err := s.blobs.Put(s.t.Context(), strings.NewReader(content), desk.MaxFile)
	if err != nil {
		s.t.Fatal(err)
	}
	c := Upload{ID: name, Hash: hash, Name: desk.FileName(name), Type: mediaType, Size: uint64(size)}.Command(1)
	s.do(desk.PatronActor("p"), c)
	return s.service.URL(&desk.File{ID: c.File, Name: c.Name})
}

func (s *fixture) get(method, url string, headers ...string) *http.Response {
	r := httptest.NewRequestWithContext(s.t.Context(), method, url, nil)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	s.frame.Handler().ServeHTTP(w, r)
	return w.Result()
}

func TestRead(t *testing.T) {
	s := newFixture(t)
	for _, c := range []struct{ name, mediaType, content, saysKind, says string }{
		{"map.png", "image/png", png, "image/png", "inline"},
		{"really.png", "image/png", "<script>alert(1)</script>", "image/png", "attachment"},
		{"page.html", "text/html", "<!doctype html><script>alert(1)</script>", "application/octet-stream", "attachment"},
		{"drawing.svg", "image/svg+xml", "<svg onload='alert(1)'/>", "application/octet-stream", "attachment"},
		{"run.js", "text/javascript", "alert(1)", "application/octet-stream", "attachment"},
		{"thesis (final) 100%.pdf", "application/pdf", "%PDF-1.7 …", "application/pdf", "attachment"},
		{"Übersicht; „alt“.pdf", "application/pdf", "%PDF-1.7 …", "application/pdf", "attachment"},
		{"خريطة قديمة.pdf", "application/pdf", "%PDF-1.7 …", "application/pdf", "attachment"},
		{"古地図 😀.jpg", "image/jpeg", "\xff\xd8\xff\xe0 …", "image/jpeg", "inline"},
	} {
		t.Run(c.name, func(t *testing.T) {
			url := s.put(c.name, c.mediaType, c.content)
			for _, method := range []string{"GET", "HEAD"} {
				r := s.get(method, url)
				body, _ := io.ReadAll(r.Body)
				if r.StatusCode != 200 || (method == "GET" && string(body) != c.content) || r.ContentLength != int64(len(c.content)) {
					t.Errorf("%s: %d, %d bytes: %q", method, r.StatusCode, r.ContentLength, body)
				}

				what, named, err := mime.ParseMediaType(r.Header.Get("Content-Disposition"))
				if err != nil || what != c.says || named["filename"] != desk.FileName(c.name) {
					t.Errorf("%s: Content-Disposition = %q (%v), want %s with filename %q",
						method, r.Header.Get("Content-Disposition"), err, c.says, desk.FileName(c.name))
				}

				for name, want := range map[string]string{
					"Content-Type": c.saysKind, "X-Content-Type-Options": "nosniff", "Cache-Control": "no-store", "Set-Cookie": "",
					"Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'; sandbox", "Accept-Ranges": "bytes",
				} {
					if got := r.Header.Get(name); got != want {
						t.Errorf("%s: %s %q, want %q", method, name, got, want)
					}
				}
			}
		})
	}
}

func TestRanges(t *testing.T) {
	s := newFixture(t)
	url := s.put("a.txt", "text/plain", "0123456789")
	tag := s.get("GET", url).Header.Get("ETag")
	for _, c := range []struct {
		headers []string
		status  int
		body    string
	}{
		{[]string{"Range", "bytes=2-4"}, 206, "234"},
		{[]string{"Range", "bytes=-2"}, 206, "89"},
		{[]string{"Range", "bytes=5-", "If-Range", tag}, 206, "56789"},
		{[]string{"Range", "bytes=5-", "If-Range", `"other"`}, 200, "0123456789"},
		{[]string{"If-None-Match", tag}, 304, ""},
	} {
		r := s.get("GET", url, c.headers...)
		body, _ := io.ReadAll(r.Body)
		if r.StatusCode != c.status || string(body) != c.body {
			t.Errorf("GET with headers %v = %d %q, want %d %q", c.headers, r.StatusCode, body, c.status, c.body)
		}
	}

	if r := s.get("GET", url, "Range", "bytes=10-"); r.StatusCode != 416 {
		t.Errorf("behind the end: %d", r.StatusCode)
	}
}

func TestFileURLs(t *testing.T) {
	s := newFixture(t)
	url := s.put("a b/ä?.txt", "text/plain", "hello")
	id, ok := web.FileID(url)
	if !ok || len(id) < 22 || !strings.HasPrefix(url, "https://files.desk.example/f/"+id+"/") {
		t.Fatalf("the address is %s", url)
	}
	base := "https://files.desk.example/f/"
	for path, want := range map[string]int{
		id: 200, id + "/": 200, id + "/another%2Fname": 200, id + "/x/y": 200, id[1:]: 404, strings.Repeat("x", 26): 404, "..%2f..%2fetc": 404, "": 404,
	} {
		if r := s.get("GET", base+path); r.StatusCode != want {
			t.Errorf("%s: %d, want %d", path, r.StatusCode, want)
		}
	}
	if r := s.get("GET", "https://desk.example/f/"+id); r.StatusCode != 404 {
		t.Errorf("the patrons' host has the file, too: %d", r.StatusCode)
	}
	for _, bad := range []string{"", "https://files.desk.example/", "https://files.desk.example/f/", "https://files.desk.example/g/" + id, "%"} {
		if id, ok := web.FileID(bad); ok {
			t.Errorf("%q has the id %q", bad, id)
		}
	}

	// The link of a deleted file leads to an explanation.
	s.do(desk.Actor{Kind: desk.AdminKind, ID: "test"}, &desk.RedactChatMessage{Chat: 1, MessageNumber: 2})
	if r := s.get("GET", url); r.StatusCode != 410 || r.Header.Get("Content-Type") != "application/problem+json" {
		t.Errorf("deleted: %d %s", r.StatusCode, r.Header.Get("Content-Type"))
	}
	r := s.get("GET", url, "Accept", "text/html")
	body, _ := io.ReadAll(r.Body)
	if r.StatusCode != 410 || !strings.Contains(string(body), "This file was removed") {
		t.Errorf("deleted, for people: %d %s", r.StatusCode, body)
	}
}

// form writes a multipart body: pairs of a part's name and content, a file's name behind a colon.
func form(t *testing.T, parts ...string) (body *bytes.Buffer, mediaType string) {
	t.Helper()
	body = &bytes.Buffer{}
	m := multipart.NewWriter(body)
	for i := 0; i < len(parts); i += 2 {
		name, file, ok := strings.Cut(parts[i], ":")
		make := func() (io.Writer, error) { return m.CreateFormField(name) }
		if ok {
			make = func() (io.Writer, error) { return m.CreateFormFile(name, file) }
		}

		w, err := make()
		if err == nil {
			_, err = io.WriteString(w, parts[i+1])
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
	return body, m.FormDataContentType()
}

func (s *fixture) receive(body io.Reader, mediaType string) (Upload, error) {
	r := httptest.NewRequestWithContext(s.t.Context(), http.MethodPost, "/", body)
	r.Header.Set("Content-Type", mediaType)
	return s.service.Receive(r, "somebody")
}

func TestReceive(t *testing.T) {
	s := newFixture(t)
	for _, c := range []struct {
		name  string
		parts []string
		want  Upload
	}{
		{"id first", []string{"id", "f1", "file:map.png", png}, Upload{ID: "f1", Name: "map.png", Type: "image/png"}},
		{"id behind", []string{"file:map.png", png, "id", "f1"}, Upload{ID: "f1", Name: "map.png", Type: "image/png"}},
		{"no id, and more", []string{"x", "y", "file:a.txt", "hello", "z", "y"}, Upload{Name: "a.txt", Type: "text/plain"}},
		{"a path", []string{`file:C:\Users\noor\cv.pdf`, "%PDF-1.7"}, Upload{Name: "cv.pdf", Type: "application/pdf"}},
		{"a name that lies", []string{"file:cv.pdf", png}, Upload{Name: "cv.pdf", Type: "image/png"}},
		{"text by its ending", []string{"file:loans.CSV", "a,b\n1,2\n"}, Upload{Name: "loans.CSV", Type: "text/csv"}},
		{"an office file", []string{"file:cv.docx", "PK\x03\x04 …"}, Upload{Name: "cv.docx", Type: "application/vnd.openxmlformats-officedocument.wordprocessingml.document"}},
		{"turned letters", []string{"file:\u202egnp.exe", "MZ"}, Upload{Name: "gnp.exe", Type: "text/plain"}},
		{"no text", []string{"file:\xff\xfe.bin", "\x00\x01"}, Upload{Name: "_.bin", Type: "application/octet-stream"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := s.receive(form(t, c.parts...))
			if err != nil {
				t.Fatal(err)
			}
			if len(got.Hash) != 64 || got.Size == 0 {
				t.Errorf("upload = %+v, want a 64-character hash and a nonzero size", got)
			}

			got.Hash = ""
			got.Size = 0
			if got != c.want {
				t.Errorf("got %+v, want %+v", got, c.want)
			}
		})
	}
}

// GPS metadata is removed from an uploaded photo, and a truncated photo is rejected.
func TestPhotoLocationIsStripped(t *testing.T) {
	s := newFixture(t)
	photo, err := os.ReadFile("../../../cluster/lib/photo/testdata/position.jpg")
	if err != nil {
		t.Fatal(err)
	}

	up, err := s.receive(form(t, "file:IMG_1.jpg", string(photo)+strings.Repeat("a film that a phone appends", 9000), "id", "f1"))
	if err != nil {
		t.Fatal(err)
	}

	stored, _, err := s.blobs.Open(t.Context(), up.Hash)
	if err != nil {
		t.Fatal(err)
	}

	got, err := io.ReadAll(stored)
	if err != nil || up.ID != "f1" || up.Type != "image/jpeg" || up.Size != uint64(len(got)) || bytes.Contains(got, []byte("GPS")) || bytes.Contains(got, []byte("Dublin")) {
		t.Errorf("%+v, stored as %d bytes: %.300q (%v)", up, len(got), got, err)
	}
	if _, err := s.receive(form(t, "file:IMG_1.jpg", string(photo[:300]))); web.AsProblem(err).Field != "file" {
		t.Errorf("a damaged one: %v", err)
	}
}

func TestReceiveErrors(t *testing.T) {
	s := newFixture(t)
	code := func(err error) string {
		if err == nil {
			return "taken"
		}
		return web.AsProblem(err).Code
	}

	large := strings.Repeat("x", desk.MaxFile)
	for _, c := range []struct {
		name  string
		parts []string
		want  string
	}{
		{"as large as may be", []string{"file:a", large}, "taken"},
		{"a byte too many", []string{"file:a", large + "x"}, web.CodeTooLarge},
		{"much too many", []string{"file:a", large + large}, web.CodeTooLarge},
		{"a large other part", []string{"x", large, "file:a", "x"}, web.CodeTooLarge},
		{"a large part behind it", []string{"file:a", "x", "x", large}, web.CodeTooLarge},
		{"a large header", []string{"file:" + large, "x"}, web.CodeTooLarge},
		{"nothing", nil, web.CodeInvalid},
		{"no file", []string{"id", "f1"}, web.CodeInvalid},
		{"an empty one", []string{"file:a", ""}, web.CodeInvalid},
		{"two", []string{"file:a", "x", "file:b", "y"}, web.CodeInvalid},
	} {
		if _, err := s.receive(form(t, c.parts...)); code(err) != c.want {
			t.Errorf("%s: %s (%.200v), want %s", c.name, code(err), err, c.want)
		}
	}

	body, mediaType := form(t, "file:a", "some text that is cut")
	body.Truncate(body.Len() / 2)
	if _, err := s.receive(body, mediaType); code(err) != web.CodeBadRequest {
		t.Errorf("cut off: %v", err)
	}
	if _, err := s.receive(strings.NewReader("{}"), "application/json"); code(err) != web.CodeMediaType {
		t.Errorf("JSON: %v", err)
	}
	if _, err := s.receive(strings.NewReader(""), "multipart/form-data"); code(err) != web.CodeBadRequest {
		t.Errorf("no boundary: %v", err)
	}

	for e, want := range map[*desk.Error]string{
		{Code: desk.NoQuorum}: web.CodeUnavailable, {Code: desk.Busy, Field: "disk"}: web.CodeUnavailable,
	} {
		s.blobs.Refuse(e)
		if _, err := s.receive(form(t, "file:a", "x")); code(err) != want {
			t.Errorf("upload with store error %v returned %v, want code %v", e, err, want)
		}
	}
}

func FuzzDisposition(f *testing.F) {
	for _, s := range []string{"a.pdf", `"; x="`, "100%41.pdf", "é\\", "😀", "\x00\xff"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, sent string) {
		name := desk.FileName(strings.ToValidUTF8(sent, "_"))
		what, got, err := mime.ParseMediaType(disposition("attachment", name))
		if err != nil || what != "attachment" || got["filename"] != name || len(got) != 1 {
			t.Errorf("%q reads %q %v (%v)", name, what, got, err)
		}
	})
}
