// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/membership"
	"refdesk/gateway/ops/adminops"
)

// problem is a condition that needs an admin's attention.
type problem struct {
	text  string         // symptom, cause and remedy
	topic adminops.Topic // related setup step, if any
	// title is the alert's subject, and identifies the problem for as long as it lasts. It is empty
	// if the alert is raised elsewhere: by CheckQuorum, through the Raft log for mail and backups,
	// or by the peer that has the problem.
	title string
	local bool // this node raises the alert; otherwise the leader does

	peer        string // the node that reported it, unless that is this one
	hasEvent    bool   // an event tells the connected admins
	failedAlert bool   // it concerns the delivery of alerts, so it is not emailed to admins
	userCaused  bool   // a visitor or campus user can cause it, so it must not use up the daily digest
}

// problems runs all checks.
func (m *Monitor) problems(ctx context.Context, s cluster.Status, members []membership.Member, now time.Time) []problem {
	if s.Contacted.Before(m.Started) {
		s.Contacted = m.Started
	}

	// Problems appear on pages and in emails, so they give times in the library's zone.
	if zone, err := desk.Get(ctx, m.Store, m.Store.Actor(), rota.DefaultZone); err == nil {
		now = now.In(zone)
	}

	deskNow := m.Store.Now().In(now.Location())
	all := slices.Concat(
		nodeProblems(s, members, uint64(m.Config.Cluster.Reserve)<<20, m.Started, now),
		laggingProblems(s, members),
		m.deskTimeProblems(ctx),
		m.sharedURLProblems(),
		m.referenceProblems(ctx),
		m.queueProblems(ctx),
		m.mailQueueProblems(ctx),
		m.suspendedMailProblems(ctx),
		m.alertMailProblems(),
		m.eventProblems(ctx, members, deskNow),
		m.oidcProblems(ctx, deskNow),
		m.signInProblems(ctx, members),
		m.accountProblems(ctx),
		m.webhookProblems(ctx, deskNow),
		m.smsProblems(ctx, deskNow),
		m.apiKeyProblems(ctx, deskNow),
		m.incomingMailProblems(ctx, deskNow),
	)

	for _, p := range m.localProblems(now) {
		if !slices.Contains(texts(all), p.text) { // may duplicate a stored problem, such as a failed backup
			all = append(all, p)
		}
	}
	return append(all, peerProblems(s.ID, members, all)...)
}

// eventProblems runs the checks whose problems may have an event. It only reads the local store.
func (m *Monitor) eventProblems(ctx context.Context, members []membership.Member, now time.Time) []problem {
	return slices.Concat(m.mailProblems(ctx), m.backupProblems(ctx, members, now))
}

// localProblems runs the checks that only this node can make. It never blocks.
func (m *Monitor) localProblems(now time.Time) []problem {
	return slices.Concat(
		m.systemClockProblems(),
		m.dataDirProblems(),
		m.reloadProblems(),
		m.unknownKeyProblems(),
		m.portProxyProblems(),
		m.certificateProblems(),
		m.linkProblems(now),
		m.proxyProblems(),
		m.failoverProblems(),
		m.backupDirProblems(),
		jobProblems(m.Store.NodeID, m.Store.Jobs().Status(now)),
		searchProblems(m.Store.NodeID, m.SearchErr()),
		searchModelProblems(m.Store.NodeID, m.ModelErr()),
		nonEmpty(problem{title: "Push notifications are failing", text: m.PushProblem(now), local: true}),
	)
}

// LocalReport returns this node's local problems, one per line, for sending to its peers.
func (m *Monitor) LocalReport() string {
	lines := texts(m.localProblems(time.Now()))
	if signIn := m.signInReport.Load(); signIn != nil {
		lines = slices.Concat(*signIn, lines)
	}
	return strings.Join(lines, "\n")
}

func peerPrefix(node string) string { return node + " says: " }

// peerProblems returns the problems that other nodes report, omitting those in known.
func peerProblems(self string, members []membership.Member, known []problem) (out []problem) {
	for _, m := range members {
		for text := range strings.SplitSeq(m.Problem, "\n") {
			if m.Up && m.ID != self && text != "" && !slices.Contains(texts(known), text) {
				out = append(out, problem{peer: m.ID, text: peerPrefix(m.ID) + text})
			}
		}
	}
	return out
}

// nonEmpty returns p as a one-element list, or nil if it has no text.
func nonEmpty(p problem) []problem {
	if p.text == "" {
		return nil
	}
	return []problem{p}
}

// texts returns the problems' messages as a non-nil slice.
func texts(list []problem) []string {
	out := make([]string, len(list))
	for i, p := range list {
		out[i] = p.text
	}
	return out
}

// unreachableGrace is how long a node may be unreachable before it is reported, to allow for
// restarts.
const unreachableGrace = 2 * time.Minute

// ElectionGrace is how long the cluster may lack a leader before that is reported.
const ElectionGrace = 10 * time.Second

// nodeProblems reports a lost quorum, unreachable voters and full disks. reserve is the disk
// reserve in bytes. A peer that was never seen counts as unreachable since started.
func nodeProblems(s cluster.Status, members []membership.Member, reserve uint64, started, now time.Time) (out []problem) {
	quorum, summary := describeQuorum(s, members, now)
	voters, away := countVoters(members, now)
	tooFew := voters > 0 && voters-len(away) <= voters/2 // to elect a leader
	if !quorum && (tooFew || now.Sub(s.Contacted) >= ElectionGrace) {
		out = append(out, problem{text: summary})
	}

	for _, m := range members {
		silent := m.Silent
		if silent < 0 {
			silent = now.Sub(started)
		}

		if quorum && m.Voter && !m.Up && silent >= unreachableGrace {
			title := m.ID + " doesn't answer" + silentSince(m, now)
			out = append(out, problem{title: title, text: fmt.Sprintf("%s. Check that its machine is running, that the nodes can reach each other, and what refdesk status "+
				"reports there. Remove it only if the machine is permanently lost: refdesk leave --node %s. %s", title, m.ID, changedAddressAdvice)})
		}

		short := diskStateOf(m, reserve)
		if m.ID == s.ID && s.Full {
			short = diskFull // writes resume only somewhat above the reserve
		}
		out = append(out, diskProblems(m, short)...)
	}

	return out
}
