// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
)

// silentTooLong is the time without an answer after which a node needs a person; one that is restarted is back before.
const silentTooLong = 2 * time.Minute

// electionTime is the time after which a desk without a leader needs a person.
const electionTime = 10 * time.Second

// problems lists what needs a person, each in a sentence that says what to do.
func (n *Node) problems(ctx context.Context, s cluster.Status, members []membership.Member, now time.Time) []string {
	if s.Contacted.Before(n.started) {
		s.Contacted = n.started
	}
	out := nodeProblems(s, members, uint64(n.cfg.Cluster.Reserve)<<20, now)
	if s := n.CertificateState(); s.Problem != "" {
		out = slices.DeleteFunc(out, func(p string) bool { return strings.HasSuffix(p, " says: "+s.Problem) }) // they share it
		out = append(out, s.Problem)
	}
	if p := n.linkProblem(now); p != "" {
		out = append(out, p)
	}
	return slices.Concat(out, n.mailProblems(ctx), n.webhookProblems(ctx, now), n.signOnProblems(ctx, now), n.directoryProblems(ctx))
}

// nodeProblems lists the problems of the nodes. Reserve is how many bytes of a disk have to stay free. A desk that has just lost its leader
// chooses another one by itself.
func nodeProblems(s cluster.Status, members []membership.Member, reserve uint64, now time.Time) (out []string) {
	quorum, words := describe(s, members, now)
	if !quorum && (!majorityUp(members) || now.Sub(s.Contacted) >= electionTime) {
		out = append(out, words)
	}
	for _, m := range members {
		if quorum && m.Voter && !m.Up && m.Silent >= silentTooLong {
			out = append(out, silentProblem(m, now))
		}
		if m.Up && m.ID != s.ID && m.Problem != "" {
			out = append(out, m.ID+" says: "+m.Problem)
		}
		short := shortageOf(m, reserve)
		if m.ID == s.ID && s.Full {
			short = closed // it takes a little more than the reserve to begin again
		}
		if short != roomy {
			out = append(out, diskProblem(m, short))
		}
	}
	return out
}

// silentProblem says what to do about a node that doesn't answer.
func silentProblem(m membership.Member, now time.Time) string {
	return fmt.Sprintf("%s doesn't answer%s. See whether its machine is on, whether the network between the nodes works, and what systemctl status refdesk says there. "+
		"Only if that machine is gone for good, remove it from the desk: refdesk leave --node %s.", m.ID, silentSince(m, now), m.ID)
}

// mailStatus is the status of a mail account in use.
type mailStatus struct {
	desk.MailAccountStatus
	name string
}

// mailStatuses returns the status of each mail account in use.
func (n *Node) mailStatuses(r desk.Reader) ([]mailStatus, error) {
	accounts, err := n.mail.Accounts(r)
	if err != nil {
		return nil, err
	}
	var out []mailStatus
	for _, a := range accounts {
		if a.Off {
			continue
		}
		v, err := r.MailAccountStatus(a.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, mailStatus{v, a.Name()})
	}
	return out, nil
}

// mailProblems lists the mail accounts that need somebody.
func (n *Node) mailProblems(ctx context.Context) (out []string) {
	err := n.store.View(ctx, n.actor(), func(r desk.Reader) error {
		accounts, err := n.mailStatuses(r)
		for _, a := range accounts {
			if a.Problem != "" && a.Lasting {
				out = append(out, fmt.Sprintf("The mail of %s is at a standstill: %s.", a.name, a.Problem))
			}
		}
		return err
	})
	if err != nil {
		out = append(out, fmt.Sprintf("The records can't be read: %v.", err))
	}
	return out
}
