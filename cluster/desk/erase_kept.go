// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// maxErasureKept limits the chats and tickets in an ErasureKept.
const maxErasureKept = 200

// ErasureKept records where the items of an ErasureReview are. Their text would identify the person.
type ErasureKept struct {
	Chats, Tickets []uint64
	More           bool // the lists are incomplete
	AuditLog       bool `since:"17"` // an entry there may name the person

	Texts []KeptKind `since:"18"` // of the library's own records that mention the person
}

// keptAuditLog, at the start of Erase.Kept, sets ErasureKept.AuditLog.
const keptAuditLog = "audit"

// ListKept returns a copy of x with Kept and KeptTexts. It plans the erasure, which is too slow for Apply.
func (r Reader) ListKept(x *Erase) (*Erase, error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return nil, err
	}
	plan, err := r.PlanErasure(x)
	if err != nil {
		return nil, err
	}

	numbers := slices.Concat(plan.Review.Chats, plan.Review.Tickets, plan.Review.Derived, plan.Review.Relayed)
	for _, m := range plan.Review.NearMatches {
		numbers = append(numbers, m.Number)
	}
	for _, f := range plan.Review.Files {
		numbers = append(numbers, f.Entry.Ticket)
	}
	for _, j := range plan.Review.Joint {
		numbers = append(numbers, cmp.Or(j.MovesTo, j.Entry.Ticket))
	}
	slices.Sort(numbers)
	numbers = slices.Compact(numbers)

	var words []string
	if len(plan.Review.Audit) > 0 {
		words = append(words, keptAuditLog)
	}
	for _, n := range numbers[:min(len(numbers), maxErasureKept+1)] {
		words = append(words, strconv.FormatUint(n, 10))
	}

	var kinds []string
	for _, text := range plan.Review.Texts {
		kinds = append(kinds, string(text.Kind))
	}

	listed := *x
	listed.Kept = strings.Join(words, " ")
	listed.KeptTexts = strings.Join(unique(kinds), " ")
	return &listed, nil
}

// kept parses x.Kept and x.KeptTexts. It skips any other word that is not the number of a stored chat or ticket.
func (x *Erase) kept(src ReadTx) (kept ErasureKept) {
	for _, kind := range firstN(strings.Fields(x.KeptTexts), maxErasureKept) {
		kept.Texts = append(kept.Texts, KeptKind(kind))
	}

	words := strings.Fields(x.Kept)
	if len(words) > 0 && words[0] == keptAuditLog {
		kept.AuditLog = true
		words = words[1:]
	}
	kept.More = len(words) > maxErasureKept

	for _, word := range words[:min(len(words), maxErasureKept)] {
		switch n, err := strconv.ParseUint(word, 10, 64); {
		case err != nil:
		case load[Chat](src, chatKey(n)) != nil:
			kept.Chats = append(kept.Chats, n)
		case load[Ticket](src, ticketKey(n)) != nil:
			kept.Tickets = append(kept.Tickets, n)
		}
	}
	return kept
}
