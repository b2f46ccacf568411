// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/wording"
)

// EraseArgs select what to erase: a chat, a ticket or a person.
type EraseArgs struct {
	Chat   uint64 `json:",omitempty"`
	Ticket uint64 `json:",omitempty"`
	Email  string `json:",omitempty"`
	Name   string `json:",omitempty"`
	Card   string `json:",omitempty"`
	Wait   bool   `json:",omitempty"` // also wait for nodes that are down
}

func (a EraseArgs) erasure() adminops.Erasure {
	return adminops.Erasure{
		Chat:   a.Chat,
		Ticket: a.Ticket,
		Person: desk.Person{Email: a.Email, Name: a.Name, Card: a.Card},
	}
}

// EraseTally counts the affected records. It holds no personal data.
type EraseTally struct {
	Chats     uint64 `json:"chats"`
	Messages  uint64 `json:"lines"`
	Tickets   uint64 `json:"tickets"`
	Entries   uint64 `json:"entries"`
	Mails     uint64 `json:"mails"`
	Delivered uint64 `json:"delivered"` // emails already delivered to other servers
	Files     uint64 `json:"files"`
	Mentions  uint64 `json:"mentions"` // other people's records that mention the person

	EmailRules uint64 `json:"email_rules,omitempty"` // those that name the person's address
}

// ErasePreview counts what an erasure would delete.
type ErasePreview struct {
	EraseTally
	// InLog is set if the person appears only in the Raft log, in a rejected or superseded command.
	InLog bool `json:"in_log"`
	// Uploads describes the uploaded import files that would be discarded, if there are any.
	Uploads string `json:"uploads,omitempty"`
	// Kept describes what would stay although it may concern the person.
	Kept []string `json:"kept,omitempty"`
	// Warning names what would be erased although it may be another patron's.
	Warning string `json:"warning,omitempty"`
	// Matches has the mentions in other people's conversations, in context.
	Matches []string `json:"matches,omitempty"`
	// Unshown describes the mentions that Matches omits.
	Unshown string `json:"unshown,omitempty"`
}

// IsEmpty reports whether there is nothing to erase.
func (p ErasePreview) IsEmpty() bool {
	return p.EraseTally == EraseTally{} && !p.InLog && p.Uploads == ""
}

// ErasedNode is a node's progress with an erasure.
type ErasedNode struct {
	ID        string     `json:"id"`
	Done      *time.Time `json:"done,omitempty"`
	AwaySince *time.Time `json:"away_since,omitempty"`
}

// ErasureResult describes an erasure. Backups made before At still contain the erased data.
type ErasureResult struct {
	ID     uint64     `json:"id"`
	Kind   string     `json:"kind"`
	Number uint64     `json:"number,omitempty"`
	By     string     `json:"by,omitempty"` // account, or empty for the CLI
	At     time.Time  `json:"at"`
	Gone   *time.Time `json:"gone,omitempty"` // when the last record was erased
	EraseTally
	Staff  []string     `json:"staff"`            // accounts whose devices received erased messages
	Server string       `json:"server,omitempty"` // external XMPP server that may have archived some
	Nodes  []ErasedNode `json:"nodes"`
	More   bool         `json:"more,omitempty"` // set on the last row of a list that omits older erasures

	Mailboxes []ErasedMailbox `json:"mailboxes,omitempty"`

	Flagged []uint64      `json:"flagged,omitempty"` // tickets that kept inexact quotes
	Review  ErasureReview `json:"review,omitzero"`
}

// ErasureReview lists the conversations in which the preview found something to review.
type ErasureReview struct {
	Chats   []uint64 `json:"chats,omitempty"`
	Tickets []uint64 `json:"tickets,omitempty"`
	More    bool     `json:"more,omitempty"` // the lists are incomplete

	AuditLog bool `json:"audit_log,omitempty"` // an entry there may name the person

	Texts []desk.KeptKind `json:"texts,omitempty"` // the library's own records that mention the person
}

// Waiting lists the nodes that have not confirmed.
func (r ErasureResult) Waiting() (up, away []string) {
	for _, n := range r.Nodes {
		switch {
		case n.Done != nil:
		case n.AwaySince != nil:
			away = append(away, fmt.Sprintf("%s (down since %s)", n.ID, n.AwaySince.Local().Format("2006-01-02 15:04")))
		default:
			up = append(up, n.ID)
		}
	}
	return up, away
}

