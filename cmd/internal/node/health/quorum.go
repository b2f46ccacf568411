// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web"
)

// changedAddressAdvice is for nodes that are running, but cannot reach each other.
const changedAddressAdvice = "If a node's IP address has changed, list the new addresses under [cluster.peers.ID] on every node; " +
	"see docs/operations/moving.md."

// describeQuorum reports whether the cluster has a quorum and a leader, with a summary for admins.
func describeQuorum(s cluster.Status, members []membership.Member, now time.Time) (quorum bool, summary string) {
	voters, silent := countVoters(members, now)
	up := voters - len(silent)
	need := voters/2 + 1
	quorum = up >= need && s.Leader != ""

	switch {
	case voters == 0:
		summary = "This node has not loaded the cluster membership yet."
	case up < need:
		summary = fmt.Sprintf("No majority: %d of %d nodes %s: %s. The desk can't save changes until %s back.",
			len(silent), voters, notAnsweringPhrase(len(silent)), strings.Join(silent, ", "), neededPhrase(need-up, len(silent)))
		summary += " " + changedAddressAdvice
	case s.Leader == "":
		summary = "The nodes are electing a leader. The desk can't save changes until they finish."
	case voters == 1:
		summary = "This desk has a single node: if it fails, chat is down until it is back."
	default:
		lagging := laggingVoters(members)
		summary = fmt.Sprintf("%d of %d voters are up, and %d are needed: %s.",
			up, voters, need, tolerancePhrase(max(0, up-len(lagging)-need)))
		for _, m := range lagging {
			summary += " " + m.ID + " doesn't count until it has caught up."
		}
		if voters%2 == 0 {
			summary += " " + EvenVotersAdvice(voters)
		}
	}

	if s.TimeoutFactor > 1 && up >= need {
		summary += fmt.Sprintf(" The nodes have been slow to respond, so the election timeout is %d times "+
			"as long as usual. Check whether their machines are overloaded.", s.TimeoutFactor)
	}
	return quorum, summary
}

// EvenVotersAdvice recommends an odd cluster size instead of the given even one.
func EvenVotersAdvice(voters int) string {
	return fmt.Sprintf("An even number of voters does not improve fault tolerance: run %d or %d nodes.", voters-1, voters+1)
}

// countVoters returns the number of voters and a label for each unreachable one.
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

// laggingVoters returns the voters that are up, but too far behind to help commit a change.
func laggingVoters(members []membership.Member) (lagging []membership.Member) {
	for _, m := range members {
		if m.Voter && m.Behind > 0 {
			lagging = append(lagging, m)
		}
	}
	return lagging
}

// laggingProblems reports voters that have been behind the leader for longer than a restart explains.
func laggingProblems(s cluster.Status, members []membership.Member) (out []problem) {
	for _, m := range laggingVoters(members) {
		if s.Leader != "" && m.Behind >= unreachableGrace {
			title := m.ID + " is not keeping up with the leader"
			out = append(out, problem{title: title, text: title + ". Check its log, its disk and its connection to " + s.Leader + "."})
		}
	}
	return out
}

// silentSince returns a suffix such as " (since 14:02)", or "" if the node was never seen.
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

func notAnsweringPhrase(n int) string {
	if n == 1 {
		return "doesn't answer"
	}
	return "don't answer"
}

// neededPhrase phrases how many of the unreachable nodes must return.
func neededPhrase(missing, silent int) string {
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

// tolerancePhrase phrases how many more nodes may fail.
func tolerancePhrase(n int) string {
	switch n {
	case 0:
		return "no further failure can be tolerated"
	case 1:
		return "one more can fail"
	}
	return fmt.Sprintf("%d more can fail", n)
}

// Ready returns nil if the node can commit commands, and otherwise the reason. It backs /readyz.
func Ready(ctx context.Context, store *replica.Store) error {
	s, err := store.Status(ctx)
	switch {
	case err != nil:
		return err
	case s.Full:
		return web.NotReady("the disk is nearly full")
	case s.Ready:
		return nil
	}

	members, err := store.Members.List(ctx)
	if err != nil {
		return err
	}

	quorum, summary := describeQuorum(s, members, time.Now())
	if quorum {
		return web.NotReady("this node is starting")
	}
	return web.NotReady(strings.ToLower(summary[:1]) + summary[1:])
}

// QuorumSummary describes the state of the quorum, to explain why a node is not serving yet.
func (m *Monitor) QuorumSummary(ctx context.Context) string {
	s, err := m.Store.Status(ctx)
	members, errMembers := m.Store.Members.List(ctx)
	if err := errors.Join(err, errMembers); err != nil {
		return err.Error()
	}
	_, summary := describeQuorum(s, members, time.Now())
	return summary
}
