// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"maps"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/membership"
)

// quorumGrace is how long the quorum must be missing before it is reported. An election takes
// about a second.
const quorumGrace = 3 * time.Second

// quorumTracker detects the loss and recovery of the quorum.
type quorumTracker struct {
	missingSince time.Time // zero while there is a quorum
	reported     bool      // the loss has been reported
}

// observe records the current state. It reports whether a lasting loss began or ended, and in the
// latter case how long it lasted.
func (w *quorumTracker) observe(now time.Time, quorum bool) (changed bool, away time.Duration) {
	switch {
	case quorum:
		changed = w.reported
		away = now.Sub(w.missingSince)
		*w = quorumTracker{}
	case w.missingSince.IsZero():
		w.missingSince = now
	case !w.reported && now.Sub(w.missingSince) >= quorumGrace:
		w.reported, changed = true, true
	}
	return changed, away
}

// CheckQuorum logs the loss or recovery of the quorum. The live voter with the lowest ID also sends
// an alert. Call it about once a second, from one goroutine.
func (m *Monitor) CheckQuorum(ctx context.Context) {
	s, err := m.Store.Status(ctx)
	members, errMembers := m.Store.Members.List(ctx)
	if err != nil || errMembers != nil {
		return // the node is stopping and reports the error itself
	}

	now := time.Now()
	quorum, summary := describeQuorum(s, members, now)
	if !quorum || s.Full { // a full disk also fails commands with NoQuorum
		m.Store.Jobs().QuorumLost()
	}

	changed, away := m.quorum.observe(now, quorum)
	switch {
	case changed && quorum:
		m.Log.Info("quorum restored", "after", away.Round(time.Second).String())
	case changed:
		m.Log.Error("quorum lost", "reason", summary)
	}

	if changed && firstUp(members) == s.ID {
		title := "The desk can’t save changes"
		if quorum {
			title = "The desk is back"
			summary = "The desk has a majority again, after " + away.Round(time.Second).String() + "."
		}
		m.Mail.SendClusterAlert(ctx, title, summary, quorum)
	}
}

// firstUp returns the live voter with the lowest ID.
func firstUp(members []membership.Member) string {
	for _, m := range members {
		if m.Voter && m.Up {
			return m.ID
		}
	}
	return ""
}

// How often problems are checked for alerts, and how long one must be absent before it can alert
// again.
const (
	alertInterval = 10 * time.Second
	realertAfter  = time.Hour
)

// alertTracker deduplicates alerts. It is keyed by problem title.
type alertTracker map[string]alertState

type alertState struct {
	seen    time.Time // when the problem was last present
	alerted bool
}

// observe records the current problems and returns those to alert on: present twice in a row and
// not alerted recently.
func (w alertTracker) observe(now time.Time, list []problem) (alerts []problem) {
	for _, p := range list {
		x, known := w[p.title]
		if known && !x.alerted && p.title != "" {
			alerts = append(alerts, p)
		}
		w[p.title] = alertState{seen: now, alerted: known}
	}

	maps.DeleteFunc(w, func(_ string, x alertState) bool {
		return x.seen.Before(now) && (!x.alerted || now.Sub(x.seen) >= realertAfter)
	})
	return alerts
}

// RunAlerts sends an alert for each new problem, tells the connected admins, and shows the first
// problem to the service manager.
// Every node tracks the problems, so that a new leader doesn't repeat alerts.
func (m *Monitor) RunAlerts(ctx context.Context) error {
	w := alertTracker{}
	for lifetime.Every(ctx, m.Timing.Interval) {
		s, _ := m.Status(ctx) // errors are reported in s.Error
		if ctx.Err() != nil {
			break
		}

		first := ""
		if len(s.Problems) > 0 {
			first = s.Problems[0]
		}

		m.Notify(first)
		if notice := m.history.record(time.Now(), m.Timing, s.details, s.sendsEmail()); notice != "" {
			m.TellAdmins(notice)
		}

		for _, p := range w.observe(time.Now(), s.details) {
			if p.local || (s.Quorum && s.Leader == s.ID) {
				m.Log.Warn("the desk needs attention", "problem", p.text)
				m.Mail.SendClusterAlert(ctx, p.title, p.text, s.Quorum)
			}
		}
	}

	return nil
}
