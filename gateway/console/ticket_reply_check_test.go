// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestDraftNamesWhatAReplyWouldMiss(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	do := func(actor desk.Actor, c desk.Command) {
		if _, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: c}); err != nil {
			t.Fatal(err)
		}
	}
	receive := func(text, trimmed string, cc ...string) {
		do(desk.NodeActor("n0"), &desk.IngestMail{
			Group: "help", Department: "reference", DedupeKey: text, Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: "mia@example.org", Cc: cc, Text: text, Trimmed: trimmed,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
		})
	}

	c := New(s, s.Now, Options{StaffURL: func() string { return "https://staff.test" }})
	assertAnswer := func(body, want, unwanted string) {
		t.Helper()
		response, err := c.Handle(t.Context(), Input{Actor: staff("ana"), Conversation: Conversation{Ticket: 1}, Body: body})
		if got := response.ForXMPP(); err != nil || !strings.Contains(got, want) || strings.Contains(got, unwanted) {
			t.Errorf("%s: got %q, %v, want %q without %q", body, got, err, want, unwanted)
		}
	}

	do(staff("ana"), &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "ready", Text: "Ready until {date}."}})
	receive("First", "Mia Voss", "prof@example.org")
	assertAnswer("Ready until {date}.", "fill in {date}", "No reply goes")

	const unticked = "No reply goes to prof@example.org (not on the patron’s last email) " +
		"unless you tick them with !cc or on the ticket’s page: https://staff.test/tickets/1\n"
	receive("Second", "Mia Voss")
	assertAnswer("!send", unticked, "!trimmed")
	receive("Third", "Mia Voss\nBy Friday")
	assertAnswer("!send", "!trimmed", "No reply goes")
	assertAnswer("!send", "Sending", "prof@")
	assertAnswer("The set {a} is finite.", unticked, "fill in")
}
