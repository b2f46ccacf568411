// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestTranscriptMenu(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Where is it?")
	assertMenu := func(want string) {
		t.Helper()
		var names []string
		for _, m := range regexp.MustCompile(`class="choice" href="/chats/\d+/do/(\w+)`).FindAllStringSubmatch(l.As("ana").Get(session.ChatURL(n)).Body, -1) {
			names = append(names, m[1])
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("menu = %q, want %q", got, want)
		}
	}

	l.Do("ana", &desk.ClaimChat{Chat: n})
	assertMenu("transfer close note tag release name email urgent ban redact")

	l.Do("ana", &desk.PostChatMessage{Chat: n, Text: "Upstairs."})
	l.Do("ana", &desk.CloseChat{Chat: n, Tags: []string{"renewals"}, Force: true})
	assertMenu("note tag name email redact undo reopen untag")
	l.AdvanceClock(time.Hour)
	assertMenu("note tag name email redact reopen untag")
}
