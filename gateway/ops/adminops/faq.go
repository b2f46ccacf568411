// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
)

// SetFAQReview sets an FAQ's owner and review date. It is idempotent.
func (m Manager) SetFAQReview(ctx context.Context, slug, owner string, due desk.Time) error {
	return faqops.Ops{Commit: m.Do}.SetReview(ctx, slug, owner, due)
}

// AddFAQ creates an FAQ. It fails with Exists if the slug is taken or reserved.
func (m Manager) AddFAQ(ctx context.Context, faq desk.FAQ) error {
	return faqops.Ops{Commit: m.Submit}.Create(ctx, faq, 0)
}
