// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/peers"
)

func runLeave(in *invocation) action {
	var a peers.LeaveArgs
	in.flags.StringVar(&a.Node, "node", "",
		"`ID` of the node to remove, running or not (default: the one on this machine)")
	yes := in.flags.Bool("yes", false, "don't ask for confirmation, even if the node is running")
	in.quietFlag()
	in.arguments(0, "unexpected argument %[1]q; to remove another node: --node %[1]s")

	return func(ctx context.Context) error {
		if prompt := in.prompter(); prompt != nil && !*yes {
			if err := confirmLeave(ctx, prompt, in.dir, a.Node); err != nil {
				return err
			}
		}

		r, err := peers.Leave(ctx, in.dir, a, in.progress.update)
		in.progress.end()
		if err != nil {
			return err
		}

		for _, done := range r.Done {
			fmt.Fprintln(in.stdout, done+".")
		}

		if a.Node == "" {
			fmt.Fprintf(in.stdout, "%s is leaving the cluster and will stop automatically; you can then remove its directory.\n", r.Node)
		} else {
			fmt.Fprintf(in.stdout, "%s has been permanently removed. Don't start it again; you can remove its directory.\n", r.Node)
		}

		fmt.Fprintf(in.stdout, "The desk's key is still on that machine. If you can't wipe its disk, rotate the key: refdesk rekey.\n")
		if r.Voters%2 == 0 && r.Voters > 0 {
			fmt.Fprintf(in.stdout, "%d voting nodes are left. %s\n", r.Voters, health.EvenVotersAdvice(r.Voters))
		}
		return nil
	}
}

// confirmLeave asks for confirmation before removing a running node. An empty id means the local
// node.
func confirmLeave(ctx context.Context, prompt *prompter, dir, id string) error {
	var s health.Status
	if err := ctl.Call(ctx, dir, "status", nil, &s); err != nil {
		return err
	}
	if what := leaveWarning(s, cmp.Or(id, s.ID)); what != "" {
		return prompt.confirm(ctx, what)
	}
	return nil
}

// leaveWarning describes the effect of removing a running node. It returns "" if the node is down.
func leaveWarning(s health.Status, id string) string {
	up := 0
	votes := 0
	n := health.NodeStatus{}
	for _, x := range s.Nodes {
		switch {
		case x.ID == id:
			n = x
		case x.Voter && x.Up:
			up++
			votes++
		case x.Voter:
			votes++
		}
	}

	if !n.Up {
		return ""
	}

	out := id + " is running"
	if n.Leader {
		out += " and is the leader"
	}

	out += ". Removal is permanent: the node stops, and its clients reconnect to another node."
	if !n.Voter || votes == 0 {
		return out
	}

	switch spare := up - (votes/2 + 1); {
	case spare < 0:
		out += " Without it, the cluster loses quorum."
	case spare == 0:
		out += " After that, the cluster cannot tolerate a node failure."
	}
	return out
}
