// SPDX-License-Identifier: Apache-2.0

package practice

import (
	"context"
	"testing"

	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// TestPatronAnswers practises a whole chat: each answer brings the next message, once, although two
// nodes play the patron.
func TestPatronAnswers(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 2)
	for range 2 {
		p := New(s, "n0", nil)
		p.replyDelay = 0
		go func() { ended <- p.Run(ctx) }()
	}

	ana := desk.StaffActor("ana", "")
	do := func(c desk.Command) desk.Result {
		t.Helper()
		result, err := s.Do(ctx, desk.Request{Actor: ana, Command: c})
		if err != nil {
			t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
		}
		return result
	}

	n := do(&desk.StartPractice{Name: Name, Question: Question()}).Chat
	do(&desk.ClaimChat{Chat: n})
	var from desk.Cursor
	for i := 1; i <= len(script); i++ {
		do(&desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes."})
		if i == len(script) {
			break // the patron has said everything
		}
		from = waitForPatronMessage(t, s, n, from, script[i])
	}

	do(&desk.CloseChat{Chat: n, Tags: []string{"renewals"}})
	stop()
	for range 2 {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	}

	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		all, err := r.ChatMessages(n, 0, 0)
		if len(all) != 2*len(script) {
			t.Errorf("%d messages: %+v", len(all), all)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// waitForPatronMessage subscribes to a chat from a cursor until the patron posts a message.
func waitForPatronMessage(t *testing.T, s *desktest.Store, chat uint64, from desk.Cursor, text string) desk.Cursor {
	t.Helper()
	for b, err := range s.Subscribe(t.Context(), desk.NodeActor("n0"), desk.TopicChat(chat), from) {
		if err != nil {
			t.Fatal(err)
		}

		said := false
		err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			all, err := r.ChatMessages(chat, 0, 0)
			for _, m := range all {
				said = said || (m.From == desk.FromPatron && m.Text == text)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}

		if said {
			return b.Cursor
		}
	}

	t.Fatalf("nobody said %q", text)
	return from
}
