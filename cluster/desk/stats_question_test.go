// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// describeQuestions returns a line for each chat and ticket, as the statistics see it.
func describeQuestions(t *testing.T, s *testStore) (lines []string) {
	t.Helper()
	s.view(ana, func(r desk.Reader) {
		must(t, r.EachQuestionStats(desk.StatsFilter{To: s.Now() + 1}, func(q desk.QuestionStats) error {
			line := fmt.Sprint(q.Channel, " ", q.Tags)
			if q.Chat != nil {
				line += fmt.Sprint(" wait ", q.Chat.Wait, " duration ", q.Chat.Duration)
			} else {
				line += fmt.Sprint(" reply ", q.Ticket.FirstReply)
			}
			if q.FollowUp {
				line += " follow-up"
			}

			lines = append(lines, line)
			return nil
		}))
	})
	return lines
}

func TestQuestionStatsOfImportsPastRetention(t *testing.T) {
	s := newTestStore(t)
	f := &importFixture{t, s.Store}
	for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		f.begin(string(kind), kind, 1)
		f.node(f.pastConversation(string(kind), 0, 200))
	}

	want := []string{"chat [maps] wait 1m0s duration 59m0s", "imported [maps] reply 1m0s"}
	if got := describeQuestions(t, s); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The estimate needs ten waits.
func TestWaitEstimateCountsReclaimedChatOnce(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))

	got := 0
	for ; got < 20 && waitMinutes(t, s.Store) == 0; got++ {
		patron := desk.PatronActor(fmt.Sprint("p", got))
		chat := s.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "How?", Node: "n0"}).Chat
		s.do(ana, &desk.ClaimChat{Chat: chat})
		s.do(ana, &desk.ReleaseChat{Chat: chat})
		must(t, s.Advance(85*time.Second))
		s.do(ana, &desk.ClaimChat{Chat: chat})
	}

	if got != 10 {
		t.Errorf("got an estimate after %d chats, want 10", got)
	}
}
