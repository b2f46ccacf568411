// SPDX-License-Identifier: Apache-2.0

package peers

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/replica"
)

// LeaveArgs are the arguments of "leave".
type LeaveArgs struct{ Node string } // empty for the node that receives the command

// ShareFiles copies this node's blobs to its peers before it leaves. It can take a long time.
func (s *Service) ShareFiles(ctx context.Context, _ struct{}, report jobs.Reporter) ([]string, error) {
	if err := s.Store.Members.CanLeave(ctx, s.Store.NodeID); err != nil {
		return nil, err
	}
	return s.Store.Files.ReplicateAll(ctx, report)
}

// Leave removes a node from the cluster, using the node running in dir.
func Leave(ctx context.Context, dir string, a LeaveArgs, report jobs.Progress) (r LeaveResult, err error) {
	var done []string
	if a.Node == "" {
		done, err = jobs.Run[[]string](ctx, dir, "share files", nil, report)
		if err != nil {
			return r, err
		}
	}

	err = ctl.Call(ctx, dir, "leave", a, &r)
	r.Done = done
	return r, err
}

// LeaveResult names the removed node and lists the steps taken beforehand.
type LeaveResult struct {
	Node   string
	Done   []string
	Voters int // remaining voters
}

// Remove removes a node from the cluster.
func (s *Service) Remove(ctx context.Context, a LeaveArgs) (LeaveResult, error) {
	r := LeaveResult{Node: cmp.Or(a.Node, s.Store.NodeID)}
	err := s.Store.Members.Leave(ctx, replica.Admin(), r.Node)
	if err == nil && r.Node != s.Store.NodeID {
		err = s.Store.Members.WaitRemoved(ctx, r.Node)
	}
	if errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		err = &ctl.Error{
			Code: string(desk.NoQuorum),
			Text: fmt.Sprintf("the cluster has lost its majority, so the removal of %s is undecided; start the other nodes, then check refdesk status", r.Node),
		}
	}
	if err != nil {
		return r, err
	}

	for _, id := range s.Store.Consensus.Voters() {
		if id != r.Node {
			r.Voters++
		}
	}
	return r, nil
}

// ErrLeft is returned by a node that was deliberately removed from its cluster.
var ErrLeft = membership.ErrLeft
