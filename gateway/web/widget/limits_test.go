// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"fmt"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

func assertStatus(t *testing.T, what string, got httpResult, want int) {
	t.Helper()
	if got.status != want {
		t.Errorf("%s: got %d %.200s, want %d", what, got.status, got.body, want)
	}
}

// openClaimed opens a chat that ana has claimed. It returns the chat's API path too.
func (h *testDesk) openClaimed() (number uint64, path, token string) {
	h.t.Helper()
	chat, token, _ := h.open("Hello")
	number, _ = strconv.ParseUint(chat, 10, 64)
	h.as("ana", &desk.ClaimChat{Chat: number})
	return number, "/api/v1/chats/" + chat, token
}

func TestEveryRouteEnforcesBodyLimit(t *testing.T) {
	h := newTestDesk(t, options{})
	s := h.services[0]
	fill := strings.NewReplacer("{$}", "", "{department}", "reference")

	for prefix, table := range map[string][]route{apiPath: s.apiRoutes(), "": s.pageRoutes()} {
		for _, rt := range table {
			target := "http://localhost" + prefix + fill.Replace(rt.path)
			r := httptest.NewRequestWithContext(t.Context(), post, target, bytes.NewReader(make([]byte, rt.body.Max+1)))
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			w := httptest.NewRecorder()
			s.server.Handler().ServeHTTP(w, r)

			assertStatus(t, rt.path, httpResult{status: w.Code, body: w.Body.Bytes()}, 413)
		}
	}
}

func TestChatUpdatesAreRateLimited(t *testing.T) {
	for _, call := range []string{"contact", "leave", "here", "typing"} {
		t.Run(call, func(t *testing.T) {
			h := newTestDesk(t, options{limits: Limits{Messages: 2, MessageEvery: time.Hour}})
			number, path, token := h.openClaimed()

			for _, want := range []int{204, 204, 429} {
				assertStatus(t, call, h.call(post, path+"/"+call, token, obj{"name": "Noor"}), want)
			}
			assertStatus(t, "message", h.call(post, path+"/messages", token, obj{"id": "m", "text": "Hi"}), 201)

			other, otherToken, _ := h.open("From the same network")
			assertStatus(t, "another chat", h.call(post, "/api/v1/chats/"+other+"/"+call, otherToken, obj{}), 204)

			if call == "contact" {
				return // it has no frame
			}
			socket := h.dial(0, fmt.Sprint(number), token, desk.Cursor{})
			defer socket.close()
			socket.send(obj{"type": call})
			frame, open := socket.next()
			for open && frame.Type != "error" {
				frame, open = socket.next()
			}
			if frame.Code != web.CodeThrottled {
				t.Errorf("socket: got %+v, want throttled", frame)
			}
		})
	}
}

func TestVotesOnUnknownFAQsAreLimited(t *testing.T) {
	h := newTestDesk(t, options{})
	h.store.Refuse(&desk.Error{Code: desk.NoQuorum}) // an attempt to commit would get 503

	for i := range 500 {
		got := h.call(post, fmt.Sprintf("/api/v1/faqs/none-%d/vote", i), "", obj{"up": true})
		if got.status == 429 {
			return
		}
		assertStatus(t, "vote", got, 404)
	}
	t.Error("got no 429 in 500 votes")
}

func TestBannedPatronCannotReachStaff(t *testing.T) {
	h := newTestDesk(t, options{})
	number, path, token := h.openClaimed()
	h.as("ana", &desk.BanPatron{Chat: number})
	hints, stop := h.hints.Subscribe(number)
	defer stop()

	for call, body := range map[string]obj{
		"contact":  {"name": "An insult", "email": "insult@example.org"},
		"rating":   {"score": 1, "comment": "An insult"},
		"messages": {"id": "m", "text": "An insult"},
		"here":     {},
	} {
		assertStatus(t, call, h.call(post, path+"/"+call, token, body), 409)
	}
	assertStatus(t, "file", h.upload(fmt.Sprint(number), token, "f", "insult.txt", "x"), 409)

	assertStatus(t, "typing", h.call(post, path+"/typing", token, obj{"on": true}), 204)
	if len(hints) != 0 {
		t.Errorf("got %d typing notifications, want none", len(hints))
	}

	var status chatStatus
	h.call(get, path, token, nil).decode(t, &status)
	if !status.NoRating {
		t.Error("got no_rating false, want true")
	}
}

func TestChatAddressesShareTheQuestionLimit(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{Questions: 2, QuestionEvery: time.Hour}})
	open := func(token, email string) httpResult {
		body := obj{"id": "q", "token": token, "department": "reference", "question": "Hi", "email": email}
		return h.call(post, "/api/v1/chats", "", body)
	}
	number, path, token := h.openClaimed()
	contact := func(email string) httpResult { return h.call(post, path+"/contact", token, obj{"email": email}) }

	first := newToken()
	assertStatus(t, "mistyped address", open(newToken(), "nobody"), 422)
	assertStatus(t, "first address", open(first, "a@example.org"), 201)
	assertStatus(t, "second address", open(newToken(), "b@example.org"), 201)
	assertStatus(t, "retry", open(first, "a@example.org"), 200)
	assertStatus(t, "third address", open(newToken(), "c@example.org"), 429)
	assertStatus(t, "no address", open(newToken(), ""), 201)
	assertStatus(t, "address after opening", contact("c@example.org"), 429)

	question := obj{"id": "q", "department": "reference", "question": "Hi", "email": "c@example.org"}
	assertStatus(t, "question", h.call(post, "/api/v1/questions", "", question), 429)

	h.as("ana", &desk.PostChatMessage{Chat: number, Kind: desk.TextMessage, Text: "What is your address?"})
	assertStatus(t, "address after an answer", contact("c@example.org"), 204)
	assertStatus(t, "same address", contact("c@example.org"), 204)
	assertStatus(t, "another address", contact("d@example.org"), 429)
}

func TestMaximumChatLength(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{ChatLength: 3, Messages: 3, MessageEvery: time.Nanosecond}})
	number, path, token := h.openClaimed()
	send := func(id string) httpResult { return h.call(post, path+"/messages", token, obj{"id": id, "text": "x"}) }

	assertStatus(t, "second message", send("m2"), 201)
	assertStatus(t, "third message", send("m3"), 201)
	assertStatus(t, "retry", send("m3"), 200)
	assertStatus(t, "fourth message", send("m4"), 422)
	assertStatus(t, "file", h.upload(fmt.Sprint(number), token, "f", "a.txt", "x"), 422)

	reopen := obj{"id": "q2", "token": token, "department": "reference", "question": "x"}
	assertStatus(t, "opening again", h.call(post, "/api/v1/chats", "", reopen), 422)

	h.as("ana", &desk.PostChatMessage{Chat: number, Kind: desk.TextMessage, Text: "Staff can still answer."})
}
