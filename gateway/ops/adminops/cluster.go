// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"time"

	"refdesk/gateway/wording"
)

// Cluster provides node state that is not part of the replicated store.
type Cluster interface {
	// Nodes returns the cluster status. It also works without a quorum.
	Nodes(ctx context.Context) (ClusterStatus, error)
	// LogContains reports whether this node's Raft log contains any of the words.
	LogContains(ctx context.Context, words ...string) (bool, error)
}

// ClusterStatus is this node's view of the cluster.
type ClusterStatus struct {
	Here, Leader string // IDs of this node and the leader; Leader is "" if unknown
	Term, Level  uint64
	Quorum       bool
	Summary      string // one-line health summary
	Problems     []Problem
	Untrusted    bool   // the TLS certificate is self-signed
	OwnCA        bool   // XMPP clients get a certificate from the desk's own CA, and ACME won't replace it
	Backup       string // status of the nightly backups; "" if not configured
	BackedUp     bool   // a backup has succeeded
	Address      string // the cluster's shared address, if any
	Reach        string // result of the reachability check for Address
	Nodes        []NodeRow
	Alerts       AlertRoute

	XMPPUntrusted bool // XMPP clients get no certificate that they trust, even if one is on order
}

// Problem is a health issue that needs an admin's attention.
type Problem struct {
	Topic Topic
	Text  string // what is wrong, why, and what to do
}

// Topic identifies the setup task that a Problem belongs to. It is "" for other problems.
type Topic string

// Topics of the setup tasks.
const (
	TopicAddress     Topic = "address"
	TopicCertificate Topic = "certificate"
	TopicMail        Topic = "mail"
	TopicBackup      Topic = "backup"
)

// ProblemTexts returns the texts of the problems with the given topic.
func (s ClusterStatus) ProblemTexts(topic Topic) (out []string) {
	for _, p := range s.Problems {
		if p.Topic == topic {
			out = append(out, p.Text)
		}
	}
	return out
}

// NodeRow is one node.
type NodeRow struct {
	ID, Address, URL string
	Voter            bool
	Leader           bool
	Up               bool
	Silent           time.Duration // time since last contact; negative if never
	Lag              uint64        // log entries behind
	Level            uint64
	DiskFree         uint64 // bytes; 0 = unknown
	Version          string // "" = unknown
	Hold             bool   // the node keeps the feature level down
	SearchModel      string // state of the search model; "" = unknown
}

// NodeView is a NodeRow formatted for display.
type NodeView struct {
	NodeRow
	Part, State, Behind, Disk string
}

// InWords formats the node's role, state, lag and free disk space.
func (n NodeRow) InWords() NodeView {
	l := NodeView{NodeRow: n, Part: "Catching up", State: "up", Behind: "Up to date", Disk: "unknown"}
	switch {
	case n.Leader:
		l.Part = "Leader"
	case n.Voter:
		l.Part = "Follower"
	}

	switch {
	case n.Up:
	case n.Silent < 0:
		l.State = "no contact yet"
	case n.Silent < 2*time.Minute:
		l.State = "unreachable for " + wording.CountPlain(int(n.Silent/time.Second), "second")
	default:
		l.State = "unreachable for " + wording.DurationInWords(n.Silent)
	}

	if !n.Up {
		l.Behind = "unknown"
	}
	if n.Lag > 0 {
		l.Behind = wording.CountPlain(int(n.Lag), "entry")
	}
	if n.DiskFree > 0 {
		l.Disk = wording.DiskSpace(n.DiskFree)
	}
	return l
}
