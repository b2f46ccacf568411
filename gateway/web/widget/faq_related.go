// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
)

// relatedFAQs returns the closest search matches for an FAQ's question, other than itself.
func (s *Service) relatedFAQs(ctx context.Context, q *desk.FAQ, library string) (links []ui.FAQLink, err error) {
	published, err := s.publishedFAQs(ctx, library)
	if err != nil {
		return nil, err
	}

	for _, slug := range s.cfg.FAQs.Nearest(q.Question, q.Language, library, maxRelated+1) {
		i := slices.IndexFunc(published, func(other *desk.FAQ) bool { return other.Slug == slug })
		if i >= 0 && slug != q.Slug && len(links) < maxRelated {
			links = append(links, faqLink(published[i]))
		}
	}
	return links, nil
}
