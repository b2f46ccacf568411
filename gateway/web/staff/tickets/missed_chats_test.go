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

func TestMissedChats(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.Get("/missed").AssertContains(t, http.StatusOK, "No missed chats")
	one := l.OpenMissedChat("p1", "Mia", "<b>maps</b>?")
	two := l.OpenMissedChat("p2", "Jo", "Hello?")
	three := l.OpenMissedChat("p3", "", "Anybody?")
	four := l.OpenMissedChat("p4", "", "!!!")
	p := ana.Get("/missed")
	p.AssertContains(t, http.StatusOK, "Mia", "<b>maps</b>?", "no email address", "Reply in chat", "Create ticket", "waited")
	if strings.Contains(p.Body, "<b>maps") {
		t.Error("the question's markup is not escaped")
	}
	ana.Get("/missed?department=digital").AssertContains(t, http.StatusOK, "No missed chats")

	ana.PostAndFollow(fmt.Sprintf("/missed/%d/claim", one), "key", "claim-key-1").AssertContains(t, http.StatusOK, "is yours", "Reply to Mia")
	l.As("lena").PostAndFollow(fmt.Sprintf("/missed/%d/claim", one), "key", "claim-key-2").AssertContains(t, http.StatusOK, "Ana", "Missed chats")

	ana.PostAndFollow(fmt.Sprintf("/missed/%d/ticket", two), "email", "not an address").AssertContains(t, http.StatusOK, "is not a valid email address")
	ana.PostAndFollow(fmt.Sprintf("/missed/%d/ticket", two)).AssertContains(t, http.StatusOK, "has no email address yet")
	ana.PostAndFollow(fmt.Sprintf("/missed/%d/ticket", two), "email", "jo@example.org").AssertContains(t, http.StatusOK, "continues as ticket", "jo@example.org", "Hello?")
	if s := l.Chat(two).State; s != desk.Ticketed {
		t.Errorf("state = %s, want %s", s, desk.Ticketed)
	}

	ana.PostAndFollow(fmt.Sprintf("/missed/%d/dismiss", three), "why", "  ").AssertContains(t, http.StatusOK, "please give a reason")
	ana.PostAndFollow(fmt.Sprintf("/missed/%d/dismiss", three), "why", "a test of ours").AssertContains(t, http.StatusOK, "is dismissed")
	if got := l.Transcript(three); got[len(got)-1] != "note: a test of ours" {
		t.Errorf("messages = %v, want the reason as the last note", got)
	}
	p = ana.Get("/missed")
	p.AssertContains(t, http.StatusOK, "!!!", "claimed by Ana", "unanswered ticket") // no reply has reached these two
	if strings.Contains(p.Body, fmt.Sprintf(`id="m-%d"`, three)) {
		t.Errorf("the third chat is still listed: %s", p.Text())
	}
	if p := l.As("dora").Post(fmt.Sprintf("/missed/%d/dismiss", four), "why", "not mine"); l.Chat(four).State != desk.Missed {
		t.Errorf("staff of another department dismissed the chat (status %d)", p.Status)
	}
}
