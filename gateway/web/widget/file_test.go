// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// upload sends a file to the chat by the API; without an id it has none.
func (h *testDesk) upload(chat, token, id, name, content string) httpResult {
	h.t.Helper()
	var body bytes.Buffer
	m := multipart.NewWriter(&body)
	if id != "" {
		if err := m.WriteField("id", id); err != nil {
			h.t.Fatal(err)
		}
	}

	w, err := m.CreateFormFile("file", name)
	if err == nil {
		_, err = io.WriteString(w, content)
	}
	if err == nil {
		err = m.Close()
	}
	if err != nil {
		h.t.Fatal(err)
	}

	return h.call("POST", "/api/v1/chats/"+chat+"/files", token, body.String(), func(r *http.Request) {
		r.Header.Set("Content-Type", m.FormDataContentType())
	})
}

func (h *testDesk) decodeUpload(a httpResult) fileResponse {
	h.t.Helper()
	if a.status >= 300 {
		h.t.Fatalf("not sent: %d %s", a.status, a.body)
	}
	var f fileResponse
	a.decode(h.t, &f)
	return f
}

// read gets a file from the files host of node 0.
func (h *testDesk) read(url string) (status int, content string) {
	h.t.Helper()
	path := url[strings.Index(url, "/f/"):]
	a := h.call("GET", path, "", nil, func(r *http.Request) { r.Host = "files.localhost" })
	return a.status, string(a.body)
}

func TestFiles(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, _ := h.open("What is this on my map?")
	n, _ := strconv.ParseUint(chat, 10, 64)
	h.as("ana", &desk.ClaimChat{Chat: n})
	const content = "\x89PNG\r\n\x1a\n and so on"
	first := h.upload(chat, token, "f1", "map of Willowmere.png", content)
	f := h.decodeUpload(first)
	if status, got := h.read(f.File); first.status != 201 || status != 200 || got != content {
		t.Errorf("%d, then %s reads %d %q", first.status, f.File, status, got)
	}

	// A repeated upload is idempotent, and its ID cannot be reused for other content.
	again := h.upload(chat, token, "f1", "map of Willowmere.png", content)
	if again.status != 200 || !bytes.Equal(first.body, again.body) {
		t.Errorf("sent again: %d %s, first %s", again.status, again.body, first.body)
	}
	if a := h.upload(chat, token, "f1", "map of Willowmere.png", content+"!"); a.status != 422 || a.code() != web.CodeReused {
		t.Errorf("the id for another file: %d %s", a.status, a.body)
	}
	if a := h.upload(chat, token, "f2", "map of Willowmere.png", content); h.decodeUpload(a).File == f.File {
		t.Error("two files have one address")
	}
	if a := h.upload(chat, token, "", "notes.txt", "no id"); a.status != 201 {
		t.Errorf("without an id: %d %s", a.status, a.body)
	}

	var told []Event
	for _, e := range h.history(chat, token).Events {
		if e.Kind == kindFile {
			told = append(told, e)
		}
	}
	if len(told) != 3 || told[0].File != f.File || told[0].Name != "map of Willowmere.png" || told[0].Type != "image/png" ||
		told[0].Size != uint64(len(content)) || told[0].ID != "f1" || told[0].Seq != f.Seq || told[0].Text != nil {
		t.Errorf("events: %+v", told)
	}
	if a := h.call("GET", "/api/v1/chats/"+chat+"/transcript", token, nil); !strings.Contains(string(a.body), "You: File: map of Willowmere.png\n") {
		t.Errorf("the transcript: %s", a.body)
	}

	// A word goes from the name, then the file as a whole.
	h.as("ana", &desk.RedactChatMessage{Chat: n, Word: "Willowmere"})
	h.as("ana", &desk.RedactChatMessage{Chat: n, MessageNumber: 2})
	if status, _ := h.read(f.File); status != http.StatusGone {
		t.Errorf("deleted, and reads %d", status)
	}
	kinds := summarizeEvents(h.history(chat, token).Events)
	if !slices.Contains(kinds, "edited: map of [redacted].png") || kinds[len(kinds)-1] != "retracted" {
		t.Errorf("after that: %q", kinds)
	}
}

func TestFilesRefused(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{Files: 7, FileEvery: time.Hour}})
	chat, token, _ := h.open("Hello")
	other, otherToken, _ := h.open("Hello")
	n, _ := strconv.ParseUint(other, 10, 64)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hello"})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	h.advance(3 * time.Minute)
	wants := func(what string, a httpResult, status int, code string) {
		t.Helper()
		if a.status != status || a.code() != code {
			t.Errorf("%s: response = %d %s, want %d with code %q", what, a.status, a.body, status, code)
		}
	}
	large := strings.Repeat("x", desk.MaxFile)
	wants("no token", h.upload(chat, "", "f1", "a", "x"), 401, web.CodeUnauthorized)
	wants("another's token", h.upload(chat, otherToken, "f1", "a", "x"), 403, web.CodeForbidden)
	wants("a chat that is over", h.upload(other, otherToken, "f1", "a", "x"), 409, web.CodeChatClosed)
	wants("JSON", h.call("POST", "/api/v1/chats/"+chat+"/files", token, obj{"id": "f1"}), 415, web.CodeMediaType)
	wants("too large", h.upload(chat, token, "f1", "a", large+"x"), 413, web.CodeTooLarge)
	wants("much too large", h.upload(chat, token, "f1", "a", large+large), 413, web.CodeTooLarge)
	wants("a bad id", h.upload(chat, token, "f 1", "a", "x"), 422, web.CodeInvalid)

	// Without a majority nothing is sent. With it the same upload is, once.
	h.store.Refuse(&desk.Error{Code: desk.NoQuorum})
	wants("no quorum", h.upload(chat, token, "f1", "a", "x"), 503, web.CodeUnavailable)
	h.store.Refuse(nil)
	h.decodeUpload(h.upload(chat, token, "f1", "a", "x"))
	h.decodeUpload(h.upload(chat, token, "f1", "a", "x"))
	files := 0
	for _, e := range h.history(chat, token).Events {
		if e.Kind == kindFile {
			files++
		}
	}
	if files != 1 {
		t.Errorf("%d files were sent", files)
	}
	wants("too many at once", h.upload(chat, token, "f2", "a", "x"), 429, web.CodeThrottled)
}

// Daily upload quotas apply both per network and to all patrons together.
func TestFilesWithinADay(t *testing.T) {
	for name, limits := range map[string]Limits{"a network": {NetworkFiles: 2}, "all patrons": {AllFiles: 2}} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, options{limits: limits})
			chat, token, _ := h.open("Hello")
			content := strings.Repeat("x", 900<<10)
			var got []int
			for i := range 3 {
				got = append(got, h.upload(chat, token, "f"+strconv.Itoa(i), "a", content).status)
			}

			if !slices.Equal(got, []int{201, 201, 429}) {
				t.Errorf("statuses %v", got)
			}
		})
	}
}

func TestFilesOfOneChat(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{Files: 100}})
	chat, token, _ := h.open("Hello")
	for i := range 20 {
		h.decodeUpload(h.upload(chat, token, "f"+strconv.Itoa(i), "a", "x"))
	}
	if a := h.upload(chat, token, "f", "a", "x"); a.status != 422 || !strings.Contains(string(a.body), `"field":"files"`) {
		t.Errorf("the 21st: %d %s", a.status, a.body)
	}
}
