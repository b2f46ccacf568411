// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"cmp"
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/tickets"
	"refdesk/search"
)

var _ tickets.ScopedFinder = (*Service)(nil)

// scopeKinds lists the kinds of documents in each scope. Any other scope includes all kinds.
var scopeKinds = map[tickets.Scope][]search.Kind{
	tickets.ScopeTranscripts: {search.Chat},
	tickets.ScopeChats:       {search.Chat, search.Line},
	tickets.ScopeTickets:     {search.Ticket, search.Entry},
}

// matchAll is a query that matches every chat, since numbers start at 1. An empty one matches none.
const matchAll = "-id:0"

// Find implements desk.Finder.
func (s *Service) Find(ctx context.Context, actor desk.Actor, query string, o desk.FindOptions) (desk.Findings, error) {
	return s.FindIn(ctx, actor, "", query, o)
}

// FindIn implements tickets.ScopedFinder. Searches with results are counted in the audit log.
func (s *Service) FindIn(
	ctx context.Context, actor desk.Actor, scope tickets.Scope, query string, o desk.FindOptions,
) (desk.Findings, error) {
	found, err := s.find(ctx, actor, scope, query, o)
	if len(found.Hits)+len(found.Questions) > 0 {
		s.counts.Add(desk.AuditSearched, actor.ID)
	}
	return found, err
}

// ForRequest implements tickets.ScopedFinder.
func (*Service) ForRequest(ctx context.Context) context.Context { return search.ForRequest(ctx) }

// Count implements tickets.ScopedFinder. It returns no patron's text, so it is not audited.
func (s *Service) Count(
	ctx context.Context, actor desk.Actor, scope tickets.Scope, query string,
) (desk.Findings, error) {
	found, err := s.find(ctx, actor, scope, query, desk.FindOptions{Limit: 1, ByDate: true, Facets: true})
	return desk.Findings{Total: found.Total, Facets: found.Facets, FAQs: found.FAQs, Partial: found.Partial}, err
}

func (s *Service) find(
	ctx context.Context, actor desk.Actor, scope tickets.Scope, query string, o desk.FindOptions,
) (desk.Findings, error) {
	opts := search.Options{After: o.After, Limit: o.Limit, Kinds: scopeKinds[scope], Questions: o.Questions}
	if o.ByDate {
		opts.Order = search.ByDate
	}
	if o.Facets {
		opts.Facets = []string{"dept", "tag", "staff"}
	}
	if scope == tickets.ScopeTranscripts {
		query = cmp.Or(query, matchAll)
	}

	return s.finder.Find(ctx, actor, query, opts)
}
