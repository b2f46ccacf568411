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
}

// keptAuditLog, at the start of Erase.Kept, sets ErasureKept.AuditLog.
const keptAuditLog = "audit"

// ErasureKeptNumbers returns the value for Erase.Kept. It plans the erasure, which is too slow for Apply.
func (r Reader) ErasureKeptNumbers(x *Erase) (string, error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return "", err
	}
	plan, err := r.PlanErasure(x)
	if err != nil {
		return "", err
	}

	numbers := slices.Concat(plan.Review.Chats, plan.Review.Tickets, plan.Review.Derived)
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
	return strings.Join(words, " "), nil
}

// kept parses x.Kept. It skips any other word that is not the number of a stored chat or ticket.
func (x *Erase) kept(src ReadTx) (kept ErasureKept) {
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
