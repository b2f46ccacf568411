// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"net/http"
	"time"

	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Cluster returns what the nodes know beside the records.
type Cluster interface {
	// Nodes returns the state of the desk's nodes. It works without a majority, too.
	Nodes(ctx context.Context) (ClusterStatus, error)
	// LogHolds reports whether this node's log contains one of the words.
	LogHolds(ctx context.Context, words ...string) (bool, error)
}

// ClusterStatus is the state of the desk as this node knows it.
type ClusterStatus struct {
	Here, Leader string // ids; Leader is "" if unknown
	Term, Level  uint64
	Quorum       bool
	Summary      string    // how many are up, and what that means
	Problems     []Problem // what else needs attention
	Untrusted    bool      // browsers don't trust the certificate, since the desk itself has signed it
	Backup       string    // state of the nightly backups; "" = none are configured
	BackedUp     bool      // a good one was made
	Address      string    // shared address of all nodes; "" = none
	Reach        string    // where the shared address leads
	Nodes        []NodeRow
}

// Problem is something that needs a person.
type Problem struct {
	Topic Topic
	Text  string // what is wrong, why, and what to do
}

// Topic names the step of the set-up that a problem concerns; "" = none of them.
type Topic string

// The topics.
const (
	TopicAddress     Topic = "address"
	TopicCertificate Topic = "certificate"
	TopicMail        Topic = "mail"
	TopicBackup      Topic = "backup"
)

// about returns the sentences of all problems with a topic.
func (s ClusterStatus) about(topic Topic) (out []string) {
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
	Silent           time.Duration // for how long it hasn't been heard; below 0: it never was
	Lag              uint64        // log entries behind
	Level            uint64
	DiskFree         uint64 // bytes; 0 = unknown
}

// nodeLine describes a node in words.
type nodeLine struct {
	NodeRow
	Part, State, Behind, Disk string
}

// NodesPage handles GET /nodes.
func (p *Pages) NodesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	standing, err := p.deps.Cluster.Nodes(r.Context())
	if err != nil {
		return err
	}
	return p.Render(w, r, who, "nodes", session.Page{Title: "Nodes", Section: "/nodes", Data: standing})
}

// InWords describes the node for the page.
func (n NodeRow) InWords() nodeLine {
	l := nodeLine{NodeRow: n, Part: "catches up", State: "up", Behind: "nothing", Disk: "unknown"}
	switch {
	case n.Leader:
		l.Part = "leads"
	case n.Voter:
		l.Part = "votes"
	}
	switch {
	case n.Up:
	case n.Silent < 0:
		l.State = "not heard yet"
	case n.Silent < 2*time.Minute:
		l.State = "silent for " + wording.CountPlain(int(n.Silent/time.Second), "second")
	default:
		l.State = "silent for " + wording.InWords(n.Silent)
	}
	if n.Lag > 0 {
		l.Behind = wording.CountPlain(int(n.Lag), "entry")
	}
	if n.DiskFree > 0 {
		l.Disk = wording.Space(n.DiskFree)
	}
	return l
}
