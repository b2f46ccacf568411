// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strconv"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestTypingPatronIsNotSilent(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, _ := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Which book?"})

	for range 3 {
		if err := h.store.Advance(11 * time.Minute); err != nil {
			t.Fatal(err)
		}
		assertStatus(t, "typing", h.call("POST", "/api/v1/chats/"+chat+"/typing", token, obj{"on": true}), 204)
	}

	if got := h.lastChat(desk.Claimed); got != n {
		t.Errorf("open chat = %d, want %d", got, n)
	}
}
