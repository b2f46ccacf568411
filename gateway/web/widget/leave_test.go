// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strconv"
	"testing"

	"refdesk/cluster/desk"
)

func TestLateLeave(t *testing.T) {
	for _, level := range []uint64{desk.Floor, desk.Level} {
		h := newTestDesk(t, options{level: level})
		chat, token, n := h.openIn("en", "Maps?")
		path := "/api/v1/chats/" + chat
		for i := range 2 {
			assertStatus(t, "message", h.call(post, path+"/messages", token, obj{"id": strconv.Itoa(i), "text": "Hello?"}), http.StatusCreated)
		}

		assertStatus(t, "without seen", h.call(post, path+"/leave", token, obj{"sent_since": 2}), http.StatusUnprocessableEntity)
		assertStatus(t, "negative", h.call(post, path+"/leave", token, obj{"seen": -1}), http.StatusUnprocessableEntity)
		assertStatus(t, "unknown message", h.call(post, path+"/leave", token, obj{"seen": 0, "sent_since": 1}), http.StatusConflict)
		if h.chatRecord(n).Left() {
			t.Fatalf("level %d: a refused request ended the chat", level)
		}

		for range 2 {
			assertStatus(t, "known messages", h.call(post, path+"/leave", token, obj{"seen": 0, "sent_since": 2}), http.StatusNoContent)
		}
		if !h.chatRecord(n).Left() {
			t.Errorf("level %d: the chat goes on", level)
		}
	}
}

func TestMessageSaysWhatWasSeen(t *testing.T) {
	for name, tc := range map[string]struct {
		body    obj
		emailed bool
	}{
		"nothing":      {obj{"seen": 0}, true},
		"does not say": {obj{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, options{})
			chat, token, n := h.openIn("en", "Maps?")
			h.as("ana", &desk.ClaimChat{Chat: n})
			h.as("ana", &desk.SetContact{Chat: n, Email: "mia@patron.example"})
			h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Upstairs."})

			tc.body["id"] = "m"
			tc.body["text"] = "Hello?"
			assertStatus(t, "message", h.call(post, "/api/v1/chats/"+chat+"/messages", token, tc.body), http.StatusCreated)
			assertStatus(t, "leave", h.call(post, "/api/v1/chats/"+chat+"/leave", token, obj{"seen": 0}), http.StatusNoContent)

			until, err := desk.Read(t.Context(), h.store, desk.NodeActor("test"), func(rd desk.Reader) (desk.Time, error) {
				_, _, until, err := rd.RepliesByMail(n)
				return until, err
			})
			if got := until != 0; err != nil || got != tc.emailed {
				t.Errorf("an email is scheduled: got %t, %v, want %t", got, err, tc.emailed)
			}
		})
	}
}
