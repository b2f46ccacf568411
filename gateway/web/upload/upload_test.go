// SPDX-License-Identifier: Apache-2.0

package upload

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// testDesk is a desk of two nodes that share one store, with a chat of ana's.
type testDesk struct {
	*desktest.Store
	t        *testing.T
	services [2]*Service
	nodes    [2]http.Handler
	blobs    *desktest.Blobs
	now      time.Time
}

func newTestDesk(t *testing.T) *testDesk {
	t.Helper()
	h := &testDesk{Store: desktest.NewCurrentStore(), t: t, blobs: new(desktest.Blobs), now: desktest.Start.Std()}
	if err := errors.Join(h.Library(), h.Connect("ana")); err != nil {
		t.Fatal(err)
	}

	for i := range h.services {
		frame, err := web.New(web.Config{
			PatronHosts: []string{"desk.example"}, StaffHosts: []string{"staff.desk.example"}, FilesHosts: []string{"files.desk.example"},
			Nodes: []string{"https://desk.example"},
		})
		if err != nil {
			t.Fatal(err)
		}

		served := files.New(files.Config{Node: "n0", URL: "https://files.desk.example"}, frame, h.Store, h.blobs)
		h.services[i], err = New(Config{
			Key: []byte("the key of all nodes"), URL: "https://files.desk.example", Staff: "https://staff.desk.example", Now: func() time.Time { return h.now },
		}, frame, served, h.Store, h.blobs)
		if err != nil {
			t.Fatal(err)
		}
		h.nodes[i] = frame.Handler()
	}

	h.do(desk.PatronActor("p1"), &desk.OpenChat{
		ID:         "id",
		Department: "reference",
		Question:   "Hello?",
		Node:       "n0",
		Name:       "Ida <b>",
	})

	h.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: 1})
	return h
}

func (h *testDesk) do(who desk.Actor, x desk.Command) {
	h.t.Helper()
	if _, err := h.Do(context.Background(), desk.Request{Actor: who, Command: x}); err != nil {
		h.t.Fatal(err)
	}
}

// send sends a request to a node and returns the answer's status, body and header.
func (h *testDesk) send(node int, method, address string, header http.Header, body io.Reader) (int, string, http.Header) {
	h.t.Helper()
	r := httptest.NewRequest(method, address, body)
	maps.Copy(r.Header, header)
	w := httptest.NewRecorder()
	h.nodes[node].ServeHTTP(w, r)
	return w.Code, w.Body.String(), w.Header()
}

func (h *testDesk) slot(name, kind, content string) (put, get string) {
	h.t.Helper()
	put, get, err := h.services[0].Slot("ana", name, kind, uint64(len(content)))
	if err != nil {
		h.t.Fatal(err)
	}
	return put, get
}

func typed(kind string) http.Header { return http.Header{"Content-Type": {kind}} }

func TestSlotWorksOnAnyNode(t *testing.T) {
	h := newTestDesk(t)
	put, get := h.slot("été 1.txt", "text/plain; charset=utf-8", "hello")
	if status, _, _ := h.send(0, "GET", get, nil, nil); status != http.StatusNotFound {
		t.Errorf("before it is there: %d", status)
	}

	for range 2 { // a client that missed the answer puts it again
		if status, body, header := h.send(1, "PUT", put, typed("text/plain"), strings.NewReader("hello")); status != http.StatusCreated || header.Get("Access-Control-Allow-Origin") != "*" {
			t.Fatalf("PUT = %d %s with headers %v, want 201 and any origin allowed", status, body, header)
		}
	}

	if status, body, _ := h.send(0, "GET", get, nil, nil); status != http.StatusOK || body != "hello" {
		t.Errorf("GET %s = %d %q, want 200 \"hello\"", get, status, body)
	}
	if status, _, header := h.send(1, "OPTIONS", put, http.Header{"Origin": {"https://client.example"}}, nil); status != http.StatusNoContent || header.Get("Access-Control-Allow-Methods") != "PUT" {
		t.Errorf("a page asks whether it may: %d %v", status, header)
	}
	if status, _, _ := h.send(0, "PUT", put, nil, strings.NewReader("other")); status != http.StatusConflict {
		t.Errorf("another file in the same slot: %d", status)
	}

	id, own := h.services[1].Upload("ana", get)
	if _, bens := h.services[1].Upload("ben", get); !own || bens {
		t.Errorf("%s is ana's: %t, ben's: %t", id, own, bens)
	}
}

