// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// Staff pages render "/me waves" as an action, as the widget does.
func TestActions(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Hello?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	l.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "/me waves"})
	l.As("ana").Get(session.ChatURL(n)).AssertContains(t, http.StatusOK, "* Ana waves")
}
