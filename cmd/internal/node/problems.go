// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/membership"
	"refdesk/gateway/web/staff/admin"
)

// Whatever needs a person stands in one list, which is made anew each time it is read: a problem that has ended is gone. Status, the pages
// Nodes and Set-up, the metrics, the service manager and the alarms all read this list, and judge nothing themselves. To add a problem, write a
// function that returns []problem beside its subject, and call it from problems or ownProblems.

// problem is something that needs a person.
type problem struct {
	text  string      // what is wrong, why, and what to do
	topic admin.Topic // the step of the set-up that it concerns, if any
	// head is the title of its alarm. It stays the same while the problem lasts. It is "" where the alarm goes another way: a lost majority
	// can't wait for the list, mail and backups are told through the log, and other nodes tell of their own.
	head string
	own  bool // it is this node's, which raises the alarm; of all others the leader does
}

// problems returns the list.
func (n *Node) problems(ctx context.Context, s cluster.Status, members []membership.Member, now time.Time) []problem {
	if s.Contacted.Before(n.started) {
		s.Contacted = n.started
	}
	all := slices.Concat(
		nodeProblems(s, members, uint64(n.cfg.Cluster.Reserve)<<20, n.started, now), n.addressProblems(), n.mailProblems(ctx),
		n.mailQueueProblems(ctx),
		n.backupProblems(ctx, members, now), n.signOnProblems(ctx, now), n.directoryProblems(ctx), n.webhookProblems(ctx, now),
		n.incomingMailProblems(ctx, now),
	)
	for _, p := range n.ownProblems(now) {
		if !slices.Contains(texts(all), p.text) { // the records may have it already, such as why a backup has failed
			all = append(all, p)
		}
	}
	return append(all, othersProblems(s.ID, members, all)...)
}

// ownProblems lists what only this node can know. It never waits.
func (n *Node) ownProblems(now time.Time) []problem {
	return slices.Concat(n.dataProblems(), n.reloadProblems(), n.certificateProblems(), n.linkProblems(now), n.proxyProblems(), n.reachProblems(), n.backupDirProblems())
}

// toldProblems returns this node's own problems as the other nodes get them, one on each line.
func (n *Node) toldProblems() string { return strings.Join(texts(n.ownProblems(time.Now())), "\n") }

// othersProblems lists what the other nodes say of themselves, unless it is known already.
func othersProblems(here string, members []membership.Member, known []problem) (out []problem) {
	for _, m := range members {
		for text := range strings.SplitSeq(m.Problem, "\n") {
			if m.Up && m.ID != here && text != "" && !slices.Contains(texts(known), text) {
				out = append(out, problem{text: m.ID + " says: " + text})
			}
		}
	}
	return out
}

// listed returns a list with one problem, or an empty one if that has no text.
func listed(p problem) []problem {
	if p.text == "" {
		return nil
	}
	return []problem{p}
}

// texts returns the sentences of a list, never nil.
func texts(list []problem) []string {
	out := make([]string, len(list))
	for i, p := range list {
		out[i] = p.text
	}
	return out
}

// silentTooLong is the time without an answer after which a node needs a person; one that is restarted is back before.
const silentTooLong = 2 * time.Minute

// electionTime is the time after which a desk without a leader needs a person.
const electionTime = 10 * time.Second

// nodeProblems lists the problems of the nodes. Reserve is how many bytes of a disk have to stay free, and started is since when this node
// could have heard the others. A desk that has just lost its leader chooses another one by itself.
func nodeProblems(s cluster.Status, members []membership.Member, reserve uint64, started, now time.Time) (out []problem) {
	quorum, words := describe(s, members, now)
	voters, away := countVoters(members, now)
	tooFew := voters > 0 && voters-len(away) <= voters/2 // to choose a leader
	if !quorum && (tooFew || now.Sub(s.Contacted) >= electionTime) {
		out = append(out, problem{text: words})
	}
	for _, m := range members {
		silent := m.Silent
		if silent < 0 {
			silent = now.Sub(started)
		}
		if quorum && m.Voter && !m.Up && silent >= silentTooLong {
			head := m.ID + " doesn't answer" + silentSince(m, now)
			out = append(out, problem{head: head, text: fmt.Sprintf("%s. See whether its machine is on, whether the network between the nodes works, and what "+
				"refdesk status says there. Only if that machine is gone for good, remove it from the desk: refdesk leave --node %s.", head, m.ID)})
		}
		short := shortageOf(m, reserve)
		if m.ID == s.ID && s.Full {
			short = closed // it takes a little more than the reserve to begin again
		}
		out = append(out, diskProblems(m, short)...)
	}
	return out
}
