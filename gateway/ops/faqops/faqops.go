// SPDX-License-Identifier: Apache-2.0

// Package faqops implements the FAQ operations that the staff pages, bulk actions, the importer and
// the CLI share.
//
// The desk validates and authorises every command. This package adds the rules around them: partial
// updates, who may widen an FAQ's audience, the choice of slugs, and unwrapping Safe Links. Callers parse
// the input and word the result; refusals are *desk.Error values or the errors declared here.
package faqops

import (
	"cmp"
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/format/markdown"
)

var (
	// ErrStaysStaffOnly refuses to widen the audience of a staff-only FAQ that the user may not have read.
	ErrStaysStaffOnly = errors.New("the FAQ is for staff only")

	// ErrWithdrawn refuses to let an import publish an FAQ that staff have turned into a draft.
	ErrWithdrawn = errors.New("staff withdrew the FAQ")

	// ErrNoSuchTopic means that an FAQ does not have the topic to remove or rename.
	ErrNoSuchTopic = errors.New("the FAQ does not have the topic")
)

// Ops runs FAQ operations for one request of one actor.
type Ops struct {
	// Commit commits a command as the actor, with the request's idempotency key.
	Commit func(context.Context, desk.Command) (desk.Result, error)
}

func (o Ops) commit(ctx context.Context, c desk.Command) error {
	_, err := o.Commit(ctx, c)
	return err
}

// Create adds an FAQ. proposal is the number of the proposal that it replaces, or 0.
func (o Ops) Create(ctx context.Context, faq desk.FAQ, proposal uint64) error {
	if IsReserved(faq.Slug) {
		return &desk.Error{Code: desk.Exists, Field: desk.FieldSlug}
	}

	faq.Answer = safelink.Unwrap(faq.Answer)
	if err := CheckAnswer(nil, faq.Answer); err != nil {
		return err
	}
	return o.commit(ctx, &desk.SetFAQ{FAQ: faq, New: true, Proposal: proposal})
}

// Save applies a patch to an FAQ. It fails with Conflict if the FAQ has changed since stored was read,
// and with NotFound if it was deleted.
func (o Ops) Save(ctx context.Context, stored *desk.FAQ, patch Patch) error {
	_, err := o.Update(ctx, stored, patch)
	return err
}

// Update is like Save, but also returns the FAQ's slug, which can change when a draft is first published;
// see desk.FAQ.ProvisionalSlug.
func (o Ops) Update(ctx context.Context, stored *desk.FAQ, patch Patch) (slug string, err error) {
	if patch.Answer != nil {
		patch.Answer = new(safelink.Unwrap(*patch.Answer))
	}

	faq := patch.Apply(*stored)
	if err := CheckAnswer(stored, faq.Answer); err != nil {
		return "", err
	}

	result, err := o.Commit(ctx, &desk.SetFAQ{FAQ: faq, FinalSlug: finalSlug(faq.Question)})
	return cmp.Or(result.Value, stored.Slug), err
}

// CheckAnswer refuses an answer that is too complex to render. stored is nil for a new FAQ. An
// unchanged answer passes, so that staff can still withdraw its FAQ.
func CheckAnswer(stored *desk.FAQ, answer string) error {
	if stored != nil && stored.Answer == answer {
		return nil
	}
	return markdown.Check(answer)
}

// SetState changes the visibility of an FAQ that the user has not opened, as in a bulk action.
func (o Ops) SetState(ctx context.Context, stored *desk.FAQ, state desk.FAQState) error {
	if err := checkUnopened(stored, state); err != nil {
		return err
	}
	return o.Save(ctx, stored, Patch{State: &state})
}

func checkUnopened(stored *desk.FAQ, state desk.FAQState) error {
	if stored.State == desk.FAQStaffOnly && state != stored.State {
		return ErrStaysStaffOnly
	}
	return nil
}

// Feature sets whether an FAQ comes first on the help centre's home page, without counting as an edit.
func (o Ops) Feature(ctx context.Context, slug string, featured bool) error {
	return o.commit(ctx, &desk.FeatureFAQ{Slug: slug, Featured: featured})
}

// SetReview sets an FAQ's owner and review date without counting as an edit.
func (o Ops) SetReview(ctx context.Context, slug, owner string, due desk.Time) error {
	return o.commit(ctx, &desk.SetFAQReview{Slug: slug, Owner: owner, Due: due})
}

// Delete removes an FAQ. See desk.Reader.KeepsFAQText for whether it can be restored.
func (o Ops) Delete(ctx context.Context, slug string) error {
	return o.commit(ctx, &desk.DeleteFAQ{Slug: slug})
}
