// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
)

// LeaveArgs are the arguments of "leave".
type LeaveArgs struct{ Node string } // "" = the node that is asked

// shareFiles copies the node's files to the others, which has to happen before it leaves. There may be many.
func (n *Node) shareFiles(ctx context.Context, _ struct{}, report progress) ([]string, error) {
	if err := n.store.Members.CanLeave(ctx, n.cfg.Cluster.ID); err != nil {
		return nil, err
	}
	return n.store.Files.ShareAll(ctx, report)
}

// Leave removes a node from the desk, through the node that runs on dir.
func Leave(ctx context.Context, dir string, a LeaveArgs, report Progress) (r LeaveResult, err error) {
	var done []string
	if a.Node == "" {
		if done, err = RunJob[[]string](ctx, dir, "share files", nil, report); err != nil {
			return r, err
		}
	}
	err = ctl.Call(ctx, dir, "leave", a, &r)
	r.Done = done
	return r, err
}

// LeaveResult says which node has left, and what was done before.
type LeaveResult struct {
	Node   string
	Done   []string
	Voters int // that are left
}

// leave removes a node from the desk.
func (n *Node) leave(ctx context.Context, a LeaveArgs) (LeaveResult, error) {
	r := LeaveResult{Node: cmp.Or(a.Node, n.cfg.Cluster.ID)}
	err := n.store.Members.Leave(ctx, adminActor(), r.Node)
	if err == nil && r.Node != n.cfg.Cluster.ID {
		err = n.store.Members.WaitRemoved(ctx, r.Node)
	}
	if errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		err = &ctl.Error{Code: string(desk.NoQuorum), Text: fmt.Sprintf("a majority of the nodes can't be reached any more, and whether %s leaves is decided when they are back; start them, then look with refdesk status", r.Node)}
	}
	if err != nil {
		return r, err
	}
	for _, id := range n.store.Consensus.Voters() {
		if id != r.Node {
			r.Voters++
		}
	}
	return r, nil
}

// Recover makes a stopped node the whole desk if force is set; otherwise it only says what that would mean.
func Recover(cfg config.Config, force bool) (consensus.Recovery, error) {
	keys, err := readKeys(cfg)
	if err != nil {
		return consensus.Recovery{}, err
	}
	return consensus.Recover(cfg.Desk.Dir, cfg.Cluster.ID, keys.key, force, keys.older...)
}

// ErrLeft ends a node that was removed from its desk on purpose.
var ErrLeft = membership.ErrLeft
