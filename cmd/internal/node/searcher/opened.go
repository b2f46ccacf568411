// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"context"

	"refdesk/cluster/desk"
)

// SearchOpened searches for the staff API. Searches with results are counted in the audit log.
func (s *Service) SearchOpened(ctx context.Context, actor desk.Actor, q desk.OpenedSearch) (desk.SearchResults, error) {
	found, err := s.searcher.SearchOpened(ctx, q)
	if len(found.Hits) > 0 {
		s.counts.Add(desk.AuditSearched, actor.ID)
	}
	return found, err
}
