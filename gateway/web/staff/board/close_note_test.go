// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const noteWarning = "Pia can't see your notes, and has had no reply to “And the atlas?”"

// playChat lets Pia's chat go on after Ana's first reply.
func playChat(v *stafftest.Live, steps string) uint64 {
	chat := v.OpenChat("p1", "Pia", "Do you have maps?")
	v.Do("ana", &desk.ClaimChat{Chat: chat})
	v.Do("ana", &desk.PostChatMessage{Chat: chat, Text: "On the second floor."})

	for i, step := range strings.Fields(steps) {
		switch step {
		case "note":
			v.Do("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: fmt.Sprint("Note ", i)})
		case "colleague":
			v.Do("lena", &desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: fmt.Sprint("Note ", i)})
		case "reply":
			v.Do("ana", &desk.PostChatMessage{Chat: chat, Text: fmt.Sprint("Reply ", i)})
		case "thanks":
			v.PostAsPatron("p1", chat, fmt.Sprint("l", i), "Thanks, bye")
		case "question":
			v.PostAsPatron("p1", chat, fmt.Sprint("l", i), "And the atlas?")
		case "ticket":
			v.Do("ana", &desk.OpenTicket{Chat: chat, Email: "pia@patron.example", Answer: "It is on its way."})
		case "leave":
			v.DoAsPatron("p1", &desk.LeaveChat{Chat: chat})
		}
	}
	return chat
}

func TestCloseWarnsOfAnswerInNote(t *testing.T) {
	for steps, want := range map[string]bool{
		"note question note":           true,
		"question note note":           true,
		"thanks note question note":    true,
		"thanks note":                  false,
		"note note question":           false,
		"note note":                    false,
		"note reply question note":     false,
		"note question note reply":     false,
		"colleague question note":      false,
		"note note question colleague": false,
		"note question note ticket":    false,
	} {
		t.Run(steps, func(t *testing.T) {
			v := stafftest.NewLive(t)
			page := v.As("ana").Get(fmt.Sprintf("/chats/%d/do/close", playChat(v, steps)))

			page.AssertContains(t, http.StatusOK, "Close chat")
			if got := strings.Contains(page.Text(), "see your notes"); got != want {
				t.Errorf("warns = %t, want %t", got, want)
			}
			if want {
				page.AssertContains(t, http.StatusOK, noteWarning)
			}
		})
	}
}

func TestBrowserAnsweredWarnsOfAnswerInNote(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	chat := playChat(v, "note question note leave")
	v.Do("ana", &desk.TagChat{Chat: chat, Tags: []string{"renewals"}})

	ana := v.As("ana")
	ana.Get(ana.Get(fmt.Sprint("/chats/", chat)).LinkTo("Answered")).AssertContains(t, http.StatusOK, noteWarning)

	const warns = `$("dialog[open]")?.textContent.includes("` + noteWarning + `")`
	s.WaitFor(`$("#wrap-up button[value=close]")`)
	s.Click("#wrap-up button[value=close]")
	s.WaitFor(warns)
	s.Click("dialog[open] .quiet")
	s.WaitFor(`!$("dialog[open]")`)

	s.Click("#list-mine .chat-row")
	s.WaitFor(`$("#pane-answered").checkVisibility()`)
	s.Click("#pane-answered")
	s.WaitFor(warns)
	s.CheckLayout("close-answer-in-note")

	s.Click("dialog[open] .main")
	v.Eventually("the chat is closed", func() bool { return v.Chat(chat).State == desk.Closed })
}
