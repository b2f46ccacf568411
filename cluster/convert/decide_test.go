// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"testing"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
)

var abc = []string{"a", "b", "c"}

func entry(term, index uint64) consensus.EntryID { return consensus.EntryID{Term: term, Index: index} }

// old is a waiting node that was stopped in an orderly way.
func old(applied, last consensus.EntryID) Position {
	return Position{Level: desk.Floor - 1, Applied: applied, Last: last, Voters: abc, Orderly: true}
}

// installed is a node that has installed a conversion and waits for a majority.
func installed(at consensus.EntryID) Position {
	return Position{Level: desk.Floor, Applied: at, Last: at, Voters: abc}
}

func running(at consensus.EntryID) Position {
	return Position{Level: desk.Floor, Applied: at, Running: true}
}

func TestDecide(t *testing.T) {
	at9 := old(entry(2, 9), entry(2, 9))
	held := at9
	held.Hold = true
	powerCut := at9
	powerCut.Orderly = false

	type positions = map[string]Position
	for _, x := range []struct {
		name    string
		voters  []string  // nil = abc
		current positions // "a" decides
		earlier positions // answers that are no longer current
		want    step
	}{
		{
			name:    "a single voter converts",
			voters:  []string{"a"},
			current: positions{"a": old(entry(2, 7), entry(2, 9))},
			want:    step{action: convert, from: "a", target: entry(2, 10), orderly: true},
		},
		{
			name:    "a majority is not enough",
			current: positions{"a": at9, "b": at9},
			earlier: positions{"c": at9},
			want:    step{action: awaitVoters, nodes: []string{"c"}},
		},
		{
			name:    "a hold on any voter prevents it",
			current: positions{"a": old(entry(2, 9), entry(2, 10)), "b": held, "c": at9},
			want:    step{action: awaitHold, nodes: []string{"b"}},
		},
		{
			name:    "the greatest ID breaks a tie",
			current: positions{"a": at9, "b": at9, "c": at9},
			want:    step{action: awaitConverter, from: "c"},
		},
		{
			name:    "the best log converts the best database",
			current: positions{"a": old(entry(2, 5), entry(2, 11)), "b": at9, "c": old(entry(2, 8), entry(2, 10))},
			want:    step{action: convert, from: "b", target: entry(2, 12), orderly: true},
		},
		{
			name:    "a deposed leader's long log raises only the index",
			current: positions{"a": old(entry(3, 10), entry(3, 10)), "b": old(entry(2, 9), entry(2, 40)), "c": at9},
			want:    step{action: convert, from: "a", target: entry(3, 41), orderly: true},
		},
		{
			name:    "one power cut makes the stop disorderly",
			current: positions{"a": old(entry(2, 9), entry(2, 10)), "b": powerCut, "c": at9},
			want:    step{action: convert, from: "a", target: entry(2, 11)},
		},
		{
			name:    "a non-voter never converts",
			voters:  []string{"b"},
			current: positions{"a": old(entry(2, 9), entry(2, 10)), "b": at9},
			want:    step{action: awaitCopy},
		},
		{
			name:    "a hold does not prevent a fetch",
			current: positions{"a": held, "b": running(entry(3, 20))},
			want:    step{action: fetch, from: "b"},
		},
		{
			name:    "a node that has only logged the raise fetches",
			current: positions{"a": old(entry(2, 8), entry(2, 9)), "b": running(entry(2, 9))},
			want:    step{action: fetch, from: "b"},
		},
		{
			name:    "a copy must reach beyond a stale tail",
			current: positions{"a": old(entry(2, 9), entry(2, 40)), "b": running(entry(3, 20)), "c": running(entry(3, 20))},
			want:    step{action: awaitCopy},
		},
		{
			name:    "a voter that runs Raft prevents a conversion",
			current: positions{"a": old(entry(2, 8), entry(2, 12)), "b": running(entry(2, 9)), "c": old(entry(2, 8), entry(2, 8))},
			want:    step{action: awaitCopy},
		},
		{
			name:    "a conversion is fetched although a voter has stopped since",
			current: positions{"a": at9, "b": installed(entry(2, 10))},
			earlier: positions{"c": at9},
			want:    step{action: fetch, from: "b"},
		},
		{
			name:    "a conversion is not fetched while a voter may lead with an old release",
			current: positions{"a": at9, "b": installed(entry(2, 10))},
			want:    step{action: awaitVoters, nodes: []string{"c"}},
		},
		{
			name:    "a node that doesn't know of its promotion fetches",
			voters:  []string{"b", "c"},
			current: positions{"a": at9, "b": installed(entry(2, 11)), "c": at9},
			want:    step{action: fetch, from: "b"},
		},
		{
			name:    "a conversion that lacks one voter's entry is not fetched",
			current: positions{"a": at9, "b": installed(entry(2, 10)), "c": old(entry(2, 9), entry(3, 10))},
			want:    step{action: awaitConverter, from: "c"},
		},
		{
			name:    "a rolled-back majority's newer data is converted again",
			current: positions{"a": old(entry(2, 9), entry(3, 10)), "b": installed(entry(2, 10)), "c": at9},
			want:    step{action: convert, from: "a", target: entry(3, 11)},
		},
		{
			name:    "a converted node waits for a majority",
			current: positions{"a": installed(entry(2, 10)), "b": at9},
			want:    step{action: awaitMajority, nodes: []string{"b", "c"}},
		},
		{
			name:    "an earlier conversion does not count towards the majority",
			current: positions{"a": installed(entry(3, 11)), "b": installed(entry(2, 10)), "c": at9},
			want:    step{action: awaitMajority, nodes: []string{"b", "c"}},
		},
		{
			name:    "a later conversion replaces an earlier one",
			current: positions{"a": installed(entry(2, 10)), "b": installed(entry(3, 11)), "c": at9},
			want:    step{action: fetch, from: "b"},
		},
		{
			name:    "a majority with the same conversion starts",
			current: positions{"a": installed(entry(2, 10)), "b": running(entry(2, 10))},
			want:    step{action: start},
		},
	} {
		t.Run(x.name, func(t *testing.T) {
			v := view{self: "a", voters: x.voters, current: x.current, seen: maps.Clone(x.current)}
			maps.Copy(v.seen, x.earlier)
			if v.voters == nil {
				v.voters = abc
			}

			if got := decide(v); !reflect.DeepEqual(got, x.want) {
				t.Errorf("got %+v, want %+v", got, x.want)
			}
		})
	}
}

