// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/notify/dispatch"
)

// After random commands, the incrementally updated overview equals a fresh one for every sample
// account.
func TestOverviewKeepsUp(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}

		for _, p := range []desk.Staff{
			{
				Account:     "tia",
				Name:        "Tia",
				PublicName:  "Tia",
				Role:        desk.RoleTrainee,
				Departments: []string{"reference"},
			},
			{Account: "rosa", Name: "Rosa", PublicName: "Rosa", Role: desk.RoleAdmin},
		} {
			if err := s.Admin(&desk.SetStaff{Staff: p, New: true}); err != nil {
				t.Fatal(err)
			}
		}

		view := func(ctx context.Context, f func(desk.Reader) error) error {
			return s.View(ctx, desk.NodeActor("n0"), f)
		}

		kept := &overview{view: view, now: s.Now, tracker: newChangeTracker()}
		events := &scriptedEvents{store: s}
		if err := kept.tracker.subscribe(t.Context(), events); err != nil {
			t.Fatal(err)
		}

		for range rapid.IntRange(1, 40).Draw(t, "length") {
			if err := s.Advance(time.Duration(rapid.SampledFrom([]int{0, 0, 1, 20, 90, 400}).Draw(t, "seconds")) * time.Second); err != nil {
				t.Fatal(err)
			}

			_, err := s.Do(t.Context(), desktest.DrawRequest(t))
			var refused *desk.Error
			if err != nil && !errors.As(err, &refused) {
				t.Fatal(err)
			}

			events.deliver(t)
			if rapid.IntRange(0, 2).Draw(t, "look") > 0 {
				continue
			}

			for _, account := range []string{"ana", "ben", "lena", "dora", "tia", "rosa"} {
				fresh := &overview{view: view, now: s.Now, tracker: newChangeTracker()}
				want, err := fresh.board(t.Context(), selfStatus{Account: account})
				if err != nil {
					t.Fatal(err)
				}

				got, err := kept.board(t.Context(), selfStatus{Account: account})
				if err != nil {
					t.Fatal(err)
				}
				if diff := cmp.Diff(want, got, cmp.AllowUnexported(board{}, summary{}, selfStatus{})); diff != "" {
					t.Fatalf("%s's board (-fresh +cached):\n%s", account, diff)
				}
			}
		}
	})
}

// scriptedEvents hands out the events of a store when it is told to.
type scriptedEvents struct {
	store *desktest.Store
	to    dispatch.Subscriber
	at    desk.Cursor
}

func (s *scriptedEvents) SubscribeAll(_ context.Context, to dispatch.Subscriber) (at desk.Cursor, err error) {
	s.to = to
	err = s.store.Read(func(src desk.ReadTx) error {
		s.at = desk.CurrentCursor(src)
		return nil
	})
	return s.at, err
}

func (*scriptedEvents) Subscribe(context.Context, string, dispatch.Subscriber) (desk.Cursor, func(), error) {
	return desk.Cursor{}, nil, errors.New("nobody subscribes to an account here")
}

func (s *scriptedEvents) deliver(t *rapid.T) {
	err := s.store.Read(func(src desk.ReadTx) error {
		b, err := desk.EventsAfter(src, desk.NodeActor("n0"), desk.TopicAll(), s.at, 0)
		if err == nil && len(b.Events) > 0 {
			s.to.HandleEvents(b.Events)
		}
		s.at = b.Cursor
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestListsAreSortedByPriority(t *testing.T) {
	var queue []*entry
	for number, x := range []struct {
		state         desk.ChatState
		queued, waits desk.Time
		danger        bool
	}{
		{state: desk.Waiting, queued: 20, waits: 20},
		{state: desk.Waiting, queued: 10, waits: 40}, // back in the queue, where it keeps its place
		{state: desk.Waiting, queued: 30, waits: 30, danger: true},
		{state: desk.Claimed, queued: 1, waits: 0, danger: true}, // answered
		{state: desk.Claimed, queued: 2, waits: 60},
		{state: desk.Claimed, queued: 3, waits: 50},
		{state: desk.Claimed, queued: 4, waits: 70, danger: true},
	} {
		chat := &desk.Chat{Number: uint64(number), State: x.state, Queued: x.queued}
		queue = insertSorted(queue, &entry{chat: chat, base: &row{Waits: x.waits, Danger: x.danger}}, byPriority)
	}

	got := map[desk.ChatState][]uint64{}
	for _, e := range queue {
		got[e.chat.State] = append(got[e.chat.State], e.chat.Number)
	}

	if diff := cmp.Diff(map[desk.ChatState][]uint64{desk.Waiting: {2, 1, 0}, desk.Claimed: {6, 5, 4, 3}}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