// countErasure counts what an erasure would delete.
func (s *Server) countErasure(ctx context.Context, a EraseArgs, report jobs.Reporter) (ErasePreview, error) {
	report("scan the records", 0, 0)
	p, kept, err := s.manager().ReviewErasure(ctx, a.erasure(), s.Store.LogContains)

	preview := ErasePreview{EraseTally: EraseTally(p.Tally), InLog: p.InLog, Uploads: adminops.DescribeErasedUploads(p.Uploads)}
	preview.Warning = p.Warning
	for _, item := range kept {
		preview.Kept = append(preview.Kept, item.Text)
	}

	preview.Unshown = p.UnshownMentions()
	if p.Mentions != nil {
		for _, m := range p.Mentions.Shown {
			line := fmt.Sprintf("%s %d: %s«%s»%s", m.Kind, m.Number, m.Before, m.Text, m.After)
			preview.Matches = append(preview.Matches, wording.OneLine(line))
		}
	}
	return preview, err
}

// startErasure starts a job that commits an erasure and waits for the nodes to confirm it.
func (s *Server) startErasure(_ context.Context, a EraseArgs) (jobs.State, error) {
	if err := a.erasure().Validate(); err != nil {
		return jobs.State{}, err
	}

	return s.jobs.Start(func(ctx context.Context, report jobs.Reporter) (any, func(), error) {
		id, err := s.manager().Erase(ctx, a.erasure()) // for a name, this can outlast a request's timeout
		if err != nil {
			return nil, nil, err
		}

		for {
			r, err := s.erasure(ctx, id)
			if desk.IgnoreNotFound(err) != nil { // a follower may not have applied it yet
				return nil, nil, err
			}

			up, away := r.Waiting()
			switch {
			case r.Gone == nil:
				report("erase the records", 0, 0)
			case len(up) > 0 || (len(away) > 0 && a.Wait):
				report("wait for "+strings.Join(append(up, away...), ", "), len(r.Nodes)-len(up)-len(away), len(r.Nodes))
			default:
				return r, nil, nil
			}

			if !lifetime.Sleep(ctx, jobs.PollInterval) {
				return nil, nil, ctx.Err()
			}
		}
	})
}

func (s *Server) erasure(ctx context.Context, id uint64) (out ErasureResult, err error) {
	err = s.Store.View(ctx, replica.Admin(), func(r desk.Reader) error {
		e, err := r.Erasure(id)
		if err != nil {
			return err
		}
		out = erasureResult(e, r.Nodes())
		out.Mailboxes = s.erasedMailboxes(r, e)
		out.Server = s.Config.XMPP.Component.StaffDomain
		return nil
	})
	return out, err
}

// maxErasures limits how many erasures are listed.
const maxErasures = 200

// listErasures lists the recorded erasures, the newest first.
func (s *Server) listErasures(r desk.Reader, _ struct{}) ([]ErasureResult, error) {
	out := []ErasureResult{}
	nodes := r.Nodes()
	for _, e := range r.Erasures(maxErasures + 1) {
		if len(out) == maxErasures {
			out[maxErasures-1].More = true
			break
		}
		out = append(out, erasureResult(e, nodes))
		out[len(out)-1].Mailboxes = s.erasedMailboxes(r, e)
	}
	return out, nil
}

func erasureResult(e *desk.Erasure, nodes []*desk.Node) ErasureResult {
	r := ErasureResult{
		ID:         e.ID,
		Kind:       string(e.Kind),
		Number:     e.Number,
		By:         e.By,
		At:         e.At.Std(),
		Gone:       e.Done.OrNil(),
		EraseTally: EraseTally(e.Tally),
		Staff:      append([]string{}, e.Staff...),
		Nodes:      []ErasedNode{},
		Review:     ErasureReview(e.Kept),
	}

	if e.Done != 0 {
		r.Flagged = e.Flagged
	}
	for _, s := range e.Progress(nodes) {
		r.Nodes = append(r.Nodes, ErasedNode{ID: s.ID, Done: s.Done.OrNil(), AwaySince: s.Away.OrNil()})
	}
	return r
}
