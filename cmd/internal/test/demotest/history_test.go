// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"strings"
	"testing"
)

func TestCheckHistory(t *testing.T) {
	acked := []Ack{{ID: "a", Text: "one", Seq: 3}, {ID: "b", Text: "two", Seq: 5}}
	one := Event{Seq: 3, Kind: "message", From: "patron", ID: "a", Text: "one"}
	two := Event{Seq: 5, Kind: "message", From: "patron", ID: "b", Text: "two"}
	claimed := Event{Seq: 4, Kind: "claimed", By: "Ana"}
	for name, tc := range map[string]struct {
		events []Event
		want   string // "" = all is well
	}{
		"all there":              {[]Event{one, claimed, two}, ""},
		"one never acknowledged": {[]Event{one, two, {Seq: 6, Kind: "message", From: "patron", ID: "c", Text: "three"}}, ""},
		"lost":                   {[]Event{one}, "lost"},
		"twice with its id":      {[]Event{one, two, {Seq: 6, Kind: "message", From: "patron", ID: "b", Text: "x"}}, "id b is there 2 times"},
		"twice with a new id":    {[]Event{one, two, {Seq: 6, Kind: "message", From: "patron", ID: "c", Text: "two"}}, `"two" is there 2 times`},
		"another text":           {[]Event{{Seq: 3, Kind: "message", From: "patron", ID: "a", Text: "oen"}, two}, "became"},
		"another seq":            {[]Event{one, {Seq: 6, Kind: "message", From: "patron", ID: "b", Text: "two"}}, "has 6"},
		"out of order":           {[]Event{two, one}, "comes after"},
		"said by staff":          {[]Event{one, two, {Seq: 6, Kind: "message", From: "staff", Text: "two"}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := strings.Join(CheckHistory(acked, tc.events), "; ")
			if (got == "") != (tc.want == "") || !strings.Contains(got, tc.want) {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestCheckAnswers(t *testing.T) {
	said := func(texts ...string) (out []Event) {
		for _, s := range texts {
			out = append(out, Event{Kind: "message", From: "staff", Text: s})
		}
		return out
	}
	for name, tc := range map[string]struct {
		events []Event
		want   int
	}{
		"all there":      {said("a", "b"), 0},
		"lost":           {said("a"), 1},
		"doubled":        {said("a", "b", "b"), 1},
		"somebody's own": {append(said("a", "b"), Event{Kind: "message", From: "patron", Text: "b"}), 0},
	} {
		if got := CheckAnswers([]string{"a", "b"}, tc.events); len(got) != tc.want {
			t.Errorf("%s: checkAnswers = %q, want %d problems", name, got, tc.want)
		}
	}
}
