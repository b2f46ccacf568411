// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Each Expire masks a bounded number of chats. Repeating it while there are more masks them all.
func TestChatsAreMaskedInBatches(t *testing.T) {
	const many = 120
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))

	for i := range many {
		token := fmt.Sprintf("token-%d", i)
		patron := desk.PatronActor(token)
		result, err := do(t, s, desk.Request{Actor: patron, Command: &desk.OpenChat{
			ID:         token,
			Department: "reference",
			Question:   "Write to ada@example.org",
			Name:       "Ada",
			Node:       "n0",
		}})

		must(t, err)
		_, err = do(t, s, desk.Request{Actor: patron, Command: &desk.LeaveChat{Chat: result.Chat}})
		must(t, err)
		_, err = do(t, s, desk.Request{
			Actor: desk.StaffActor("ana", "x"), Command: &desk.DismissChat{Chat: result.Chat, Why: "an exercise"},
		})
		must(t, err)

		// An address that was known before the dismissal would have made the chat a ticket.
		contact := &desk.SetContact{Chat: result.Chat, Email: "ada@example.org"}
		_, err = do(t, s, desk.Request{Actor: desk.StaffActor("ana", "x"), Command: contact})
		must(t, err)
	}

	expire := func() (turns int) {
		for {
			result, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.Expire{}})
			must(t, err)
			turns++
			if result.Value != "more" {
				return turns
			}
		}
	}

	left := func() (n int) {
		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			for i := range many {
				chat, err := r.Chat(uint64(i + 1))
				if err != nil {
					return err
				}

				m, err := r.ChatMessage(chat.Number, 1)
				if err != nil {
					return err
				}
				if chat.Name != "" || chat.Email != "" || m.Text != "Write to [masked]" {
					n++
				}
			}
			return nil
		}))
		return n
	}

	must(t, s.Advance(89*24*time.Hour))
	expire()
	if n := left(); n != many {
		t.Fatalf("after 89 days %d are whole, want %d", n, many)
	}

	must(t, s.Advance(24*time.Hour))
	if turns := expire(); turns < 3 {
		t.Errorf("masked in %d turns, want at least 3", turns)
	}
	if n := left(); n != 0 {
		t.Errorf("%d chats are still whole", n)
	}

	must(t, s.Advance(11*366*24*time.Hour))
	expire()
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for i := range many {
			if chat, err := r.Chat(uint64(i + 1)); err != nil || chat.MessageCount != 0 {
				return fmt.Errorf("after eleven years chat %d has %d messages: %w", i+1, chat.MessageCount, err)
			}
		}
		return nil
	}))
}

func TestADateOfBirthThatWasAskedForIsMasked(t *testing.T) {
	const want = "It was due on 14.04.2026. What is your date of birth? One moment. [masked] ISBN 9781853260414"
	if got := maskedBirthChat(t); !strings.Contains(got, want) {
		t.Errorf("got %q, want %q in it", got, want)
	}
}

// maskedBirthChat returns the text of a chat that contains a date of birth, after retention has masked it.
func maskedBirthChat(t *testing.T) (said string) {
	t.Helper()
	s := claimed(t)
	ana := desk.StaffActor("ana", "x")
	for _, text := range []string{"It was due on 14.04.2026.", "What is your date of birth?", "One moment.", "14.03.1999", "ISBN 9781853260414"} {
		_, err := do(t, s, desk.Request{Actor: ana, Command: &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: text}})
		must(t, err)
	}

	_, err := do(t, s, desk.Request{Actor: ana, Command: &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}}})
	must(t, err)
	must(t, s.Advance(91*24*time.Hour))
	must(t, s.Admin(&desk.Expire{}))

	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for n := uint64(1); ; n++ {
			m, err := r.ChatMessage(1, n)
			if err != nil {
				break
			}
			said += m.Text + " "
		}
		return nil
	}))

	return said
}

func TestDepartmentRetentionPeriod(t *testing.T) {
	s := claimed(t)
	must(t, s.Admin(&desk.SetDepartment{Department: desk.Department{
		ID:        "reference",
		Name:      "Reference",
		Retention: 3,
		Default:   true,
	}}))

	if err := s.Admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Retention: 1 << 20}}); !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "retention"}) {
		t.Errorf("a term without end: %v", err)
	}

	ana := desk.StaffActor("ana", "x")
	for _, c := range []desk.Command{
		&desk.SetContact{Chat: 1, Name: "Ada"}, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Yes."}, &desk.CloseChat{Chat: 1, Tags: []string{"x"}},
	} {
		_, err := do(t, s, desk.Request{Actor: ana, Command: c})
		must(t, err)
	}

	for _, c := range []struct {
		after time.Duration
		name  string
	}{{71 * time.Hour, "Ada"}, {time.Hour, ""}} {
		must(t, s.Advance(c.after))
		must(t, s.Admin(&desk.Expire{}))
		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			chat, err := r.Chat(1)
			if err == nil && chat.Name != c.name {
				t.Errorf("at %s the name is %q, want %q", s.Now().Std(), chat.Name, c.name)
			}
			return err
		}))
	}
}
