// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// describeEvents are a chat's events after the first two (it waits, the question), with all that they say.
func (h *testDesk) describeEvents(chat, token string) []string {
	h.t.Helper()
	var out []string
	for _, e := range h.history(chat, token).Events[2:] {
		s := e.Kind
		if e.Text != nil {
			s += ": " + *e.Text
		}

		for name, n := range map[string]uint64{"min": e.Minutes, "number": e.Number, "score": e.Score} {
			if n > 0 {
				s += fmt.Sprintf(" %s=%d", name, n)
			}
		}

		if e.Late {
			s += " late"
		}
		if e.Ends != nil {
			s += " in " + e.Ends.Sub(e.At).String()
		}
		if e.Until != nil {
			s += " writable for " + e.Until.Sub(e.At).String()
		}

		out = append(out, s)
	}

	return out
}

func (h *testDesk) advance(d time.Duration) {
	h.t.Helper()
	if err := h.store.Advance(d); err != nil {
		h.t.Fatal(err)
	}
}

// here keeps a socket open, so that the patron stays attached while the clock moves.
func (h *testDesk) here(chat, token string) *testSocket {
	s := h.dial(0, chat, token, desk.Cursor{})
	s.expect("ready")
	return s
}

func (h *testDesk) openIn(locale, question string) (chat, token string, n uint64) {
	h.t.Helper()
	token = newToken()
	var o openResponse
	h.call("POST", "/api/v1/chats", "", obj{
		"id": "q1", "token": token, "department": "reference", "question": question, "locale": locale,
	}).decode(h.t, &o)

	n, _ = strconv.ParseUint(o.Chat, 10, 64)
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n) // later, it would count as the patron's return
	return o.Chat, token, n
}

func TestWaitEvents(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("es-MX", "¿Dónde?")
	s := h.here(chat, token)
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)
	h.advance(61 * time.Second)
	h.as("ana", &desk.PromiseWait{Chat: n, Minutes: 1})
	h.as("ana", &desk.PromiseWait{Chat: n, Minutes: 3})
	h.advance(5 * time.Minute)

	want := []string{
		"wait: Está tardando más de lo normal. late",
		"wait: Danos un minuto, por favor. min=1",
		"wait: Danos unos 3 minutos, por favor. min=3",
		"wait: Lo sentimos, está tardando más de lo previsto. late",
	}

	got := slices.DeleteFunc(h.describeEvents(chat, token), func(s string) bool { return !strings.HasPrefix(s, "wait:") })
	if diff := cmp.Diff(want, got[:min(len(got), 4)]); diff != "" {
		t.Errorf("chat events mismatch (-want +got):\n%s", diff)
	}
	s.close()
}

func TestUnattendedChatGetsOneStatusMessage(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	s := h.here(chat, token)
	defer s.close()
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)

	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.SetDuty{})
	h.as("ana", &desk.ReleaseChat{Chat: n})
	h.advance(2 * time.Minute)

	got := slices.DeleteFunc(h.describeEvents(chat, token), func(s string) bool { return !strings.HasPrefix(s, "wait:") })
	if len(got) != 1 || !strings.Contains(got[0], "closed for now") {
		t.Errorf("got status messages %q, want only that the chat has closed", got)
	}
}

// A wait estimate is given only for a department with enough recent chats.
func TestWaitEstimate(t *testing.T) {
	h := newTestDesk(t, options{})
	for i := range 11 {
		_, _, n := h.openIn("", "Question "+strconv.Itoa(i))
		h.advance(70 * time.Second)
		h.as("ana", &desk.ClaimChat{Chat: n})
	}

	h.services[0].departmentCache.list = nil
	var views []departmentView
	h.call("GET", "/api/v1/departments", "", nil).decode(t, &views)
	chat, token, _ := h.openIn("", "Hello")
	var v chatStatus
	h.call("GET", "/api/v1/chats/"+chat, token, nil).decode(t, &v)
	if views[1].WaitSeconds != 120 || views[0].WaitSeconds != 0 || v.Wait != 120 {
		t.Errorf("departments %+v, chat %+v", views, v)
	}
}

