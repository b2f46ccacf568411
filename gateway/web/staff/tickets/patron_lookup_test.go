// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// If a missed chat has only a name, staff can find it in the directory and email that person to ask
// whether they tried to chat.
func TestMissedPatronIsLookedUp(t *testing.T) {
	l := stafftest.NewLibrary(t, stafftest.WithDirectory)
	n := l.OpenMissedChat("p1", "Mia", "Why is my card blocked?")
	other := l.OpenMissedChat("p2", "", "Hello?")
	ana := l.As("ana")
	page := fmt.Sprintf("/missed/%d/lookup", n)
	ana.Get("/missed").AssertContains(t, http.StatusOK, "Look up Mia")
	p := ana.Get(page)
	p.AssertContains(t, http.StatusOK, "2 people match", "Mia Lindqvist", "mia@example.org", "01 234", "0042", "Mia Moss", "no email address", "Someone with your name")
	if got := strings.Count(p.Body, "Send email"); got != 1 {
		t.Errorf("got %d Send email buttons, want 1", got)
	}
	p = ana.Get(page + "?q=evil")
	p.AssertContains(t, http.StatusOK, "One person matches", "=cmd() <b>Evil</b>")
	if strings.Contains(p.Body, "<b>Evil") {
		t.Error("a name's markup is not escaped")
	}
	for query, want := range map[string]string{
		"x": "two letters", "everybody": "Too many lookups", "none": "no patron directory yet", "zebra": "Nobody in the patron directory matches “zebra”",
	} {
		ana.Get(page+"?q="+query).AssertContains(t, http.StatusOK, want)
	}
	ana.Get(fmt.Sprintf("/missed/%d/lookup", other)).AssertContains(t, http.StatusOK, "Look up")

	reach := fmt.Sprintf("/missed/%d/reach", n)
	ana.PostAndFollow(reach, "name", "Mia Lindqvist", "email", "mia@example.org", "key", "reach-1", "text", "Was it you at six?").
		AssertContains(t, http.StatusOK, "Mia Lindqvist will be asked by email whether they tried to chat", "Did you try to chat with us?", fmt.Sprintf("Chat %d was missed", n))
	if s := l.Chat(n).State; s != desk.Ticketed {
		t.Errorf("state = %s, want %s", s, desk.Ticketed)
	}
	ana.PostAndFollow(reach, "name", "Mia Lindqvist", "email", "mia@example.org", "key", "reach-2").AssertContains(t, http.StatusOK, "Nothing was sent", "Missed chats")
	ana.Get(page).AssertContains(t, http.StatusConflict, "already ended")
	l.As("tia").Get(page).AssertContains(t, http.StatusForbidden)

	ana.PostAndFollow(fmt.Sprintf("/tickets/%d/entries/2/undo", other+1)).AssertContains(t, http.StatusOK, "needs follow-up again", "2 people match", "Was it you at six?")
	ana.Get(fmt.Sprintf("%s?q=evil&undone=%d", page, other+1)).AssertContains(t, http.StatusOK, "Was it you at six?")
	if p := ana.Get(fmt.Sprintf("/missed/%d/lookup?q=mia&undone=%d", other, other+1)); strings.Contains(p.Body, "at six") {
		t.Error("another chat's look-up offers the text")
	}
	ana.Get("/missed").AssertContains(t, http.StatusOK, "Look up Mia")
}

func TestNobodyIsLookedUpWithoutADirectory(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenMissedChat("p1", "Mia", "Hello?")
	l.As("ana").Get(fmt.Sprintf("/missed/%d/lookup", n)).AssertContains(t, http.StatusOK, "no patron directory yet")
}

func TestBrowserWrongPerson(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenMissedChat("p1", "Mia", "Why is my card blocked?")
	ticket := v.Do("ana", &desk.ContactPatron{Chat: n, Name: "Mia", Email: "mia@example.org"}).Ticket
	v.As("ana").PostAndFollow("/tickets/close", "ticket", fmt.Sprint(ticket)).AssertContains(t, http.StatusOK, "choose Wrong person")

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(fmt.Sprint("/tickets/", ticket))
	s.CheckLayout("wrong-person")
	s.Click("[action$=wrong-person] button")
	s.WaitFor(`!$("[action$=wrong-person]") && !$("#messages [href^='/chats/']") && $("#missed-chats").textContent === "1"`)
}

func TestBrowserMisspeltAddressHint(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("ana")
	s.Open("/tickets/new")
	s.WaitFor(`((field) => {
		field.value = "kay@gmial.com";
		field.form.dispatchEvent(new SubmitEvent("submit", {cancelable: true}));
		return $(".address-warning")?.textContent.includes("looks misspelt");
	})($("main [name=email]"))`)
}

func TestLookUpMarksWrongPerson(t *testing.T) {
	l := stafftest.NewLibrary(t, stafftest.WithDirectory)
	n := l.OpenMissedChat("p1", "Mia", "Why is my card blocked?")
	other := l.OpenMissedChat("p2", "Mia", "Hello?")
	reach := func(chat uint64) uint64 {
		return l.Do("ana", &desk.ContactPatron{Chat: chat, Name: "Mia", Email: "mia@example.org"}).Ticket
	}
	l.Do("ana", &desk.UndoReply{Ticket: reach(other), Entry: 2})
	l.Do("ana", &desk.MarkWrongPerson{Ticket: reach(n), Chat: n})

	for chat, want := range map[uint64]int{n: 1, other: 0} {
		p := l.As("ana").Get(fmt.Sprintf("/missed/%d/lookup", chat))
		p.AssertContains(t, http.StatusOK, "2 people match")
		if got := strings.Count(p.Body, "Already tried"); got != want {
			t.Errorf("chat %d: got %d marks, want %d", chat, got, want)
		}
	}
}
