// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// Staff messages such as "/me waves" are rendered as actions (XEP-0245). Patron messages are
// unchanged.
func TestActions(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, _ := h.open("/me asks")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "/menu is a page"})
	line := h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "/me wvaes"}).MessageNumber
	h.as("ana", &desk.CorrectChatMessage{Chat: n, MessageNumber: line, Text: "/me waves"})
	var texts []string

	for _, e := range h.history(chat, token).Events {
		if e.Text != nil {
			texts = append(texts, *e.Text)
		}
	}

	if want := []string{"/me asks", "/menu is a page", "* Ana waves", "* Ana waves"}; !slices.Equal(texts, want) {
		t.Errorf("the events say %q, want %q", texts, want)
	}
	if text := string(h.call("GET", "/api/v1/chats/"+chat+"/transcript", token, nil).body); !strings.HasSuffix(text, "] * Ana waves\n") {
		t.Errorf("the transcript: %s", text)
	}
}
