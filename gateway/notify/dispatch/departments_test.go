// SPDX-License-Identifier: Apache-2.0

package dispatch

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// hookedStore calls afterView once, between the end of the next read and its return.
type hookedStore struct {
	*desktest.Store
	afterView atomic.Pointer[func()]
}

func (s *hookedStore) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	err := s.Store.View(ctx, actor, f)
	if hook := s.afterView.Swap(nil); hook != nil {
		(*hook)()
	}
	return err
}

func TestDepartmentChangeDuringSubscribe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &hookedStore{Store: desktest.NewCurrentStore()}
		h := startDeskOn(t, store.Store, store)

		store.afterView.Store(new(func() { h.moveDoraToReference(t) }))
		dora, _ := h.subscribe(t, "dora")

		h.assertGetsReferenceChats(t, dora)
	})
}

func TestDepartmentChangeDuringGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &gapStore{Store: desktest.NewCurrentStore(), remind: make(chan struct{})}
		h := startDeskOn(t, store.Store, store)
		dora, _ := h.subscribe(t, "dora")

		h.moveDoraToReference(t)
		close(store.remind)
		synctest.Wait()

		h.assertGetsReferenceChats(t, dora)
	})
}

func (h *testDesk) moveDoraToReference(t *testing.T) {
	t.Helper()
	h.do(t, desk.Actor{Kind: desk.AdminKind, ID: "test"}, &desk.SetStaff{Staff: desk.Staff{
		Account:     "dora",
		Name:        "Dora Nagy",
		PublicName:  "Dora",
		Role:        desk.RoleOperator,
		Departments: []string{"reference"},
	}})
}

func (h *testDesk) assertGetsReferenceChats(t *testing.T, subscriber *recorder) {
	t.Helper()
	h.do(t, desk.PatronActor("p1"), &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", Node: "n0"})
	if got := subscriber.take(); !slices.Contains(got, desk.ChatOpened) {
		t.Errorf("got events %v, want %s among them", got, desk.ChatOpened)
	}
}
