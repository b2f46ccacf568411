// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Partner staff who claim another library's chat see whose patron it is, and can read that library's
// profile. Staff of a third library cannot.
func TestLibraryProfile(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Consortium(); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{})
	says := func(account string, at Conversation, body string) Response {
		t.Helper()
		a, err := c.Handle(context.Background(), Input{Actor: staff(account), Conversation: at, Body: body})
		if err != nil {
			t.Fatal(err)
		}
		return a
	}

	must := func(actor desk.Actor, x desk.Command) {
		t.Helper()
		if _, err := s.Do(context.Background(), desk.Request{Actor: actor, Command: x}); err != nil {
			t.Fatal(err)
		}
	}

	must(staff("nora"), &desk.SetLibrary{Library: desk.Library{
		ID: "north", Name: "North Library", Departments: []string{"north"}, Profile: "## Fees\n\nA late book costs **20 cents** a day. [All fees](https://north.example/fees)",
	}})

	for _, a := range []string{"sam", "eve"} {
		if err := s.Connect(a); err != nil {
			t.Fatal(err)
		}
	}

	must(desk.PatronActor("p1"), &desk.OpenChat{
		ID:         "1",
		Department: "north",
		Question:   "What does a late book cost?",
		Node:       "n0",
	})

	taken := says("sam", Conversation{}, "1")
	if !strings.Contains(taken.Text, "You are answering for North Library.") || len(taken.Next) != 1 || taken.Next[0].Command != "!profile 1" {
		t.Errorf("the partner reads %q, then %+v", taken.Text, taken.Next)
	}

	for _, at := range []struct {
		Conversation
		typed string
	}{{Conversation{Chat: 1}, "!card"}, {Conversation{}, "profile 1"}} {
		if got := says("sam", at.Conversation, at.typed).Text; !strings.Contains(got, "20 cents a day. All fees") || !strings.Contains(got, "by Nora") {
			t.Errorf("%s shows %q", at.typed, got)
		}
	}

	if got := says("sam", Conversation{Chat: 1}, "!card confirm"); got.Refused == nil {
		t.Errorf("a partner confirms the profile: %q", got.Text)
	}
	if got := says("eve", Conversation{}, "card 1").Text; strings.Contains(got, "20 cents") {
		t.Errorf("a third library reads %q", got)
	}
	if got := says("sam", Conversation{}, "help patrons").Text; !strings.Contains(got, "profile [NUMBER] [confirm]") {
		t.Errorf("help says %q", got)
	}
	if err := s.Advance(200 * 24 * time.Hour); err != nil {
		t.Fatal(err)
	}

	if got := says("nora", Conversation{}, "card").Text; !strings.Contains(got, "may be out of date") {
		t.Errorf("half a year later it says %q", got)
	}

	says("nora", Conversation{}, "card confirm")
	if got := says("nora", Conversation{}, "card").Text; !strings.Contains(got, "by Nora") {
		t.Errorf("once it is confirmed it says %q", got)
	}
}

// A single-library desk has no !card command: not in its help, and what begins with the word goes to
// the patron as before.
func TestNoProfileOnSingleLibraryDesk(t *testing.T) {
	s := newDeskStore(t)
	s.populate()
	s.connect("sally")
	s.mustDo(staff("sally"), &desk.ClaimChat{Chat: s.openChat("Mia", desk.OpenChat{Department: "reference", Question: "Where is my card?"})})
	_, c := s.clone(t)

	for _, body := range []string{"help all", "help card", "card 1"} {
		a, err := c.Handle(context.Background(), Input{Actor: staff("sally"), Body: body})
		if err != nil || strings.Contains(a.Text, "profile [") || strings.Contains(a.Text, "library's card") {
			t.Errorf("%s: got %q, %v, want no mention of the profile", body, a.Text, err)
		}
	}

	a, err := c.Handle(context.Background(), Input{
		Actor:        staff("sally"),
		Conversation: Conversation{Chat: 1},
		Body:         "card 1 is yours",
	})
	if err != nil || !a.Posted {
		t.Errorf("it was held: %q, %v", a.Text, err)
	}
}
