// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestWorkload(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	node := desk.NodeActor("n0")

	for i, token := range []string{"one", "two"} {
		_, err := s.Do(t.Context(), desk.Request{Actor: desk.PatronActor(token), Command: &desk.OpenChat{
			ID:         token,
			Department: "reference",
			Question:   "Where?",
			Node:       "n0",
		}})

		must(t, err)
		if i == 0 {
			must(t, s.Advance(10*time.Second))
		}
	}

	_, err := s.Do(t.Context(), desk.Request{Actor: node, Command: notice()})
	must(t, err)
	must(t, s.View(t.Context(), node, func(r desk.Reader) error {
		got := r.Workload()
		want := desk.Workload{
			Queues: []desk.Queue{{Department: "digital"}, {
				Department: "reference",
				Chats:      2,
				Since:      s.Now().Add(-10 * time.Second),
			}},
			Mails:  1,
			Oldest: s.Now(),
		}

		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("mismatch (-want +got):\n%s", diff)
		}
		return nil
	}))

	err = s.View(t.Context(), desk.StaffActor("ana", "s"), func(r desk.Reader) error {
		r.Workload()
		return nil
	})
	if !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("staff ask: %v", err)
	}
}
