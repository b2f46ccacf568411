// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"cmp"
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/tickets"
	"refdesk/search"
)

var _ tickets.Searcher = (*Service)(nil)

// scopeKinds lists the kinds of documents in each scope. Any other scope includes all kinds.
var scopeKinds = map[desk.SearchScope][]search.Kind{
	desk.ScopeTranscripts: {search.Chat},
	desk.ScopeChats:       {search.Chat, search.ChatMessage},
	desk.ScopeTickets:     {search.Ticket, search.Entry},
}

// matchAll is a query that matches every chat, since numbers start at 1. An empty one matches none.
const matchAll = "-id:0"

// Search implements desk.Searcher. Searches with results are counted in the audit log.
func (s *Service) Search(ctx context.Context, actor desk.Actor, query string, o desk.SearchOptions) (desk.SearchResults, error) {
	found, err := s.find(ctx, actor, query, o)
	if len(found.Hits)+len(found.Questions) > 0 {
		s.counts.Add(desk.AuditSearched, actor.ID)
	}
	return found, err
}

// ForRequest implements tickets.Searcher.
func (*Service) ForRequest(ctx context.Context) context.Context { return search.ForRequest(ctx) }

// Count implements tickets.Searcher. It returns no patron's text, so it is not audited.
func (s *Service) Count(
	ctx context.Context, actor desk.Actor, scope desk.SearchScope, query string,
) (desk.SearchResults, error) {
	found, err := s.find(ctx, actor, query, desk.SearchOptions{Scope: scope, Limit: 1, ByDate: true, Facets: true})
	return desk.SearchResults{Total: found.Total, Facets: found.Facets, FAQs: found.FAQs, Partial: found.Partial}, err
}

func (s *Service) find(ctx context.Context, actor desk.Actor, query string, o desk.SearchOptions) (desk.SearchResults, error) {
	opts := search.Options{After: o.After, Limit: o.Limit, Kinds: scopeKinds[o.Scope], Questions: o.Questions}
	if o.ByDate {
		opts.Order = search.ByDate
	}
	if o.Facets {
		opts.Facets = []string{"dept", "tag", "staff"}
	}
	if o.Scope == desk.ScopeTranscripts {
		query = cmp.Or(query, matchAll)
	}

	return s.searcher.Search(ctx, actor, query, opts)
}
