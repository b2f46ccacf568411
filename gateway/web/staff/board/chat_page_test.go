// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// A chat can be claimed, answered, annotated, tagged and closed without JavaScript.
func TestChatWithoutJavaScript(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "How do I renew?")
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	ana := l.As("ana")
	p := ana.Get("/board")
	p.AssertContains(t, http.StatusOK, "Waiting", "Mia", "How do I renew?", "Claim")
	key := p.Value("key")
	p = ana.PostAndFollow(session.ChatURL(n)+"/do/claim", "key", key)
	p.AssertContains(t, http.StatusOK, "is yours", "How do I renew?", "Reply to Mia")
	if l.Chat(n).Owner != "ana" {
		t.Fatal("Ana does not own the chat after claiming it")
	}

	say := func(text string) stafftest.Page {
		return ana.PostAndFollow(session.ChatURL(n)+"/say", "text", text, "key", ana.Get(session.ChatURL(n)).Value("key"))
	}

	say("On your account page.").AssertContains(t, http.StatusOK, "On your account page.")
	say("!note nice one").AssertContains(t, http.StatusOK, "Your note")
	say("!colse").AssertContains(t, http.StatusOK, "Not sent yet", "!colse")
	ana.Get(session.ChatURL(n)+"/do/close").AssertContains(t, http.StatusOK, "Close chat", "renewals", "printing")
	p = ana.Get(session.ChatURL(n) + "/do/close?got=" + ana.Get(session.ChatURL(n)).Value("got"))
	got := p.Value("got")
	l.PostAsPatron("p1", n, "l9", "One more thing")
	p = ana.Post(session.ChatURL(n)+"/do/close", "tags", "renewals", "got", got, "key", p.Value("key"))
	p.AssertContains(t, http.StatusUnprocessableEntity, "One more thing", "Not closed")
	if !strings.Contains(p.Body, `value="renewals" checked`) {
		t.Error("the tag is no longer ticked")
	}

	p = ana.Get(session.ChatURL(n))
	p = ana.PostAndFollow(session.ChatURL(n)+"/do/close", "tags", "renewals", "got", p.Value("got"), "key", p.Value("key"))
	p.AssertContains(t, http.StatusOK, "is closed", "renewals")
	want := []string{"patron: How do I renew?", "staff: On your account page.", "note: nice one", "patron: One more thing"}
	if diff := cmp.Diff(want, l.Transcript(n)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
}

// Posting a message twice with the same idempotency key stores it once.
func TestChatFormIsIdempotent(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Hello?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	ana := l.As("ana")
	key := ana.Get(session.ChatURL(n)).Value("key")
	for range 2 {
		ana.PostAndFollow(session.ChatURL(n)+"/say", "text", "Once.", "key", key)
	}

	if diff := cmp.Diff([]string{"patron: Hello?", "staff: Once."}, l.Transcript(n)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
}

// Trainees and staff of other departments can neither read nor write to a colleague's chat.
func TestChatReadPermissions(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "A secret question")
	l.Do("ben", &desk.ClaimChat{Chat: n})
	for account, want := range map[string]int{"ana": 200, "lena": 200, "rosa": 200, "ben": 200, "tia": 404, "dora": 404} {
		for _, path := range []string{"", "/do/note"} {
			p := l.As(account).Get(session.ChatURL(n) + path)
			if p.Status != want || (want == 404 && strings.Contains(p.Body, "secret")) {
				t.Errorf("%s%s: status = %d, want %d and no leaked text", account, path, p.Status, want)
			}
		}
	}

	before := len(l.Transcript(n))
	l.As("dora").Post(session.ChatURL(n)+"/say", "text", "Hello from elsewhere")
	l.As("tia").Post(session.ChatURL(n)+"/do/note", "text", "x")
	if len(l.Transcript(n)) != before {
		t.Errorf("messages = %v, want %d messages", l.Transcript(n), before)
	}
}

func TestColleaguesChatFromHomePage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ben"); err != nil {
		t.Fatal(err)
	}

	l.DoAsPatron("p1", &desk.OpenChat{ID: "c1", Department: "reference", Question: "Maps?", PageURL: "https://library.example/"})
	l.Do("ben", &desk.ClaimChat{Chat: 1})

	page := l.As("ana").Get(session.ChatURL(1))
	page.AssertContains(t, http.StatusOK, "You can’t reply")
	for markup, want := range map[string]bool{`/say"`: false, `/do/note`: true, `>https://library.example/</a>`: true} {
		if got := strings.Contains(page.Body, markup); got != want {
			t.Errorf("page has %s: got %v, want %v", markup, got, want)
		}
	}
}

func TestTranscriptHasLinks(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenMissedChat("p1", "Mia", "<b>Is</b> it https://w.test/a or www.w.test/b?")
	body := l.As("ana").Get(session.ChatURL(n)).Body
	for _, want := range []string{`href="https://w.test/a"`, `href="https://www.w.test/b"`, "&lt;b&gt;Is&lt;/b&gt; it <a"} {
		if !strings.Contains(body, want) {
			t.Errorf("the transcript lacks %s", want)
		}
	}
}