// TestVotersAgreeOnOneConverter gives five voters random logs and databases. Exactly one must convert,
// the others must name it, and all must then fetch its result.
func TestVotersAgreeOnOneConverter(t *testing.T) {
	voters := []string{"a", "b", "c", "d", "e"}
	r := rand.New(rand.NewPCG(1, 2))

	for range 2000 {
		all := map[string]Position{}
		for _, id := range voters {
			applied := entry(1, 1+r.Uint64N(3))
			all[id] = old(applied, entry(1+r.Uint64N(3), applied.Index+r.Uint64N(3)))
		}
		stepOf := func(id string) step { return decide(view{self: id, voters: voters, current: all, seen: all}) }

		converter := stepOf("a").from
		if stepOf("a").action == convert {
			converter = "a"
		}

		conversion := stepOf(converter)
		for _, id := range voters {
			if s := stepOf(id); id != converter && (s.action != awaitConverter || s.from != converter) {
				t.Fatalf("%s: got %+v, want it to wait for %s; positions: %+v", id, s, converter, all)
			}
			if conversion.action != convert || all[converter].Last.Before(all[id].Last) || all[conversion.from].Applied.Before(all[id].Applied) {
				t.Fatalf("%s: got %+v, but %s is ahead; positions: %+v", converter, conversion, id, all)
			}
		}

		all[converter] = Position{Level: desk.Floor, Applied: conversion.target, Last: conversion.target, Voters: voters}
		for _, id := range voters {
			if s := stepOf(id); id != converter && (s.action != fetch || s.from != converter) {
				t.Fatalf("%s: got %+v, want it to fetch from %s; positions: %+v", id, s, converter, all)
			}
		}
	}
}
