// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// follow opens a chat on a new page of an account.
func follow(v *stafftest.Live, account string, chat uint64) *stafftest.BoardClient {
	page := v.OpenBoard(v.Session(account), nil)
	page.Send(stafftest.Object{"type": "open", "chat": chat})
	page.WaitFor("chat")
	return page
}

// mentions returns a WaitFor condition that matches frames with a text anywhere in them.
func mentions(text string) func(stafftest.Object) bool {
	return func(f stafftest.Object) bool { return strings.Contains(fmt.Sprint(f), text) }
}

// Rosa is an admin outside the department, so none of the chat's events is addressed to her.
func TestReadersFollowColleaguesChat(t *testing.T) {
	for _, reader := range []string{"lena", "rosa"} {
		t.Run(reader, func(t *testing.T) {
			v := stafftest.NewLive(t)
			chat := v.OpenChat("p1", "Mia", "My PIN is swordfish")
			v.Do("ana", &desk.ClaimChat{Chat: chat})
			page := follow(v, reader, chat)

			reply := v.Do("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Please keep it secret."})
			last := v.PostAsPatron("p1", chat, "l3", "Oops")
			if f := page.WaitFor("chat", mentions("Oops")); f["reset"] != nil || mentions("swordfish")(f) {
				t.Errorf("update = %v, want only new messages", f)
			}
			page.Send(stafftest.Object{"type": "got", "chat": chat, "seq": last.Seq})

			v.Do("ana", &desk.RedactChatMessage{Chat: chat, Word: "swordfish"})
			if f := page.WaitFor("chat", mentions("My PIN is")); mentions("swordfish")(f) {
				t.Errorf("update = %v, want the PIN redacted", f)
			}

			audit := &stafftest.DepartmentData{Library: v.Library}
			v.Eventually("there is one audit entry", func() bool { return audit.AuditCount(reader) == 1 })
			if slices.ContainsFunc(page.Past, stafftest.Has("type", "line")) {
				t.Errorf("frames = %v, want no line, which would alert the reader", page.Past)
			}
			if c := v.Chat(chat); c.Shown != 0 || c.Received != 0 {
				t.Errorf("the patron's receipts are at %d and %d, want none", c.Received, c.Shown)
			}

			owner := follow(v, "ana", chat)
			owner.Send(stafftest.Object{"type": "got", "chat": chat, "seq": reply.Seq})
			owner.Send(stafftest.Object{"type": "say", "id": "close-001", "chat": chat, "text": "!close renewals"})
			if a := owner.Answer("close-001"); a["refused"] != string(desk.NewerMessage) {
				t.Errorf("closing = %v, want a refusal because Ana has not seen the last message", a)
			}
		})
	}
}

func TestFollowingEndsWithAccess(t *testing.T) {
	v := stafftest.NewLive(t)
	chat := v.OpenChat("p1", "Mia", "Hello?")
	trainee := follow(v, "tia", chat)
	colleague := follow(v, "ben", chat)

	v.Do("ana", &desk.ClaimChat{Chat: chat})
	v.PostAsPatron("p1", chat, "l2", "A private matter")
	trainee.WaitFor("gone")
	colleague.WaitFor("chat", mentions("A private matter"))

	v.Do("ana", &desk.MarkUrgent{Chat: chat})
	v.PostAsPatron("p1", chat, "l3", "An urgent matter")
	colleague.WaitFor("gone")

	for text, page := range map[string]*stafftest.BoardClient{"private matter": trainee, "urgent matter": colleague} {
		if slices.ContainsFunc(page.Past, mentions(text)) {
			t.Errorf("frames = %v, want none with %q", page.Past, text)
		}
	}
}

func TestBrowserFollowingIsSilent(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	chat := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ben", &desk.ClaimChat{Chat: chat})
	s, _ := startShift(t, v)
	s.Click(fmt.Sprintf(`#list-others [data-chat="%d"]`, chat))
	s.WaitFor(`$("#pane-lines").textContent.includes("Hello?")`)

	s.Run(`document.hasFocus = () => false`)
	v.PostAsPatron("p1", chat, "l2", "Any maps?")
	s.WaitFor(`$("#pane-lines").textContent.includes("Any maps?")`)
	if s.EvalBool(`document.title.startsWith("(") || ` + soundPlayed) {
		t.Error("a message in a colleague's chat counts as unread or played a sound")
	}

	v.Do("ana", &desk.JoinChat{Chat: chat})
	v.PostAsPatron("p1", chat, "l3", "Or atlases?")
	s.WaitFor(`document.title.startsWith("(1)") && ` + soundPlayed)
}

// The server limits how many chats a page follows, and how quickly it may open them.
func TestBrowserEveryOpenedChatIsFollowed(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)

	var chats []uint64
	for i := range 26 {
		chats = append(chats, v.OpenChat(fmt.Sprint("p", i), "", "Hello?"))
		v.Do("ana", &desk.ClaimChat{Chat: chats[i]})
	}
	s.WaitFor(`all("#list-mine [data-chat]").length === 26`)
	s.Run(`[1, 2, 3].forEach(() => all("#list-mine .chat-row").forEach((row) => row.click()))`)

	open := slices.IndexFunc(chats, func(n uint64) bool { return s.Text(`$("#pane-number").textContent`) == fmt.Sprint(n, " ") })
	v.PostAsPatron(fmt.Sprint("p", open), chats[open], "l2", "Any maps?")
	s.WaitFor(`/Hello\?.*Any maps\?/.test($("#pane-lines").textContent)`)
}
