// SPDX-License-Identifier: Apache-2.0

package node

import (
	"fmt"
	"strings"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/membership"
)

// describe says how many of the desk's nodes answer, and what that means.
func describe(s cluster.Status, members []membership.Member, now time.Time) (quorum bool, words string) {
	voters, silent := countVoters(members, now)
	up, need := voters-len(silent), voters/2+1
	quorum = up >= need && s.Leader != ""
	switch {
	case voters == 0:
		words = "This node has not read yet who the desk's nodes are."
	case up < need:
		words = fmt.Sprintf("No majority: %d of %d nodes %s: %s. The desk can't confirm anything until %s back.",
			len(silent), voters, dont(len(silent)), strings.Join(silent, ", "), someOf(need-up, len(silent)))
	case s.Leader == "":
		words = "The nodes are choosing a leader. The desk can't confirm anything until they have."
	case voters == 1:
		words = "One node is the whole desk: when it fails, chat is down until it is back."
	default:
		words = fmt.Sprintf("%d of %d voters are up, and %d are needed: %s.", up, voters, need, mayFail(up-need))
		if voters%2 == 0 {
			words += fmt.Sprintf(" An even number of voters survives no more failures than %d would; add one or remove one.", voters-1)
		}
	}
	if s.TimeoutFactor > 1 && up >= need {
		words += fmt.Sprintf(" The nodes have been slow to answer, so they wait %d times as long as usual before they replace the leader. "+
			"See whether their machines are overloaded.", s.TimeoutFactor)
	}
	return quorum, words
}

// countVoters returns how many nodes vote, and names those of them that don't answer.
func countVoters(members []membership.Member, now time.Time) (voters int, silent []string) {
	for _, m := range members {
		if !m.Voter {
			continue
		}
		voters++
		if !m.Up {
			silent = append(silent, m.ID+silentSince(m, now))
		}
	}
	return voters, silent
}

// silentSince returns " (since 14:02)" for a node that was heard before, and otherwise "".
func silentSince(m membership.Member, now time.Time) string {
	if m.Silent < 0 {
		return ""
	}
	at := now.Add(-m.Silent)
	if m.Silent < 20*time.Hour {
		return at.Format(" (since 15:04)")
	}
	return at.Format(" (since 2 January, 15:04)")
}

func dont(n int) string {
	if n == 1 {
		return "doesn't answer"
	}
	return "don't answer"
}

// someOf says how many of the silent nodes have to return.
func someOf(missing, silent int) string {
	switch {
	case silent == 1:
		return "it is"
	case missing == silent:
		return "they are"
	case missing == 1:
		return "one of them is"
	}
	return fmt.Sprintf("%d of them are", missing)
}

// mayFail says how many nodes may fail.
func mayFail(n int) string {
	switch n {
	case 0:
		return "no other may fail"
	case 1:
		return "one more may fail"
	}
	return fmt.Sprintf("%d more may fail", n)
}
