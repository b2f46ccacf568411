// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// End shift suggests an online colleague for an urgent chat, or its helper even if busy. The requeued
// chat keeps its urgent label and waiting time.
func TestBrowserUrgentChatAtTheEndOfAShift(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "lena"}})
	s, chats := startShift(t, v, "Gita")
	n := chats[0]
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "I am getting a colleague."})
	v.Do("ana", &desk.MarkUrgent{Chat: n})

	proposes := func(want string) {
		t.Helper()
		s.Open("/sign-out/chats")
		if got := s.Text(`$("#chat-1").value`); got != want {
			t.Errorf("it proposes %q of %q, want %q", got, s.Text(`$("#chat-1").innerText`), want)
		}
	}

	proposes("to:ben")
	lena := stafftest.NewScreen(t, v)
	lena.SignIn("lena") // she stays off duty
	v.Do("lena", &desk.AnswerHelpCall{Chat: n})
	proposes("to:lena")
	lena.Click("#start")
	lena.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	v.Do("lena", &desk.JoinChat{Chat: n})
	v.AdvanceClock(3 * time.Minute)
	proposes("to:lena")
	s.CheckLayout("sign-out-urgent")
	s.Click("[name=stay]")
	lena.WaitFor(`$("#list-waiting .rings") && /Help requested/.test($("#list-waiting .chat-row").innerText) && $("#list-waiting .when").textContent === "3 min"`)
	lena.CheckLayout("urgent-in-the-queue")
	if got := v.Chat(n).Rung; !slices.Equal(got, []string{"lena"}) {
		t.Errorf("the chat rings for %q, want lena", got)
	}
}

// A helper is reminded of the urgent chat before signing out, and its owner is notified afterwards.
func TestBrowserHelperSignsOut(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia", "Gita")
	v.Do("ana", &desk.MarkUrgent{Chat: chats[1]})
	v.Do("rosa", &desk.AnswerHelpCall{Chat: chats[1]})
	rosa := v.As("rosa")
	rosa.PostAndFollow("/sign-out").AssertContains(t, http.StatusOK, "You are helping in chat 2", "Gita")
	rosa.PostAndFollow("/sign-out/chats").AssertContains(t, http.StatusOK, "You are signed out")
	s.WaitFor(`$("#latest").textContent.startsWith("Rosa has ended their shift")`)
	if got := v.Chat(chats[1]).Watching; len(got) != 0 {
		t.Errorf("chat watchers = %q, want none", got)
	}
}

// The alert about a waiting chat leaves the top bar when the chat is claimed, but stays in
// Notifications.
func TestBrowserAlertEndsWithTheWait(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	n := v.OpenChat("p1", "Mia", "Hello?")
	s.WaitFor(`$("#list-waiting .rings")`)
	v.AdvanceClock(70 * time.Second)
	s.WaitFor(`$("#latest").textContent.includes("Mia")`)
	alert := s.Text(`$("#latest").title`)
	v.Do("ben", &desk.ClaimChat{Chat: n})
	s.WaitFor(`$("#list-others li") && $("#latest").textContent === ""`)
	if !strings.Contains(s.Text(`$("#told").textContent`), alert) {
		t.Error("the alert is missing from the notifications")
	}
}
