// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/search"
)

// Nearest implements widget.FAQs.
func (f PatronFAQs) Nearest(question, lang, library string, limit int) (slugs []string) {
	o := search.FAQOptions{Limit: limit, Language: lang, Libraries: []string{library}}
	for _, h := range f.Service.FAQs.Answer(question, o).Hits {
		slugs = append(slugs, h.Slug)
	}
	return slugs
}

// StaffFAQs searches the staff-only FAQs for the console.
func (s *Service) StaffFAQs(ctx context.Context, actor desk.Actor, number uint64, text string) ([]desk.FAQHit, error) {
	return s.searcher.StaffFAQs(ctx, actor, number, text)
}
