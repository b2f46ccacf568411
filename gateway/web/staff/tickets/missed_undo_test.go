// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestBrowserDismissAndUndo(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.OpenMissedChat("p1", "", "Anyone there?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/missed")
	s.WaitFor(`$(".missed :is(.main, .primary)").textContent.startsWith("Reply in chat")`)
	s.CheckLayout("missed-guest")

	s.Click(".missed [action$=dismiss] button")
	s.WaitFor(`$("#undo") && !$(".missed")`)
	s.Click("#undo")
	s.WaitFor(`$(".missed").textContent.includes("Anyone there?") && $("#missed-chats").textContent === "1"`)
}

func TestUndoDismissRestoresChats(t *testing.T) {
	l := stafftest.NewLibrary(t)
	missed := l.OpenMissedChat("p1", "Nora", "Is it open?")
	promised := l.OpenChat("p2", "Kim", "Maps?")
	l.Do("ana", &desk.ClaimChat{Chat: promised})
	l.Do("ana", &desk.PostChatMessage{Chat: promised, Text: "We will email you."})
	l.Do("ana", &desk.OpenTicket{Chat: promised})
	l.Do("ana", &desk.CloseChat{Chat: promised, Tags: []string{"renewals"}, Force: true})

	// By the second round, the widget has stopped asking Kim for an address.
	for range 2 {
		want := []*desk.Chat{l.Chat(missed), l.Chat(promised)}
		ana := l.As("ana")
		chats := ana.PostAndFollow("/missed/dismiss", "why", "tests", "chat", fmt.Sprint(missed), "chat", fmt.Sprint(promised)).Value("chats")
		l.As("lena").Get("/missed").AssertContains(t, http.StatusOK, "Recently dismissed (2)", "Maps?", "No missed chats")
		l.As("lena").Get(session.ChatURL(missed)).AssertContains(t, http.StatusOK, "Restore to Missed chats")

		l.AdvanceClock(2 * time.Minute)
		l.As("lena").PostAndFollow("/missed/restore", "chats", chats).AssertContains(t, http.StatusOK, "2 chats restored", "ticket pending")
		got := []*desk.Chat{l.Chat(missed), l.Chat(promised)}
		if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(desk.Chat{}, "MessageCount", "Undo")); diff != "" {
			t.Errorf("restored chats (-want +got):\n%s", diff)
		}
		l.AdvanceClock(48 * time.Hour)
	}

	l.Do("ana", &desk.DismissChat{Chat: promised, Why: "test"})
	l.AdvanceClock(25 * time.Hour)
	l.Read(func(rd desk.Reader) error {
		if p := session.OrNil(rd.PendingTicket(promised)); p != nil {
			t.Errorf("pending ticket after the undo period = %+v, want none", p)
		}
		return nil
	})
}

func TestUndoDismissIsRefusedAfterChanges(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for name, change := range map[string]func(uint64){
		"late":   func(uint64) { l.AdvanceClock(25 * time.Hour) },
		"tagged": func(n uint64) { l.Do("ana", &desk.TagChat{Chat: n, Tags: []string{"renewals"}}) },
		"ticket": func(n uint64) { l.Do("lena", &desk.OpenTicket{Chat: n, Email: "nora@patron.example"}) },
	} {
		n := l.OpenMissedChat(name, "Nora", "Is it open?")
		l.Do("ana", &desk.DismissChat{Chat: n, Why: "test"})
		change(n)
		l.As("ana").PostAndFollow("/missed/restore", "chats", fmt.Sprint(n)).AssertContains(t, http.StatusOK, "Nothing was changed")
	}
}