// GPS metadata is removed from an XMPP upload, although that makes the file smaller than its slot.
func TestStaffPhotoLocationIsStripped(t *testing.T) {
	h := newTestDesk(t)
	photo, err := os.ReadFile("../../../cluster/lib/photo/testdata/position.jpg")
	if err != nil {
		t.Fatal(err)
	}

	put, get := h.slot("IMG_1.jpg", "image/jpeg", string(photo))
	if status, body, _ := h.send(0, "PUT", put, typed("image/jpeg"), bytes.NewReader(photo)); status != http.StatusCreated {
		t.Fatalf("PUT of the photo = %d %s, want 201", status, body)
	}
	if status, body, _ := h.send(1, "GET", get, nil, nil); status != http.StatusOK || len(body) < 300 || strings.Contains(body, "GPS") {
		t.Errorf("%d, %d bytes: %.300q", status, len(body), body)
	}
}

func TestPutMustMatchSlot(t *testing.T) {
	h := newTestDesk(t)
	put, _ := h.slot("a.txt", "text/plain", "hello")
	h.blobs.Refuse(&desk.Error{Code: desk.NoQuorum})
	if status, _, header := h.send(0, "PUT", put, nil, strings.NewReader("hello")); status != http.StatusServiceUnavailable || header.Get("Retry-After") == "" {
		t.Errorf("without a majority: %d", status)
	}

	h.blobs.Refuse(nil)
	unsized := func(s string) io.Reader { return struct{ io.Reader }{strings.NewReader(s)} }
	for name, tc := range map[string]struct {
		address, kind string
		body          io.Reader
		after         time.Duration
		want          int
	}{
		"less":                      {put, "", strings.NewReader("hell"), 0, http.StatusBadRequest},
		"more":                      {put, "", strings.NewReader("hello!"), 0, http.StatusBadRequest},
		"less, of unknown length":   {put, "", unsized("hell"), 0, http.StatusBadRequest},
		"more, of unknown length":   {put, "", unsized("hello!"), 0, http.StatusBadRequest},
		"another type":              {put, "text/html", strings.NewReader("hello"), 0, http.StatusUnsupportedMediaType},
		"late":                      {put, "", strings.NewReader("hello"), 6 * time.Minute, http.StatusForbidden},
		"forged":                    {put[:len(put)-1] + "A", "", strings.NewReader("hello"), 0, http.StatusNotFound},
		"the address of a page":     {"https://files.desk.example/u/" + last(h.services[0].Page("ana", 1)), "", strings.NewReader("hello"), 0, http.StatusNotFound},
		"more than a file may have": {put, "", strings.NewReader(strings.Repeat("x", desk.MaxFile+1)), 0, http.StatusRequestEntityTooLarge},
	} {
		t.Run(name, func(t *testing.T) {
			h.now = h.now.Add(tc.after)
			defer func() { h.now = h.now.Add(-tc.after) }()

			header := http.Header{}
			if tc.kind != "" {
				header = typed(tc.kind)
			}
			if status, body, _ := h.send(0, "PUT", tc.address, header, tc.body); status != tc.want {
				t.Errorf("%d %s, want %d", status, body, tc.want)
			}
		})
	}
}

func last(address string) string { return address[strings.LastIndexByte(address, '/')+1:] }

func TestSlotsAreLimited(t *testing.T) {
	h := newTestDesk(t)
	for _, size := range []uint64{0, desk.MaxFile + 1} {
		if _, _, err := h.services[0].Slot("ana", "a", "", size); !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "size"}) {
			t.Errorf("%d bytes: %v", size, err)
		}
	}

	for range slotBurst {
		h.slot("a", "", "x")
	}

	_, _, err := h.services[0].Slot("ana", "a", "", 1)
	var refused *desk.Error
	if !errors.As(err, &refused) || refused.Code != desk.Busy || refused.At <= desk.TimeOf(h.now) {
		t.Errorf("one too many: %v", err)
	}
	if _, _, err := h.services[0].Slot("ben", "a", "", 1); err != nil {
		t.Errorf("a colleague: %v", err)
	}
}

func TestFileURLs(t *testing.T) {
	h := newTestDesk(t)
	_, get := h.slot("a.txt", "", "x")
	for address, want := range map[string]bool{
		get: true,
		strings.Replace(get, "files.desk.example", "FILES.desk.example:8443", 1): true, // another node's
		strings.Replace(get, "files.desk.example", "files.example.org", 1):       false,
		strings.Replace(get, "/f/", "/u/", 1):                                    false,
		"The plan: " + get:                                                       false,
		strings.Replace(get, "https", "aesgcm", 1):                               false,
		"https://files.desk.example/f/%zz":                                       false,
		"":                                                                       false,
	} {
		if got := h.services[1].IsOwnURL(address); got != want {
			t.Errorf("IsOwnURL(%q) = %t, want %t", address, got, want)
		}
	}
}

