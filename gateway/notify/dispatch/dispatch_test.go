// SPDX-License-Identifier: Apache-2.0

package dispatch

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// recorder is a Subscriber that records the kinds of events it receives.
type recorder struct {
	kinds []desk.EventKind
	lost  int
}

func (r *recorder) HandleEvents(events []desk.Event) {
	for _, e := range events {
		r.kinds = append(r.kinds, e.Kind)
	}
}

func (r *recorder) HandleGap(desk.Cursor) { r.lost++ }

func (r *recorder) take() []desk.EventKind {
	k := r.kinds
	r.kinds = nil
	return k
}

// testDesk is a populated store with a running Dispatcher.
type testDesk struct {
	*desktest.Store
	d *Dispatcher
}

func startDesk(t *testing.T) *testDesk {
	t.Helper()
	store := desktest.NewCurrentStore()
	return startDeskOn(t, store, store)
}

// startDeskOn sets up a library in store and starts a dispatcher that reads it through wrapper.
func startDeskOn(t *testing.T, store *desktest.Store, wrapper desk.Store) *testDesk {
	t.Helper()
	h := &testDesk{Store: store}
	if err := h.Library(); err != nil {
		t.Fatal(err)
	}
	if err := h.Connect("ben"); err != nil {
		t.Fatal(err)
	}

	h.d = New("n0", wrapper, slog.New(slog.DiscardHandler))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- h.d.Run(ctx) }()

	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})

	synctest.Wait()
	return h
}

func (h *testDesk) subscribe(t *testing.T, account string) (*recorder, func()) {
	t.Helper()
	n := &recorder{}
	_, unsubscribe, err := h.d.Subscribe(context.Background(), account, n)
	if err != nil {
		t.Fatal(err)
	}
	return n, unsubscribe
}

func (h *testDesk) do(t *testing.T, who desk.Actor, c desk.Command) {
	t.Helper()
	if _, err := h.Do(context.Background(), desk.Request{Actor: who, Command: c}); err != nil {
		t.Fatal(err)
	}
	synctest.Wait()
}

func TestDispatchByAudience(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := startDesk(t)
		ana, _ := h.subscribe(t, "ana")
		dora, unsubscribe := h.subscribe(t, "dora") // of another department
		patron := desk.PatronActor("p1")
		h.do(t, patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", Node: "n0"})
		want := []desk.EventKind{desk.ChatOpened, desk.ChatMessagePosted, desk.ChatRang}
		if diff := cmp.Diff(want, ana.take()); diff != "" {
			t.Errorf("ana, of the department (-want +got):\n%s", diff)
		}
		if got := dora.take(); got != nil {
			t.Errorf("dora, of another department, got %v", got)
		}

		h.do(t, desk.StaffActor("ben", "x"), &desk.ClaimChat{Chat: 1})
		h.do(t, patron, &desk.PostChatMessage{Chat: 1, ID: "2", Kind: desk.TextMessage, Text: "Thanks."})
		if diff := cmp.Diff([]desk.EventKind{desk.ChatClaimed}, ana.take()); diff != "" {
			t.Errorf("ana hears of the claim, not of ben's messages (-want +got):\n%s", diff)
		}

		h.do(t, desk.StaffActor("ben", "x"), &desk.SendDirectMessage{To: "dora", Body: "Coffee?"})
		if diff := cmp.Diff([]desk.EventKind{desk.DirectMessageSent}, dora.take()); diff != "" {
			t.Errorf("dora, by name (-want +got):\n%s", diff)
		}

		unsubscribe()
		h.do(t, desk.StaffActor("ben", "x"), &desk.SendDirectMessage{To: "dora", Body: "Tea?"})
		if got := dora.take(); got != nil {
			t.Errorf("dora, detached, got %v", got)
		}
	})
}

func TestPresenceOfColleaguesGoesToAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := startDesk(t)
		dora, _ := h.subscribe(t, "dora")
		if err := h.Connect("ana"); err != nil {
			t.Fatal(err)
		}

		synctest.Wait()
		if diff := cmp.Diff([]desk.EventKind{desk.SessionOpened, desk.ShowChanged}, dora.take()); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestSubscriptionFollowsDepartmentChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := startDesk(t)
		dora, _ := h.subscribe(t, "dora")
		h.do(t, desk.Actor{Kind: desk.AdminKind, ID: "x"}, &desk.SetStaff{Staff: desk.Staff{
			Account:     "dora",
			Name:        "Dora Nagy",
			PublicName:  "Dora",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		}})

		dora.take()
		h.do(t, desk.PatronActor("p1"), &desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "Hello?",
			Node:       "n0",
		})

		if got := dora.take(); len(got) == 0 || got[0] != desk.ChatOpened {
			t.Errorf("got %v", got)
		}
	})
}

// A cursor that the desk no longer knows (a restore, a long outage) is no end: everyone reads
// anew, and it goes on.
func TestMissedEventsAreReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &gapStore{Store: desktest.NewCurrentStore(), remind: make(chan struct{})}
		if err := h.Library(); err != nil {
			t.Fatal(err)
		}

		d := New("n0", h, slog.New(slog.DiscardHandler))
		ctx, cancel := context.WithCancel(context.Background())
		done := make(chan error, 1)
		go func() { done <- d.Run(ctx) }()
		n := &recorder{}
		if _, _, err := d.Subscribe(t.Context(), "ana", n); err != nil {
			t.Fatal(err)
		}

		close(h.remind)
		synctest.Wait()
		if n.lost != 1 {
			t.Errorf("told of lost events %d times, want once", n.lost)
		}

		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func TestSubscribeUnknownAccount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := startDesk(t)
		if _, _, err := h.d.Subscribe(context.Background(), "nobody", &recorder{}); err == nil {
			t.Error("no error")
		}
		if len(h.d.subscriptions) != 0 {
			t.Error("it stayed")
		}
	})
}
