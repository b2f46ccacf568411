// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"maps"
	"slices"

	"refdesk/cluster/consensus"
)

// view is what one node knows about the cluster.
type view struct {
	self    string
	voters  []string            // sorted
	current map[string]Position // this node's position, and the answers to its latest requests
	seen    map[string]Position // the latest position of each node that has answered this process
}

// action is what a node does next.
type action int

const (
	// The actions that end a wait.
	start   action = iota // run Raft
	fetch                 // install the converted database of step.from
	convert               // convert the database of step.from, and install it

	// The reasons to wait.
	awaitHold      // step.nodes are on hold
	awaitVoters    // step.nodes have not answered
	awaitConverter // step.from converts
	awaitCopy      // no converted database covers this node's log yet
	awaitMajority  // step.nodes have not installed this node's converted database
)

// step is the result of decide.
type step struct {
	action action
	from   string
	nodes  []string

	// For convert:
	target  consensus.EntryID // the position of the converted database
	orderly bool              // the database of from has every acknowledged command
}

// decide returns a node's next step. Nodes with the same view choose the same converting node.
func decide(v view) step {
	if from := v.source(); from != "" {
		return step{action: fetch, from: from}
	}
	if v.current[v.self].converted() {
		return v.afterConversion()
	}

	// A voter that runs Raft may be adding to the history that would be converted.
	running := v.votersThat(func(p Position) bool { return p.Running })
	if len(running) > 0 || v.isMajority(v.votersThat(Position.converted)) || !slices.Contains(v.voters, v.self) {
		return step{action: awaitCopy}
	}

	if held := v.votersThat(func(p Position) bool { return p.Hold }); len(held) > 0 {
		return step{action: awaitHold, nodes: held}
	}
	if missing := v.votersExcept(slices.Collect(maps.Keys(v.current))); len(missing) > 0 {
		return step{action: awaitVoters, nodes: missing}
	}

	// The waiting voters overlap with every majority, so the best of their logs has each committed entry.
	waiting := v.votersThat(func(p Position) bool { return !p.converted() })
	converter := v.latest(waiting, func(p Position) consensus.EntryID { return p.Last })
	if converter != v.self {
		return step{action: awaitConverter, from: converter}
	}
	return v.conversion(waiting)
}

// source returns the node with the latest converted database that this node can install, or "".
func (v view) source() string {
	var usable []string
	for _, id := range slices.Sorted(maps.Keys(v.current)) {
		p := v.current[id]
		if p.converted() && v.current[v.self].coveredBy(p.Applied) && (p.Running || v.stillComplete(p)) {
			usable = append(usable, id)
		}
	}
	return v.latest(usable, func(p Position) consensus.EntryID { return p.Applied })
}

// stillComplete reports whether a conversion on which Raft has not run yet covers the log of every
// voter. Otherwise, voters that were rolled back have elected a leader since. That one would win
// the converted nodes' votes and append to their data, even if none of its entries was committed.
//
// It goes by the conversion's voters, because this node's log may end before a change of them.
func (v view) stillComplete(conversion Position) bool {
	uncovered := func(id string) bool {
		p, answered := v.seen[id]
		return !answered || (p.Applied != conversion.Applied && !p.coveredBy(conversion.Applied))
	}
	return !slices.ContainsFunc(conversion.Voters, uncovered)
}

// afterConversion decides for a node that has installed a conversion. It may run Raft once a
// majority has the same one, because no old release can be elected any more.
func (v view) afterConversion() step {
	own := v.current[v.self].Applied
	same := v.votersThat(func(p Position) bool { return p.converted() && p.Applied == own })
	if v.isMajority(same) {
		return step{action: start}
	}
	return step{action: awaitMajority, nodes: v.votersExcept(same)}
}

// conversion returns the step of the converting node.
func (v view) conversion(waiting []string) step {
	s := step{action: convert, orderly: true}
	s.from = v.latest(waiting, func(p Position) consensus.EntryID { return p.Applied })
	if v.current[s.from].Applied == v.current[v.self].Applied {
		s.from = v.self
	}

	// The target lies beyond every log, so that each is dropped. It is not in a new term, in which
	// nodes that are rolled back could elect a leader too.
	for _, id := range v.voters {
		p := v.current[id]
		s.target.Term = max(s.target.Term, p.Last.Term)
		s.target.Index = max(s.target.Index, p.Last.Index+1)
		s.orderly = s.orderly && p.Orderly
	}
	return s
}

// latest returns the node with the latest entry, and of several the last in ids. It returns "" if
// there are none.
func (v view) latest(ids []string, entry func(Position) consensus.EntryID) (best string) {
	for _, id := range ids {
		if best == "" || !entry(v.current[id]).Before(entry(v.current[best])) {
			best = id
		}
	}
	return best
}

// votersThat returns the voters that have answered with a matching position.
func (v view) votersThat(matches func(Position) bool) []string {
	return slices.DeleteFunc(slices.Clone(v.voters), func(id string) bool {
		p, answered := v.current[id]
		return !answered || !matches(p)
	})
}

func (v view) votersExcept(ids []string) []string {
	return slices.DeleteFunc(slices.Clone(v.voters), func(id string) bool { return slices.Contains(ids, id) })
}

func (v view) isMajority(ids []string) bool { return len(ids) > len(v.voters)/2 }