// form is the body of a page's form.
func form(name, content string) (http.Header, io.Reader) {
	var b bytes.Buffer
	w := multipart.NewWriter(&b)
	part, _ := w.CreateFormFile("file", name)
	_, _ = io.WriteString(part, content)
	_ = w.Close()
	return typed(w.FormDataContentType()), &b
}

func TestUploadPageIsSingleUse(t *testing.T) {
	h := newTestDesk(t)
	page := h.services[0].Page("ana", 1)
	status, body, header := h.send(1, "GET", page, nil, nil)
	if status != http.StatusOK || !strings.Contains(body, "Ida &lt;b&gt;") || !strings.Contains(body, `type="file"`) || header.Get("Cache-Control") != "no-store" {
		t.Fatalf("upload page = %d with headers %v, want 200, no-store, the escaped name and a file input:\n%s",
			status, header, body)
	}

	for _, c := range []struct {
		rule, name, content string
		want                int
		says                string
	}{
		{"nothing was chosen", "", "", http.StatusUnprocessableEntity, "The file is empty."},
		{"the first one goes", "a.txt", "hello", http.StatusOK, "a.txt"},
		{"a second press does no harm", "a.txt", "hello", http.StatusOK, "a.txt"},
		{"another one needs another page", "b.txt", "world", http.StatusConflict, "!upload"},
	} {
		header, in := form(c.name, c.content)
		if status, body, _ := h.send(0, "POST", page, header, in); status != c.want || !strings.Contains(body, c.says) {
			t.Errorf("%s: upload = %d %s, want %d with %q", c.rule, status, body, c.want, c.says)
		}
	}

	err := h.View(t.Context(), desk.PatronActor("p1"), func(r desk.Reader) error {
		found, err := r.ChatFiles(1)
		if len(found) != 1 || found[0].Name != "a.txt" || found[0].Owner != "ana" {
			t.Errorf("the patron has %+v", found)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestUploadPageErrors(t *testing.T) {
	h := newTestDesk(t)
	page := h.services[0].Page("ana", 1)
	bens := h.services[0].Page("ben", 1)
	header, in := form("a.txt", "hello")
	if status, body, _ := h.send(0, "POST", bens, header, in); status != http.StatusConflict || !strings.Contains(body, "Ana ") {
		t.Errorf("for a colleague's chat: %d %s", status, body)
	}

	h.do(desk.StaffActor("ana", ""), &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Good morning."})
	h.do(desk.StaffActor("ana", ""), &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}, Force: true})
	header, in = form("a.txt", "hello")
	if status, body, _ := h.send(0, "POST", page, header, in); status != http.StatusConflict || !strings.Contains(body, "closed") {
		t.Errorf("after the close: %d %s", status, body)
	}
	if status, _, _ := h.send(0, "GET", page+"x", nil, nil); status != http.StatusNotFound {
		t.Errorf("an address that is not whole: %d", status)
	}

	h.now = h.now.Add(11 * time.Minute)
	if status, _, _ := h.send(0, "GET", page, nil, nil); status != http.StatusGone {
		t.Errorf("after its time: %d", status)
	}
}

// A file ID is bound to the uploader's account and the signing key.
func TestFileIDs(t *testing.T) {
	s := web.SigningKey("key")
	id := newFileID(s, "ana")
	for _, c := range []struct {
		seal        web.SigningKey
		account, id string
		own         bool
	}{
		{s, "ana", id, true},
		{s, "ben", id, false},
		{s, "ana", id[1:], false},
		{s, "ana", "", false},
		{web.SigningKey("another"), "ana", id, false},
	} {
		if got := ownsFile(c.seal, c.account, c.id); got != c.own {
			t.Errorf("%s owns %q: %t", c.account, c.id, got)
		}
	}
}

func TestSharedImageSurvivesKeyRotation(t *testing.T) {
	h := newTestDesk(t)
	put, get := h.slot("map.gif", "image/gif", "GIF89a")
	h.send(0, "PUT", put, nil, strings.NewReader("GIF89a"))
	id, _ := web.FileID(get)
	h.do(desk.StaffActor("ana", ""), &desk.ShareFile{File: id})

	rotated := h.services[1]
	rotated.key = []byte("the next key")
	if status, _, _ := h.send(1, "GET", get, nil, nil); status != http.StatusNotFound {
		t.Errorf("an image whose ID no key has signed: got %d, want 404", status)
	}

	rotated.cfg.OlderKeys = [][]byte{h.services[0].key}
	if status, _, _ := h.send(1, "GET", get, nil, nil); status != http.StatusOK {
		t.Errorf("an image from before the rotation: got %d, want 200", status)
	}
}
