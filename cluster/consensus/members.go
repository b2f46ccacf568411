// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
)

// Servers maps each Raft member's ID to whether it is a voter. Before Start, it uses the
// configuration stored in the database.
func (n *Node) Servers() map[string]bool {
	var conf raft.Configuration
	if n.raft != nil {
		conf = n.raft.GetConfiguration().Configuration()
	} else if a := n.store.Applied(); a.ConfigIndex > 0 {
		conf = raft.DecodeConfiguration(a.Config)
	}
	return serversOf(conf)
}

func serversOf(conf raft.Configuration) map[string]bool {
	out := map[string]bool{}
	for _, s := range conf.Servers {
		out[string(s.ID)] = s.Suffrage == raft.Voter
	}
	return out
}

// Members returns the sorted IDs of the Raft members, or the configured ones before bootstrap.
func (n *Node) Members() []string {
	if servers := n.Servers(); len(servers) > 0 {
		return slices.Sorted(maps.Keys(servers))
	}
	return n.cfg.Members
}

// RecordedNodes returns the current and removed nodes according to the replicated records.
func (n *Node) RecordedNodes(ctx context.Context) (nodes, removed []*desk.Node, err error) {
	err = n.View(ctx, n.Self(), func(r desk.Reader) error {
		nodes, removed = r.Nodes(), r.RemovedNodes()
		return nil
	})
	return nodes, removed, err
}

// IsSingleNode reports whether this is a single-node cluster.
func (n *Node) IsSingleNode() bool { return !n.cfg.Joined && len(n.Members()) == 1 }

// checkMembers guards against split brain. It fails if this node is not a member, or if its
// configuration names nodes that never were.
func (n *Node) checkMembers() error {
	if n.store.Applied().ConfigIndex == 0 {
		return nil // not bootstrapped, or joined but nothing replicated yet
	}

	members := n.Members()
	if err := n.cfg.CheckMember(members); err != nil || n.cfg.Joined {
		return err
	}

	nodes, removed, err := n.RecordedNodes(n.ctx)
	if err != nil {
		return fmt.Errorf("read cluster membership: %w", err)
	}

	known := slices.Clone(members)
	for _, x := range slices.Concat(nodes, removed) {
		known = append(known, x.ID)
	}

	for _, id := range n.cfg.Members {
		if !slices.Contains(known, id) {
			return fmt.Errorf("the desk in %s has the nodes %v, but the configuration lists %v; list the existing nodes, and add others with refdesk join",
				n.cfg.Dir, members, n.cfg.Members)
		}
	}
	return nil
}

// CheckMember fails if a node with this configuration cannot be one of the given members.
func (c *Config) CheckMember(members []string) error {
	if len(members) > 1 && !c.CanGrow {
		return fmt.Errorf("the desk in %s has the nodes %v, but this node has no peer port; set cluster.listen and the certificate in the configuration", c.Dir, members)
	}
	if !c.Joined && !slices.Contains(members, c.ID) { // a joined node may still be replaying entries from before it joined
		return fmt.Errorf("the desk in %s has the nodes %v, but not %q; set cluster.id to this node's original ID", c.Dir, members, c.ID)
	}
	return nil
}

// checkLevel loads the desk's feature level and fails if this binary does not support it.
func (n *Node) checkLevel() error {
	return n.Read(n.ctx, func(src desk.ReadTx) error {
		level := desk.FeatureLevel(src)
		n.level.Store(level)
		if level < desk.Floor && !desk.IsBlank(src) {
			return ErrBelowFloor
		}
		return n.cfg.CheckLevel(level)
	})
}

// checkLevelRaise fails before an unsupported feature level is stored, so that a newer release can
// resume from that entry.
func (n *Node) checkLevelRaise(events []desk.Event) error {
	for _, e := range events {
		if e.Kind == desk.LevelRaised {
			return n.cfg.CheckLevel(e.N)
		}
	}
	return nil
}

// CheckLevel fails if a desk's feature level is above that of this binary.
func (c *Config) CheckLevel(level uint64) error {
	if level > c.Level {
		return fmt.Errorf("the desk is at feature level %d, but this release supports up to %d; upgrade refdesk", level, c.Level)
	}
	return nil
}

// Voters returns the nodes that vote.
func (n *Node) Voters() []string {
	var out []string
	for _, s := range n.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter {
			out = append(out, string(s.ID))
		}
	}
	return out
}
