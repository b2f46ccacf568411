// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// fakeMailer keeps the emails that were given to it.
type fakeMailer struct {
	mu      sync.Mutex
	emails  []desk.SystemMail
	refusal error
	stalled atomic.Bool
}

func (p *fakeMailer) IsMailStalled() bool { return p.stalled.Load() }

func (p *fakeMailer) QueueOnce(_ context.Context, l desk.SystemMail) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refusal == nil {
		p.emails = append(p.emails, l)
	}
	return p.refusal
}

func (p *fakeMailer) last(t testing.TB) desk.SystemMail {
	t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.emails) == 0 {
		t.Fatal("no email")
	}
	return p.emails[len(p.emails)-1]
}

func (p *fakeMailer) refuse(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refusal = err
}

// mailTranscript requests a chat's transcript by email, and returns the path of the emailed link.
func (h *testDesk) mailTranscript(chat, token string) string {
	h.t.Helper()
	if a := h.call("POST", "/api/v1/chats/"+chat+"/transcript", token, obj{"email": "noor@example.org"}); a.status != http.StatusNoContent {
		h.t.Fatalf("mail the transcript: %d %s", a.status, a.body)
	}
	return h.lastMailedLink()
}

func TestTranscriptWithoutMailAccount(t *testing.T) {
	h := newTestDesk(t, options{})
	h.post.stalled.Store(true)
	chat, token, _ := h.open("Hello")

	got := h.call("POST", "/api/v1/chats/"+chat+"/transcript", token, obj{"email": "noor@example.org"})
	if got.status != http.StatusConflict || !strings.Contains(string(got.body), web.CodeNoMail) {
		t.Errorf("got %d %s, want 409 no-mail", got.status, got.body)
	}
	if n := len(h.post.emails); n != 0 {
		t.Errorf("%d emails were queued, want 0", n)
	}
}

// lastMailedLink is the path that the last email leads to.
func (h *testDesk) lastMailedLink() string {
	h.t.Helper()
	link := regexp.MustCompile(`\S+/transcript/\S+`).FindString(h.post.last(h.t).Text)
	path, ok := strings.CutPrefix(link, h.urls[0])
	if !ok {
		h.t.Fatalf("the email leads to %q", link)
	}
	return path
}

// asNode does a command of a node's.
func (h *testDesk) asNode(c desk.Command) error {
	_, err := h.store.Do(h.t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: c})
	return err
}

// page asks a node for a page as a browser does.
func (h *testDesk) page(node int, path string) (status int, header http.Header, body string) {
	h.t.Helper()
	r, err := http.NewRequestWithContext(h.t.Context(), http.MethodGet, h.urls[node]+path, nil)
	if err != nil {
		h.t.Fatal(err)
	}

	r.Header.Set("Accept", "text/html")
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		h.t.Fatal(err)
	}
	defer resp.Body.Close()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		h.t.Fatal(err)
	}
	return resp.StatusCode, resp.Header, string(data)
}

// A transcript email contains no chat text, only a reusable link that works on every node.
func TestMailedTranscript(t *testing.T) {
	h := newTestDesk(t, options{nodes: 2})
	chat, token, n := h.openIn("es", "Buy cheap <b>maps</b> at evil.example")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.NoteMessage, Text: "a regular"})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "We have none"})
	path := h.mailTranscript(chat, token)
	l := h.post.last(t)

	for _, said := range []string{"cheap", "evil.example", "We have none", "Ana", "noor"} {
		if strings.Contains(l.Subject+l.Text, said) {
			t.Errorf("the email says %q", said)
		}
	}

	if l.To != "noor@example.org" || !strings.HasPrefix(l.Subject, "Tu chat con ") || !strings.Contains(l.Text, "Su número es "+chat+".") {
		t.Errorf("email: %+v", l)
	}

	for i := range 4 {
		status, header, body := h.page(i%2, path)
		if status != http.StatusOK || !strings.Contains(body, `<html lang="es" dir="ltr">`) || !strings.Contains(body, "Ana: We have none") ||
			!strings.Contains(body, "Tú: Buy cheap &lt;b&gt;maps&lt;/b&gt;") || strings.Contains(body, "a regular") {
			t.Errorf("node %d: %d %s", i%2, status, body)
		}

		want := []string{"no-store", "no-referrer", "noindex, nofollow, noarchive"}
		if diff := cmp.Diff(want, []string{header.Get("Cache-Control"), header.Get("Referrer-Policy"), header.Get("X-Robots-Tag")}); diff != "" {
			t.Errorf("privacy headers mismatch (-want +got):\n%s", diff)
		}
	}

	first := l.ID
	h.mailTranscript(chat, token)
	if again := h.post.last(t).ID; again != first {
		t.Errorf("the same email has the ids %s and %s", first, again)
	}

	other, token, _ := h.openIn("es", "Hello")
	h.mailTranscript(other, token)
	if h.post.last(t).ID == first {
		t.Error("the emails of two chats have one id")
	}

	for _, bad := range []string{path + "A", path[:len(path)-2], "/transcript/AAAA", "/transcript/%00"} {
		if status, _, _ := h.page(0, bad); status != http.StatusNotFound {
			t.Errorf("GET %s = %d, want 404", bad, status)
		}
	}
}

