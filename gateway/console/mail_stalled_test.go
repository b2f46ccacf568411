// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/wording"
)

func TestSendWithoutMailAccountSaysQueued(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	question := &desk.AskQuestion{ID: "q", Department: "reference", Question: "May I renew?", Email: "mia@example.org"}
	if err := s.Admin(question); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{MailStalled: func() bool { return true }})
	var got string
	for _, body := range []string{"Yes, until May.", "!send"} {
		response, err := c.Handle(t.Context(), Input{Actor: staff("ana"), Conversation: Conversation{Ticket: 1}, Body: body})
		if err != nil {
			t.Fatal(err)
		}
		got = response.Text
	}

	if !strings.Contains(got, wording.QueuedWithoutAccount) {
		t.Errorf("got %q, want it to contain %q", got, wording.QueuedWithoutAccount)
	}
}
