// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"testing"
)

func TestRounds(t *testing.T) {
	all, spread, first := []int{0, 1, 2, 3, 4, 5, 6, 7, 8}, []int{0, 3, 6}, []int{0}
	for _, tc := range []struct {
		server server
		part   string
		want   []int
	}{
		{&desk{title: threeNodes, nodes: 3}, "messages", all},
		{&desk{title: lastOnThree, nodes: 3}, "logins", all},
		{&desk{title: threeNodes, nodes: 3}, "kill", spread},
		{&desk{title: threeNodes, nodes: 3}, "shift", spread},
		{&desk{title: oneNode, nodes: 1}, "shift", spread},
		{&desk{title: baseline, nodes: 1}, "messages", spread},
		{&desk{title: baseline, nodes: 1}, "logins", nil},
		{prosody("", "", "", true), "logins", spread},
		{prosody("", "", "", false), "messages", first},
	} {
		var got []int
		for round := range full().rounds {
			if tc.server.takes(tc.part, round) {
				got = append(got, round)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s, %s: rounds %v, want %v", tc.server.name(), tc.part, got, tc.want)
		}
	}
}
