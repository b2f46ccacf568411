// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func answered(p *proposal) bool {
	select {
	case <-p.applied:
		return true
	default:
		return false
	}
}

// A command that is withdrawn in time was never in the log; the others enter it in their order, and
// each gets its own result.
func TestProposals(t *testing.T) {
	ps := newProposals()
	first := ps.queue(desk.Request{})
	second := ps.queue(desk.Request{})
	third := ps.queue(desk.Request{})
	if !ps.withdraw(second) || ps.withdraw(second) {
		t.Error("a queued command can't be withdrawn, or twice")
	}
	if batch := ps.nextBatch(t.Context()); !slices.Equal(batch, []*proposal{first, third}) {
		t.Fatalf("the batch is %v", batch)
	}

	if ps.withdraw(third) {
		t.Error("a command was withdrawn that may be in the log")
	}

	firstMark := ps.register(first)
	thirdMark := ps.register(third)
	ps.answer(newProposals().register(second), result{})
	ps.answer(nil, result{})
	if answered(first) {
		t.Error("an entry of another process answers a command of this one")
	}

	ps.answer(firstMark, result{term: 1})
	if !answered(first) || answered(third) {
		t.Error("the first entry doesn't answer the first command, and only that")
	}

	ps.answer(thirdMark, result{term: 2})
	if first.result.term != 1 || third.result.term != 2 {
		t.Errorf("the results are of the terms %d and %d", first.result.term, third.result.term)
	}
	if len(ps.queued)+len(ps.appended) != 0 {
		t.Error("something is left behind")
	}
}

// After a leadership, what was only queued can still be withdrawn, so its caller may try it again
// elsewhere.
func TestAbandonedProposals(t *testing.T) {
	ps := newProposals()
	ps.register(newProposal(desk.Request{}))
	queued := ps.queue(desk.Request{})
	ps.abandon()
	if !ps.withdraw(queued) || len(ps.appended) != 0 {
		t.Error("a queued command counts as appended, or an appended one is kept")
	}
}
