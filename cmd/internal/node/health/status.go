// SPDX-License-Identifier: Apache-2.0

// Package health reports a node's status, problems, metrics and alerts.
//
// All problems are on one list, which is recomputed on every read. The status command, the staff
// pages, the metrics, the service manager and the alerts show that list and run no checks of their
// own. To add a check, write a function that returns []problem and call it from Monitor.problems or
// Monitor.localProblems.
package health

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"refdesk/bridge"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/replica"
	"refdesk/cmd/internal/node/sso"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/ops/adminops"
)

// Monitor inspects a node's components. All exported fields except Certs must be set.
type Monitor struct {
	Store         *replica.Store
	Config        config.Config        // as of startup
	CurrentConfig func() config.Config // as of the last reload
	LastReload    func() (needRestart []string, failure string)
	UnknownKeys   func() config.Problems // as of the last reload
	PortProxy     func() (netip.Addr, bool)
	Started       time.Time
	Certs         *certs.Manager
	Prober        *deskurl.Prober
	Mail          *bridge.Bridge // also delivers the alerts
	Backups       *backups.Scheduler
	Link          *xmpplink.Link
	SSO           *sso.Service
	SearchErr     func() error               // why the search index cannot be written, or nil
	IndexProgress func() string              // see Status.Indexing
	ModelErr      func() error               // why the search model cannot be loaded, or nil
	PushProblem   func(now time.Time) string // describes failing push notifications, if any
	Notify        func(status string)        // sets the service manager's status line
	TellAdmins    func(text string)          // messages the admins' XMPP clients on this node
	Demo          bool
	Timing        Timing
	Log           *slog.Logger

	quorum       quorumTracker
	history      history
	signInReport atomic.Pointer[[]string] // the last result of signInProblems

	mailFailing atomic.Bool // as of the last Status
}

// Status is the result of "status".
type Status struct {
	ID      string `json:"id"`
	Ready   bool   `json:"ready"`  // a leader is known and this node serves
	Leader  string `json:"leader"` // "" if none is known
	Term    uint64 `json:"term"`
	Seq     uint64 `json:"seq"`
	Epoch   uint64 `json:"epoch"`
	Level   uint64 `json:"level"`  // feature level of the desk
	Digest  string `json:"digest"` // hex
	Version string `json:"version"`
	Quorum  bool   `json:"quorum"` // a majority of the voters is up, as far as this node knows
	Summary string `json:"words"`  // human-readable state of the quorum
	// Problems has one message for each condition that needs attention.
	Problems []string `json:"problems"`
	// Waiting lists the changed configuration keys that need a restart.
	Waiting []string `json:"waiting,omitempty"`
	// Backup is nil unless nightly backups are expected.
	Backup *backups.Status `json:"backup,omitempty"`
	// BackupConfigured means that this node has backup.dir, even if the first backup has not begun.
	BackupConfigured bool `json:"backup_configured,omitempty"`
	// Address is nil unless the desk has a shared URL.
	Address *deskurl.Status `json:"address,omitempty"`
	// Mail is nil unless outgoing email is queued or has failed recently.
	Mail *MailQueueStatus `json:"mail,omitempty"`
	// SharedMailboxes has a warning for each mailbox that accounts of different departments read.
	SharedMailboxes []string `json:"shared_mailboxes,omitempty"`
	// Unclosed lists the departments of an upgraded desk whose answered tickets never expire.
	Unclosed []UnclosedTickets `json:"unclosed_tickets,omitempty"`
	// UnlistedPush lists the devices whose push service is not allowed.
	UnlistedPush []UnlistedPush `json:"unlisted_push,omitempty"`
	// Orphaned lists the accounts that are linked only to a removed provider or directory, and never expire.
	Orphaned []string `json:"orphaned_accounts,omitempty"`
	// Indexing describes the progress of this node's search index while it is being built.
	Indexing string `json:"indexing,omitempty"`
	// Converting means that the node converts old data, or waits for that. Only ID, Version, Summary and
	// Problems are set.
	Converting bool `json:"converting,omitempty"`
	// Nodes is this node's view of all members, ordered by ID.
	Nodes []NodeStatus `json:"nodes"`
	Full  bool         `json:"full,omitempty"`  // free space is below cluster.reserve, so writes are rejected
	Trial bool         `json:"trial,omitempty"` // the desk is a trial copy
	Error string       `json:"error,omitempty"`

	details []problem // the details behind Problems
	firstUp string    // the live voter with the lowest ID
}

// NodeStatus is the status of a node as another one sees it.
type NodeStatus struct {
	ID       string `json:"id"`
	Address  string `json:"address"`
	URL      string `json:"url"`
	Voter    bool   `json:"voter"`
	Leader   bool   `json:"leader"`
	Up       bool   `json:"up"`
	Silent   int64  `json:"silent_ms"` // time since last contact; -1 if never seen
	Lag      uint64 `json:"lag"`       // log entries behind
	Level    uint64 `json:"level"`
	DiskFree uint64 `json:"disk_free"` // bytes; 0 = unknown
	Version  string `json:"version"`   // "" = unknown
	Hold     bool   `json:"hold"`      // the node keeps the feature level down

	SearchModel string `json:"search_model"` // a search.ModelState; "" = unknown
}

