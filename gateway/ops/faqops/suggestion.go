// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
)

// Propose stores a draft from a chat or ticket for a lead to review.
func (o Ops) Propose(ctx context.Context, number uint64, question, answer string) error {
	answer = safelink.Unwrap(answer)
	if err := CheckAnswer(nil, answer); err != nil {
		return err
	}
	return o.commit(ctx, &desk.ProposeFAQ{Number: number, Question: question, Answer: answer})
}

// DiscardProposal deletes the proposal from a chat or ticket.
func (o Ops) DiscardProposal(ctx context.Context, number uint64) error {
	return o.commit(ctx, &desk.DiscardFAQProposal{Number: number})
}

// AddPhrasing accepts a suggestion as an alternative phrasing of the FAQ with the given slug. replace
// is the phrasing to remove if the FAQ is full, or "".
func (o Ops) AddPhrasing(ctx context.Context, source desk.PhrasingSource, slug, text, replace string) error {
	add := &desk.AddPhrasing{Source: source, Text: text, Replace: replace}
	if source.Query != "" {
		add.Source.Slug = slug
	} else if slug != source.Slug {
		add.To = slug
	}
	return o.commit(ctx, add)
}

// StartDraft accepts a suggestion as the question of a new draft.
func (o Ops) StartDraft(ctx context.Context, source desk.PhrasingSource, library, slug, question string) error {
	return o.commit(ctx, &desk.AddPhrasing{Source: source, Text: question, Draft: true, To: slug, Library: library})
}

// DismissSuggestion removes a suggestion from the list.
func (o Ops) DismissSuggestion(ctx context.Context, source desk.PhrasingSource) error {
	return o.commit(ctx, &desk.DismissPhrasing{Source: source})
}

// RestoreSuggestion undoes AddPhrasing, StartDraft or DismissSuggestion.
func (o Ops) RestoreSuggestion(ctx context.Context, source desk.PhrasingSource) error {
	return o.commit(ctx, &desk.RestorePhrasing{Source: source})
}