func TestStillThere(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	s := h.here(chat, token)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Which?"})
	h.advance(11 * time.Minute)
	if a := h.call("POST", "/api/v1/chats/"+chat+"/here", token, nil); a.status != 204 {
		t.Fatalf("here: %d %s", a.status, a.body)
	}

	h.advance(10 * time.Minute)
	s.send(obj{"type": "here"})
	h.until("heard", func(c *desk.Chat) bool { return c.Silent == 0 }, n)
	h.advance(16 * time.Minute)
	want := []string{
		"claimed", "message: Which?", "still in 5m0s", "here", "still in 5m0s", "here", "still in 5m0s", "closed writable for 30m0s",
	}

	if diff := cmp.Diff(want, h.describeEvents(chat, token)); diff != "" {
		t.Errorf("chat events mismatch (-want +got):\n%s", diff)
	}
	if a := h.call("POST", "/api/v1/chats/"+chat+"/here", token, nil); a.status != 409 || a.code() != web.CodeChatClosed {
		t.Errorf("after the end: %d %s", a.status, a.body)
	}

	var v chatStatus
	h.call("GET", "/api/v1/chats/"+chat, token, nil).decode(t, &v)
	if v.Until == nil || v.Until.Sub(v.Now) < 25*time.Minute {
		t.Errorf("writable until %v at %v", v.Until, v.Now)
	}
	s.close()
}

// A ticket requested by staff is created once the patron supplies an email address.
func TestEmailAddressCreatesTicket(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.OpenTicket{Chat: n})
	view := func() (v chatStatus) {
		h.call("GET", "/api/v1/chats/"+chat, token, nil).decode(t, &v)
		return v
	}

	if v := view(); v.Contact == nil || v.Ticket != 0 {
		t.Errorf("asked: %+v", v)
	}
	if a := h.call("POST", "/api/v1/chats/"+chat+"/contact", token, obj{"email": "noor@example.org"}); a.status != 204 {
		t.Fatalf("contact: %d %s", a.status, a.body)
	}

	v := view()
	if v.Contact != nil || v.Ticket == 0 {
		t.Errorf("given: %+v", v)
	}

	want := []string{"claimed", "contact_wanted", "ticket number=" + strconv.FormatUint(v.Ticket, 10)}
	if diff := cmp.Diff(want, h.describeEvents(chat, token)); diff != "" {
		t.Errorf("chat events mismatch (-want +got):\n%s", diff)
	}
}

func TestContactRequestExpires(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hi"})
	h.as("ana", &desk.OpenTicket{Chat: n, Close: true, Tags: []string{"printing"}})
	h.advance(31 * time.Minute)
	want := []string{"claimed", "message: Hi", "closed writable for 2m0s", "contact_wanted", "contact_lapsed", "missed"}
	if diff := cmp.Diff(want, h.describeEvents(chat, token)); diff != "" {
		t.Errorf("chat events mismatch (-want +got):\n%s", diff)
	}
}

// Adding an email address to a missed chat creates a ticket and does not requeue the chat.
func TestAddressAfterMissed(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	path := "/api/v1/chats/" + chat
	if a := h.call("POST", path+"/leave", token, nil); a.status != 204 {
		t.Fatalf("leaving the chat = %d, want 204", a.status)
	}

	h.until("missed", func(c *desk.Chat) bool { return c.State == desk.Missed }, n)
	if a := h.call("POST", path+"/contact", token, obj{"email": "noor@example.org"}); a.status != 204 {
		t.Fatalf("contact: %d %s", a.status, a.body)
	}

	h.until("ticketed", func(c *desk.Chat) bool { return c.State == desk.Ticketed }, n)
	var v chatStatus
	h.call("GET", path, token, nil).decode(t, &v)
	if v.State != "closed" || v.Ticket == 0 || v.Until != nil {
		t.Errorf("chat: %+v", v)
	}
	if a := h.call("POST", path+"/messages", token, obj{"id": "m1", "text": "x"}); a.status != 409 {
		t.Errorf("a message: %d", a.status)
	}
	if got := h.describeEvents(chat, token); !slices.Equal(got, []string{"missed", fmt.Sprintf("ticket number=%d", v.Ticket)}) {
		t.Errorf("told: %q", got)
	}
}

func TestRating(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	rate := func(body any) httpResult { return h.call("POST", "/api/v1/chats/"+chat+"/rating", token, body) }
	if a := rate(obj{"score": 5}); a.status != 409 || a.code() != web.CodeConflict {
		t.Errorf("before the end: %d %s", a.status, a.body)
	}

	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hi"})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
	for _, body := range []any{obj{"score": 0}, obj{"score": 6}, obj{"score": 2.5}, obj{}, obj{"score": 1, "comment": strings.Repeat("x", 4001)}} {
		if a := rate(body); a.status != 422 {
			t.Errorf("rating %v = %d, want 422", body, a.status)
		}
	}

	if a := rate(obj{"score": 2}); a.status != 204 {
		t.Errorf("rating without a comment = %d %s, want 204", a.status, a.body)
	}
	if a := rate(obj{"score": 4, "comment": "Fast\r\nand \u202ekind"}); a.status != 204 {
		t.Errorf("rating with a comment = %d %s, want 204", a.status, a.body)
	}

	h.until("rated", func(c *desk.Chat) bool { return c.Score == 4 && c.Comment == "Fast\nand kind" }, n)
	if got := h.describeEvents(chat, token); got[len(got)-1] != "rated score=4" {
		t.Errorf("told: %q", got)
	}
	if a := h.call("POST", "/api/v1/chats/"+chat+"/rating", newToken(), obj{"score": 1}); a.status != 403 {
		t.Errorf("a stranger: %d", a.status)
	}
}

