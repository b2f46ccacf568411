// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// slowSearcher finds one ticket, and runs out of time while it verifies the chats.
type slowSearcher struct{}

type requestKey struct{}

func (*slowSearcher) ForRequest(ctx context.Context) context.Context {
	return context.WithValue(ctx, requestKey{}, true)
}

func (*slowSearcher) Count(ctx context.Context, _ desk.Actor, scope desk.SearchScope, _ string) (desk.SearchResults, error) {
	switch {
	case ctx.Value(requestKey{}) == nil:
		return desk.SearchResults{}, context.DeadlineExceeded
	case scope == desk.ScopeTickets:
		return desk.SearchResults{Total: 1}, nil
	}
	return desk.SearchResults{Total: 1200, Partial: true}, nil
}

func (f *slowSearcher) Search(ctx context.Context, actor desk.Actor, query string, o desk.SearchOptions) (desk.SearchResults, error) {
	found, err := f.Count(ctx, actor, o.Scope, query)
	found.Hits = []desk.SearchHit{{Ticket: true, Number: 7, Name: "Mia Chen", Department: "reference"}}
	return found, err
}

func TestTimedOutSearchShowsResultsAndMinimums(t *testing.T) {
	lena := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = &slowSearcher{} }).As("lena")
	lena.Get("/search?q=x").AssertContains(t, http.StatusOK, "Mia Chen", "counts are minimums", "Chats 1,200+", "of at least 1,200 results")

	exact := lena.Get("/search?q=x&in=tickets")
	exact.AssertContains(t, http.StatusOK, "These results are complete", "Chats 1,200+", "of 1 result")
	if strings.Contains(exact.Body, ">1+<") {
		t.Error("got a minimum on the Tickets tab, want its exact count")
	}
}
