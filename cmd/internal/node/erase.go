// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/manage"
)

// EraseArgs say what to erase: one chat, one ticket, or a person.
type EraseArgs struct {
	Chat   uint64 `json:",omitempty"`
	Ticket uint64 `json:",omitempty"`
	Email  string `json:",omitempty"`
	Name   string `json:",omitempty"`
	Card   string `json:",omitempty"`
	Wait   bool   `json:",omitempty"` // also for nodes that are away
}

func (a EraseArgs) erasure() manage.Erasure {
	return manage.Erasure{Chat: a.Chat, Ticket: a.Ticket, Person: desk.Person{Email: a.Email, Name: a.Name, Card: a.Card}}
}

// EraseTally counts records; none of it says whose they are.
type EraseTally struct {
	Chats     uint64 `json:"chats"`
	Lines     uint64 `json:"lines"`
	Tickets   uint64 `json:"tickets"`
	Entries   uint64 `json:"entries"`
	Mails     uint64 `json:"mails"`
	Delivered uint64 `json:"delivered"` // mails that are on other people's servers
	Files     uint64 `json:"files"`
	Mentions  uint64 `json:"mentions"` // records of others that speak of the person
}

// ErasePreview says what an erasure would delete.
type ErasePreview struct {
	EraseTally
	InLog bool `json:"in_log"` // the records have nothing of the person, but the log does: something was refused, or was changed since
}

// Nothing reports whether there is nothing to erase.
func (p ErasePreview) Nothing() bool { return p == ErasePreview{} }

// ErasedNode is a node's progress with an erasure.
type ErasedNode struct {
	ID        string     `json:"id"`
	Done      *time.Time `json:"done,omitempty"`
	AwaySince *time.Time `json:"away_since,omitempty"`
}

// ErasureResult describes an erasure. Backups made before At still hold what it took away.
type ErasureResult struct {
	ID     uint64     `json:"id"`
	Kind   string     `json:"kind"`
	Number uint64     `json:"number,omitempty"`
	By     string     `json:"by,omitempty"` // account; none = on a node's command line
	At     time.Time  `json:"at"`
	Gone   *time.Time `json:"gone,omitempty"` // when the last record was
	EraseTally
	Staff  []string     `json:"staff"`            // whose devices got lines of it
	Server string       `json:"server,omitempty"` // domain of the library's own XMPP server, which may keep some
	Nodes  []ErasedNode `json:"nodes"`
}

// Waiting lists the nodes that have not confirmed.
func (r ErasureResult) Waiting() (up, away []string) {
	for _, n := range r.Nodes {
		switch {
		case n.Done != nil:
		case n.AwaySince != nil:
			away = append(away, fmt.Sprintf("%s (away since %s)", n.ID, n.AwaySince.Local().Format("2006-01-02 15:04")))
		default:
			up = append(up, n.ID)
		}
	}
	return up, away
}

// countErasure counts what an erasure would delete.
func (n *Node) countErasure(ctx context.Context, a EraseArgs, report progress) (ErasePreview, error) {
	report("look through the records", 0, 0)
	t, inLog, err := n.manager().CountErasure(ctx, a.erasure(), n.store.LogHolds)
	return ErasePreview{EraseTally(t), inLog}, err
}

// startErasure starts an erasure, and follows it until the nodes have confirmed.
func (n *Node) startErasure(ctx context.Context, a EraseArgs) (JobState, error) {
	id, err := n.manager().Erase(ctx, a.erasure())
	if err != nil {
		return JobState{}, err
	}
	return n.jobs.start(func(ctx context.Context, report progress) (any, func(), error) {
		for {
			r, err := n.erasure(ctx, id)
			if desk.IgnoreNotFound(err) != nil { // a follower reads it a moment later
				return nil, nil, err
			}
			up, away := r.Waiting()
			switch {
			case r.Gone == nil:
				report("empty the records", 0, 0)
			case len(up) > 0 || len(away) > 0 && a.Wait:
				report("wait for "+strings.Join(append(up, away...), ", "), len(r.Nodes)-len(up)-len(away), len(r.Nodes))
			default:
				return r, nil, nil
			}
			if !lifetime.Sleep(ctx, pollEvery) {
				return nil, nil, ctx.Err()
			}
		}
	})
}

func (n *Node) erasure(ctx context.Context, id uint64) (out ErasureResult, err error) {
	err = n.store.View(ctx, adminActor(), func(r desk.Reader) error {
		e, err := r.Erasure(id)
		if err != nil {
			return err
		}
		out = erasureResult(e, r.Nodes())
		out.Server = n.cfg.XMPP.Component.StaffDomain
		return nil
	})
	return out, err
}

// maxErasures limits how many erasures are listed.
const maxErasures = 200

// listErasures lists the recorded erasures, the newest first.
func listErasures(r desk.Reader, _ struct{}) ([]ErasureResult, error) {
	out := []ErasureResult{}
	nodes := r.Nodes()
	for _, e := range r.Erasures(maxErasures) {
		out = append(out, erasureResult(e, nodes))
	}
	return out, nil
}

func erasureResult(e *desk.Erasure, nodes []*desk.Node) ErasureResult {
	r := ErasureResult{
		ID: e.ID, Kind: string(e.Kind), Number: e.Number, By: e.By, At: e.At.Std(), Gone: e.Done.OrNil(), EraseTally: EraseTally(e.Tally),
		Staff: append([]string{}, e.Staff...), Nodes: []ErasedNode{},
	}
	for _, s := range e.Progress(nodes) {
		r.Nodes = append(r.Nodes, ErasedNode{ID: s.ID, Done: s.Done.OrNil(), AwaySince: s.Away.OrNil()})
	}
	return r
}