// Status returns this node's status and its view of the cluster. It works without a quorum.
func (m *Monitor) Status(ctx context.Context) (Status, error) {
	s, err := m.Store.Status(ctx)
	r := Status{
		ID: s.ID, Ready: s.Ready, Leader: s.Leader, Term: s.Term, Seq: s.Seq, Epoch: s.Epoch, Level: s.Level,
		Digest: hex.EncodeToString(s.Digest), Version: buildinfo.Version, Full: s.Full, Nodes: []NodeStatus{},
		Indexing: m.IndexProgress(),
	}

	members, errMembers := m.Store.Members.List(ctx)
	if err = errors.Join(err, errMembers); err != nil {
		r.Error = err.Error()
	}

	for _, member := range members {
		x := NodeStatus{
			ID:       member.ID,
			Address:  member.Address,
			URL:      member.URL,
			Voter:    member.Voter,
			Leader:   member.Leads,
			Up:       member.Up,
			Silent:   member.Silent.Milliseconds(),
			Lag:      member.Lag,
			Level:    member.Level,
			DiskFree: member.DiskFree,
			Version:  member.Version,
			Hold:     member.Hold,

			SearchModel: member.SearchModel,
		}

		if member.Silent < 0 {
			x.Silent = -1
		}
		r.Nodes = append(r.Nodes, x)
	}

	r.firstUp = firstUp(members)
	r.Address = m.Prober.Status()
	r.Waiting, _ = m.LastReload()

	now := time.Now()
	r.Quorum, r.Summary = describeQuorum(s, members, now)
	if m.Config.Desk.Trial {
		r.Trial = true
		r.Summary += " " + m.trialSummary()
	}
	if reason := m.Store.LevelBlocked(members, desk.Level); reason != "" {
		r.Summary += " New features are disabled " + reason + "."
	}

	r.BackupConfigured = m.CurrentConfig().Backup.Dir != ""
	r.Backup, err = m.Backups.Status(ctx, members, m.Store.Now())
	if err != nil {
		r.Error = err.Error()
	}

	r.details = m.problems(ctx, s, members, now)
	r.Problems = texts(r.details)
	m.mailFailing.Store(slices.ContainsFunc(r.details, problem.isMailAccountFailure))
	if c, err := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.KeyChange); err == nil && c != nil {
		r.Summary += fmt.Sprintf(" Key rotation is in progress: %d of %d nodes use the new key.",
			len(c.Using), len(c.Nodes))
	}
	return r, nil
}

// countProblems returns the number of problems with the given topic.
func (r Status) countProblems(topic adminops.Topic) (n int) {
	for _, p := range r.details {
		if p.topic == topic {
			n++
		}
	}
	return n
}

// ClusterView implements adminops.Cluster for the staff pages.
type ClusterView struct{ Monitor *Monitor }

// LogContains implements adminops.Cluster.
func (v ClusterView) LogContains(ctx context.Context, words ...string) (bool, error) {
	return v.Monitor.Store.LogContains(ctx, words...)
}

// Nodes implements adminops.Cluster.
func (v ClusterView) Nodes(ctx context.Context) (adminops.ClusterStatus, error) {
	r, err := v.Monitor.Status(ctx)
	out := adminops.ClusterStatus{
		Here:    r.ID,
		Leader:  r.Leader,
		Term:    r.Term,
		Level:   r.Level,
		Quorum:  r.Quorum,
		Summary: r.Summary,
	}

	out.Untrusted = v.Monitor.Certs.State().SelfIssued && v.Monitor.Config.HTTP.TLSListen != ""
	out.OwnCA = v.Monitor.Certs.ServesOwnCA()
	out.XMPPUntrusted = !v.Monitor.Certs.State().Trusted()
	if r.Backup != nil {
		out.Backup, out.BackedUp = r.Backup.Summary, r.Backup.Place != ""
	}
	if r.Address != nil {
		out.Address, out.Reach = r.Address.URL, r.Address.Summary
	}

	for _, p := range r.details {
		if p.text != r.Summary {
			out.Problems = append(out.Problems, adminops.Problem{Topic: p.topic, Text: p.text})
		}
	}

	for _, x := range r.Nodes {
		out.Nodes = append(out.Nodes, adminops.NodeRow{
			ID: x.ID, Address: x.Address, URL: x.URL, Voter: x.Voter, Leader: x.Leader, Up: x.Up,
			Silent: time.Duration(x.Silent) * time.Millisecond, Lag: x.Lag, Level: x.Level, DiskFree: x.DiskFree,
			Version: x.Version, Hold: x.Hold, SearchModel: x.SearchModel,
		})
	}

	if err == nil {
		out.Alerts, err = v.Monitor.alertRoute(ctx)
	}
	return out, err
}

// WaitReady polls until the node running in dir is ready.
func WaitReady(ctx context.Context, dir string) error {
	for {
		var s Status
		err := ctl.Call(ctx, dir, "status", nil, &s)
		if err == nil && s.Ready {
			return nil
		}
		if !lifetime.Sleep(ctx, 20*time.Millisecond) {
			return errors.Join(ctx.Err(), err)
		}
	}
}