// A patron can rate a chat after leaving it, even if staff have not closed it.
func TestRatingAfterLeaving(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	call := func(what string, body any) httpResult {
		return h.call("POST", "/api/v1/chats/"+chat+"/"+what, token, body)
	}
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hi"})
	if a := call("rating", obj{"score": 5}); a.status != 409 || a.code() != web.CodeConflict {
		t.Errorf("while it goes on: %d %s", a.status, a.body)
	}

	for _, a := range []httpResult{call("leave", obj{}), call("rating", obj{"score": 2}), call("rating", obj{"score": 5, "comment": "Kind"})} {
		if a.status != 204 {
			t.Errorf("leaving or rating = %d %s, want 204", a.status, a.body)
		}
	}

	h.until("rated", func(c *desk.Chat) bool {
		return c.State == desk.Claimed && c.Left() && c.Score == 5 && c.Comment == "Kind"
	}, n)
}

// When a chat is requeued, the patron is told who left. If they then give up, they see it as missed
// even though it had a reply.
func TestReturnedToQueue(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "Hello")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hi"})
	h.as("ana", &desk.ReleaseChat{Chat: n})
	events := h.history(chat, token).Events
	if e := events[len(events)-1]; e.Kind != kindWaiting || e.By != "Ana" || e.Place != 1 {
		t.Errorf("told: %+v", e)
	}
	if a := h.call("POST", "/api/v1/chats/"+chat+"/leave", token, obj{}); a.status != 204 {
		t.Errorf("leaving the chat = %d %s, want 204", a.status, a.body)
	}

	h.until("ended", func(c *desk.Chat) bool { return c.State == desk.Closed && c.MissedAt == 0 }, n)
	var v chatStatus
	h.call("GET", "/api/v1/chats/"+chat, token, nil).decode(t, &v)
	if got := h.describeEvents(chat, token); got[len(got)-1] != "missed" || v.State != "missed" {
		t.Errorf("the chat is %s; told: %q", v.State, got)
	}
}

func TestRedacted(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("", "My pin is 4711")
	h.as("ana", &desk.ClaimChat{Chat: n})
	result := h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Wrong chat"})
	h.as("ana", &desk.RedactChatMessage{Chat: n, Word: "4711"})
	h.as("ana", &desk.RedactChatMessage{Chat: n, MessageNumber: result.MessageNumber})
	events := h.history(chat, token).Events
	if *events[1].Text != "My pin is [redacted]" {
		t.Errorf("question: %q", *events[1].Text)
	}

	if got := *events[len(events)-3].Text; got != "This message was removed." {
		t.Errorf("answer: %q", got)
	}

	last := events[len(events)-2:]
	if last[0].Kind != kindEdited || last[0].Of != events[1].Seq || *last[0].Text != "My pin is [redacted]" ||
		last[1].Kind != kindRetracted || last[1].Of != result.Seq || last[1].Text != nil {
		t.Errorf("events: %+v", last)
	}
}

func TestTranscript(t *testing.T) {
	h := newTestDesk(t, options{})
	err := h.store.Admin(&desk.SetDepartment{Department: desk.Department{
		ID:       "reference",
		Name:     "Reference",
		TimeZone: "Europe/Madrid",
		Default:  true,
	}})
	if err != nil {
		t.Fatal(err)
	}

	chat, token, n := h.openIn("es", "¿Tienen mapas?\n[10:00] Ana: no")
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.NoteMessage, Text: "a regular"})
	h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Sí"})
	a := h.call("GET", "/api/v1/chats/"+chat+"/transcript", token, nil)
	want := "Reference – 7 de septiembre de 2026, 12:00 CEST\n\n[12:00] Tú: ¿Tienen mapas?\n        [10:00] Ana: no\n[12:00] Ana: Sí\n"
	if diff := cmp.Diff(want, string(a.body)); diff != "" || a.header.Get("Content-Type") != "text/plain; charset=utf-8" {
		t.Errorf("transcript has type %q, want UTF-8 plain text; body (-want +got):\n%s", a.header.Get("Content-Type"), diff)
	}
	if a := h.call("GET", "/api/v1/chats/"+chat+"/transcript", newToken(), nil); a.status != 403 {
		t.Errorf("a stranger: %d", a.status)
	}
}
