// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"fmt"
	"maps"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// world is a desk with a fake clock, and the names that a table has defined.
type world struct {
	state *desktest.Memory
	now   desk.Time
	term  uint64

	reply  desk.Result  // of the last command
	events []desk.Event // of the last step that was not a query

	macros    map[string]string
	variables map[string]string
	hashes    map[string]string // the #name of each hash
	lastID    int
}

var node = desk.NodeActor("n0")

func newWorld() *world {
	w := &world{
		state:     desktest.NewMemory(),
		now:       desktest.Start,
		macros:    map[string]string{},
		variables: map[string]string{},
		hashes:    map[string]string{},
	}

	must(w.apply(node, &desk.RaiseLevel{Level: desk.Level}))
	return w
}

func (w world) clone() *world {
	w.state = w.state.Clone()
	w.macros = maps.Clone(w.macros)
	w.variables = maps.Clone(w.variables)
	return &w
}

func parseActor(name string) desk.Actor {
	switch {
	case name == "" || name == "node":
		return node
	case name == "cli":
		return desk.Actor{Kind: desk.AdminKind, ID: "test"}
	case name == "anon":
		return desk.Actor{}
	case strings.HasPrefix(name, "key-"):
		return (&desk.APIKey{Name: name}).Actor()
	case strings.TrimRight(name, "0123456789") == "p":
		return desk.PatronActor(name)
	}

	account, session, _ := strings.Cut(name, "/")
	return desk.StaffActor(account, session)
}

// apply applies a command after a round trip through the codec, as the Raft log does.
func (w *world) apply(actor desk.Actor, c desk.Command) (desk.Result, error) {
	env := desk.Envelope{Request: desk.Request{Actor: actor, Command: c}, Stamp: w.now}
	env = must(desk.DecodeEnvelope(desk.EncodeEnvelope(nil, env)))
	env.Term = w.term

	result, events, err := desk.Apply(w.state, env)
	w.events = append(w.events, events...)
	return result, err
}

// advance moves the clock, and fires each timer at its due time.
func (w *world) advance(d time.Duration) {
	end := w.now.Add(d)
	for timer := desk.NextTimer(w.state, 1); len(timer) > 0 && timer[0].At <= end; timer = desk.NextTimer(w.state, 1) {
		w.now = max(w.now, timer[0].At)
		must(w.apply(node, &desk.FireTimer{Timer: timer[0]}))
	}
	w.now = end
}

// finish repeats a command that works in batches until it is done, as the leader does.
func (w *world) finish(c desk.Command) {
	for range 1000 {
		if must(w.apply(node, c)).Value != desk.ResultMore {
			return
		}
	}
	panic(desk.CommandName(c) + " does not finish")
}

// compose queues the emails that entries have requested. The body of each is "MIME " and its text.
func (w *world) compose() {
	for _, e := range w.state.Reader(node).MailsToCompose(0) {
		must(w.apply(node, &desk.ComposeMail{
			Ticket:    e.Ticket,
			Entry:     e.N,
			MessageID: fmt.Sprintf("<%d.%d@desk>", e.Ticket, e.N),
			Body:      []byte("MIME " + e.Text),
		}))
	}
}

// deliver composes emails, waits for the end of Undo send, and has a server accept them.
func (w *world) deliver() {
	r := w.state.Reader(node)
	w.compose()
	w.advance(r.Timeout(desk.TimeoutMailHold))

	for _, m := range r.MailsDue(w.now, 0) {
		must(w.apply(node, &desk.ClaimMail{ID: m.ID, Term: w.term}))
		must(w.apply(node, &desk.MailSent{ID: m.ID, Term: w.term}))
	}
}
