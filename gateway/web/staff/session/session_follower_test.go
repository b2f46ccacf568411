// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"context"
	"net/http"
	"sync/atomic"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// follower is a node that is behind: for a few looks after a sign-in it has the records from before.
type follower struct {
	desk.Store
	before *desktest.Store
	behind atomic.Int32
}

func (f *follower) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	result, err := f.Store.Do(ctx, r)
	if _, ok := r.Command.(*desk.OpenWebSession); ok {
		f.behind.Store(3)
	}
	return result, err
}

func (f *follower) View(ctx context.Context, actor desk.Actor, read func(desk.Reader) error) error {
	if f.behind.Add(-1) >= 0 {
		return f.before.View(ctx, actor, read)
	}
	return f.Store.View(ctx, actor, read)
}

// A new session is recognised immediately, even on a lagging follower.
func TestSignInOnFollower(t *testing.T) {
	t.Parallel()
	before := desktest.NewCurrentStore()
	if err := before.Library(); err != nil {
		t.Fatal(err)
	}

	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Store = &follower{Store: d.Store, before: before} })
	v := l.Visit()
	if p := v.Post("/sign-in", "username", "ana", "password", stafftest.Password); p.Status != http.StatusSeeOther {
		t.Fatalf("sign-in status = %d, want 303", p.Status)
	}
	if p := v.Get("/board"); p.Status != http.StatusOK {
		t.Errorf("first page after sign-in: got %d to %s, want 200", p.Status, p.Location())
	}
}
