// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/wording"
)

func TestEntryTextMentionsAssumedCharset(t *testing.T) {
	want := "mia@example.org: £5?\n(" + wording.CharsetAssumed + ")"
	s := desktest.NewCurrentStore()
	if err := s.Consortium(); err != nil {
		t.Fatal(err)
	}

	node := desk.NodeActor("n0")
	result, err := s.Do(t.Context(), desk.Request{Actor: node, Command: &desk.IngestMail{
		Group: "north", Department: "north", DedupeKey: "a", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: "mia@example.org", Subject: "Fee", Text: "£5?", CharsetAssumed: true,
	}})
	if err != nil {
		t.Fatal(err)
	}

	e, err := desk.Read(t.Context(), s, node, func(r desk.Reader) (*desk.TicketEntry, error) { return r.Entry(result.Ticket, 1) })
	if err != nil {
		t.Fatal(err)
	}
	if got := entryText(e, "nils", nil); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