// A transcript link returns 410 with the reason once it expires or the chat is erased or anonymised.
func TestTranscriptLinkExpires(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(h *testDesk, chat uint64) error
		says string
	}{
		"after 7 days": {func(h *testDesk, _ uint64) error { return h.store.Advance(7 * 24 * time.Hour) }, "has expired"},
		"erased": {func(h *testDesk, n uint64) error {
			if err := h.store.Admin(&desk.Erase{Chat: n}); err != nil {
				return err
			}
			return h.asNode(&desk.ContinueErasure{})
		}, "no longer keeps"},
		"masked": {func(h *testDesk, n uint64) error {
			h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
			d := desk.Department{
				ID:        "reference",
				Name:      "Reference",
				Tags:      []string{"printing"},
				Default:   true,
				Retention: 1,
			}

			if err := h.store.Admin(&desk.SetDepartment{Department: d}); err != nil {
				return err
			}
			if err := h.store.Advance(49 * time.Hour); err != nil {
				return err
			}
			return h.asNode(&desk.Expire{})
		}, "no longer keeps"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, options{})
			chat, token, n := h.openIn("en", "Secret words")
			h.as("ana", &desk.ClaimChat{Chat: n})
			path := h.mailTranscript(chat, token)
			if err := c.end(h, n); err != nil {
				t.Fatal(err)
			}

			status, header, body := h.page(0, path)
			if status != http.StatusGone || !strings.Contains(body, c.says) || strings.Contains(body, "Secret") || header.Get("Cache-Control") != "no-store" {
				t.Errorf("transcript page = %d %s, want 410, no-store and %q without the chat's text", status, body, c.says)
			}
		})
	}
}

func TestMailedTranscriptRefusals(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{Questions: 20, QuestionEvery: time.Hour}})
	chat, token, _ := h.open("Hello")
	post := func(body any) httpResult { return h.call("POST", "/api/v1/chats/"+chat+"/transcript", token, body) }
	for _, body := range []any{
		nil, obj{}, obj{"email": ""}, obj{"email": " \r\n"}, obj{"email": 7}, obj{"email": strings.Repeat("é", 130) + "@b.example"},
	} {
		if a := post(body); a.status != 422 || a.code() != web.CodeInvalid {
			t.Errorf("transcript request %v = %d %s, want 422 invalid", body, a.status, a.body)
		}
	}

	if a := h.call("POST", "/api/v1/chats/"+chat+"/transcript", newToken(), obj{"email": "noor@example.org"}); a.status != 403 {
		t.Errorf("a stranger: %d", a.status)
	}

	h.post.refuse(&desk.Error{Code: desk.Invalid, Field: "email"})
	if a := post(obj{"email": "a@b.example\r\nBcc: c@d.example"}); a.status != 422 {
		t.Errorf("no address: %d %s", a.status, a.body)
	}

	h.post.refuse(&desk.Error{Code: desk.Busy, Field: "email"})
	if a := post(obj{"email": "noor@example.org"}); a.status != 429 || a.header.Get("Retry-After") != "86400" {
		t.Errorf("the fourth of a day: %d %s", a.status, a.body)
	}

	h.post.refuse(context.DeadlineExceeded)
	if a := post(obj{"email": "noor@example.org"}); a.status != 503 {
		t.Errorf("no majority: %d %s", a.status, a.body)
	}

	h.post.refuse(nil)
	if a := post(obj{"email": "a@b.example\r\nBcc: c@d.example"}); a.status != 204 || strings.ContainsAny(h.post.last(t).To, "\r\n") {
		t.Errorf("a line break reaches the mailer: %d %q", a.status, h.post.last(t).To)
	}

	for range 16 {
		post(obj{"email": "noor@example.org"})
	}

	if a := post(obj{"email": "noor@example.org"}); a.status != 429 || a.code() != web.CodeThrottled || a.header.Get("Retry-After") == "" {
		t.Errorf("one network asks for many: %d %s", a.status, a.body)
	}
}

func TestUnstoredChatIsNotMailed(t *testing.T) {
	h := newTestDesk(t, options{})
	token := newToken()
	a := h.call("POST", "/api/v1/chats", "", obj{"id": "q", "token": token, "department": "reference", "question": "Hello", "keep_transcript": false})
	var o openResponse
	a.decode(t, &o)
	a = h.call("POST", "/api/v1/chats/"+o.Chat+"/transcript", token, obj{"email": "noor@example.org"})
	if a.status != 409 || a.code() != web.CodeConflict {
		t.Errorf("transcript request for an unstored chat = %d %s, want 409 conflict", a.status, a.body)
	}
}

func TestTranscriptWhileLibraryAccountIsDisabled(t *testing.T) {
	h := newTestDesk(t, options{})
	for library, department := range map[string]string{"north": "reference", "south": "digital"} {
		h.mustAdmin(&desk.SetLibrary{Library: desk.Library{ID: library, Name: library, Departments: []string{department}}})
		h.mustAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
			ID: library, Address: library + "@library.test", Departments: []string{department},
			Server: "127.0.0.1:9", SignIn: desk.MailPassword, Off: library == "north",
		}})
	}
	chat, token, _ := h.open("Hello")

	got := h.call(post, "/api/v1/chats/"+chat+"/transcript", token, obj{"email": "noor@example.org"})
	if got.status != http.StatusConflict || !strings.Contains(string(got.body), web.CodeNoMail) {
		t.Errorf("got %d %s, want 409 no-mail", got.status, got.body)
	}

	for department, want := range map[string]string{"reference": `"mail":false`, "digital": `"mail":true`} {
		page := h.call(get, "/chat/"+department, "", nil)
		if !strings.Contains(strings.ReplaceAll(string(page.body), " ", ""), want) {
			t.Errorf("%s: got a chat page without %s", department, want)
		}
	}
}
