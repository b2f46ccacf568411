// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"reflect"
	"strings"
	"testing"

	"refdesk/gateway/console"
)

var update = flag.Bool("update", false, "write the files that tests compare with")

const samplesFile = "../../ui/src/board/samples.ts"

// TestBoardSamples checks that samples.ts has a fully populated sample of every server frame, which
// tsc compares with wire.ts. Run it with -update to regenerate the file.
func TestBoardSamples(t *testing.T) {
	r := sampleRow()
	rows := []*row{&r}
	b := &board{
		summary: summary{
			Now:     1,
			Me:      selfStatus{"ana", "Ana", "operator", "on", 1, "Your shifts: 9:00.", "your department is closed", 0},
			Missed:  1,
			Urgent:  1,
			Tickets: 1,
			Total:   listTotals{1, 1, 1, 1},
		},
		Waiting:     rows,
		Mine:        rows,
		Offered:     rows,
		Others:      rows,
		ToTag:       rows,
		Colleagues:  []*colleague{{"ben", "Ben", "on", 1}},
		Departments: []*department{{"reference", "Reference", "online", 1, 1}},
	}

	other := &row{Chat: 41}
	was := &board{
		Waiting:     []*row{other},
		Mine:        []*row{other},
		Offered:     []*row{other},
		Others:      []*row{other},
		ToTag:       []*row{other},
		Colleagues:  []*colleague{{Account: "cleo"}},
		Departments: []*department{{ID: "maps"}},
	}

	c := diffBoards(was, b)
	h := &chatState{
		AddressNotice: "Replies in ticket 43 go to mia@example.org.",

		Chat: 42, Who: "Mia", Email: "mia@example.org", Verified: true, Department: "Reference", State: "claimed", Owner: "Ana", Mine: true, Writable: true,
		Fields: []fieldValue{{Label: "READ scale", Value: "3"}},
		Joined: []string{"Ben"}, Tags: []string{"printing"}, Page: "/", PageURL: "https://library.example/", PageTitle: "Start", Opened: 1,
		Claimed: 1, Waits: 1, Promised: 1, Idle: true, Ended: 1, Gone: true, Left: "Mia has left the chat.", MailAt: 1, Received: 1, Shown: 1, OfferTo: "Ben", Ticket: 57, TeamTicket: 57, Pending: true, NotKept: "The patron asked not to keep this chat.", Profile: "/libraries/north/card", Urgent: "Ben called for help", Held: "!colse", Lines: 1, foreign: true, quietTicket: true,
		TypedEmails: []string{"mia@uni.example"},
		Zone:        "Europe/Dublin",
		ReadsOnly:   true,
		Earlier:     []earlierHeld{{N: 1, Text: "!clsoe"}},
		Commands:    []command{{"close", "Close chat"}},
	}

	l := chatMessage{N: 1, Seq: 7, At: 1, From: "staff", By: "Ana", Mine: true, Note: true, ID: "m1", Text: "a.pdf", Redacted: true, CardMasked: true, Removable: true, File: &file{"https://files.desk.example/f/x/a.pdf", "a.pdf", "application/pdf", 1}}
	assertAllFieldsSet(t, *b, b.summary, *c, *h, l, r, *l.File)
	form := newFormView("tag", console.Form{Title: "Tag", Instructions: "Tags it.", Fields: []console.Field{
		{
			Var:      "tags",
			Label:    "Tags",
			Type:     console.ListMulti,
			Values:   []string{"a"},
			Options:  []console.Option{{Label: "A", Value: "a"}},
			Required: true,
		},
	}})

	frames := []serverFrame{
		{Type: "ready", Epoch: 1, Seq: 7, Reset: true, Show: "online"},
		{Type: "show", Show: "away"},
		{Type: "board", Board: b},
		{Type: "changes", Changes: c},
		{Type: "chat", Chat: 42, Seq: 7, Reset: true, Head: h, Lines: []chatMessage{l}},
		{Type: "head", Chat: 42, Head: h},
		{Type: "gone", Chat: 42, Text: "Not here."},
		{Type: "line", Seq: 7, Chat: 42, Line: &l},
		{Type: "seen", Chat: 42, Seq: 7, Shown: true},
		{Type: "read", Chat: 42, Seq: 7},
		{Type: "held", Seq: 7, At: 1, Held: []heldText{{Chat: 42, ID: "m2", Text: "!colse", At: 1, Expires: 2}}},
		{Type: "dropped", Seq: 7, Chat: 42},
		{Type: "ring", Seq: 7, Chat: 42, Text: "42 Mia"},
		{Type: "ring", Seq: 7, Chat: 42, Text: "URGENT: Ben needs your help in chat 42.", Urgent: true},
		{Type: "answered", Seq: 7, Chat: 42, By: "Ben"},
		{Type: "message", Seq: 7, By: "Ben", From: "ben", Text: "About 42 Mia: which floor?", Chat: 42},
		{
			Type:   "told",
			Seq:    7,
			Chat:   42,
			Text:   "Ben has joined 42.",
			Link:   "/chats/42",
			Label:  "Open chat 42",
			Button: &command{"still", "Ask"},
			Alert:  true,
		},
		{Type: "typing", Chat: 42, On: true},
		{Type: "typing", Chat: 42},
		{Type: "writing", Ticket: 57, By: "Ben", Seconds: 30},
		{Type: "writing", Ticket: 57, By: "Ben"},
		{Type: "form", ID: "form-0001", Chat: 42, Form: form},
		{
			Type: "answer",
			ID:   "say-00001",
			Chat: 42,
			Answer: &answer{
				Command: "note",
				Posted:  true,
				Note:    true,
				Held:    true,
				Refused: "conflict",
				Text:    "x",
				Chat:    42,
				Seq:     7,
				Line:    1,
				Steps:   []step{{"Add it", "!email ADDRESS", "email"}},
				Confirm: form,
			},
		},
		{Type: "error", ID: "say-00001", Code: "throttled", Text: "Wait.", RetryAfter: 1},
		{Type: "pong"},
	}

	var out strings.Builder
	out.WriteString("// SPDX-License-Identifier: Apache-2.0\n\n// Written by TestBoardSamples of gateway/web/staff/board: one sample of everything that the server sends to the board. tsc\n" +
		"// compares them with the types; nothing else reads this file.\n\nimport type { Sent } from \"./wire\";\n\nexport const frames: Sent[] = [\n")
	for _, f := range frames {
		var buf bytes.Buffer
		enc := json.NewEncoder(&buf)
		enc.SetEscapeHTML(false)
		if err := enc.Encode(f); err != nil {
			t.Fatal(err)
		}
		out.WriteString("  " + strings.TrimSpace(buf.String()) + ",\n")
	}

	out.WriteString("];\n")
	if *update {
		if err := os.WriteFile(samplesFile, []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	if got, err := os.ReadFile(samplesFile); err != nil || string(got) != out.String() {
		t.Errorf("%s is out of date; run go test -update (%v)", samplesFile, err)
	}
}

// assertAllFieldsSet fails the test for a field that a sample leaves out: tsc would not see it.
func assertAllFieldsSet(t *testing.T, samples ...any) {
	t.Helper()
	for _, s := range samples {
		v := reflect.ValueOf(s)
		for i := range v.NumField() {
			if v.Field(i).IsZero() {
				t.Errorf("the sample of %s has no %s", v.Type().Name(), v.Type().Field(i).Name)
			}
		}
	}
}

func sampleRow() row {
	return row{
		Chat:       42,
		Who:        "Mia",
		Department: "Reference",
		State:      "waiting",
		Owner:      "Ana",
		OwnerGone:  true,
		From:       "Ben",
		Since:      1,
		Text:       "Hello?",
		Page:       "/",
		Rings:      1,
		Lines:      1,
		Gone:       true,
		By:         "Ben",
		Why:        "maps",
		Waits:      1,
		Promised:   1,
		Late:       true,
		Danger:     true,
		Urgent:     true,
	}
}
