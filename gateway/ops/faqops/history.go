// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// DeleteHistory removes all old versions of an FAQ.
func (o Ops) DeleteHistory(ctx context.Context, slug string) error {
	return o.commit(ctx, &desk.DeleteFAQHistory{Slug: slug})
}

// Purge removes a deleted FAQ for good.
func (o Ops) Purge(ctx context.Context, id uint64) error {
	return o.commit(ctx, &desk.PurgeFAQ{ID: id})
}

// Restoration says how a deleted FAQ returns.
type Restoration struct {
	*desk.DeletedFAQ
	Slug        string // differs from the FAQ's own if that is taken
	LosesOrigin bool   // a later import has given its old ID or URL to another FAQ
}

// PlanRestoration decides how a deleted FAQ would return now.
func PlanRestoration(rd desk.Reader, id uint64) (Restoration, error) {
	d, err := rd.DeletedFAQ(id)
	if err != nil {
		return Restoration{}, err
	}

	// An FAQ that has not changed since the deletion already shared the ID, from another site.
	tookOrigin := func(other *desk.FAQ) bool {
		return other.Library == d.FAQ.Library && other.Updated >= d.At && sharesOrigin(&d.FAQ, other)
	}

	return Restoration{
		DeletedFAQ:  d,
		Slug:        NewSlugs(rd).Claim(d.FAQ.Library, d.FAQ.Slug),
		LosesOrigin: slices.ContainsFunc(rd.FAQs(), tookOrigin),
	}, nil
}

func sharesOrigin(a, b *desk.FAQ) bool {
	sameID := a.OldID != "" && strings.EqualFold(a.OldID, b.OldID)
	sameURL := a.OldURL != "" && OldPage(a) == OldPage(b)
	return sameID || sameURL
}

// Restore brings back a deleted FAQ as planned.
func (o Ops) Restore(ctx context.Context, plan Restoration) error {
	return o.commit(ctx, &desk.RestoreFAQ{ID: plan.ID, Slug: plan.Slug, DropOrigin: plan.LosesOrigin})
}
