// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// TestEveryCommandIsUsable checks that a table row is all that a command needs: its names resolve to
// it, help explains it, and its form has a field for each argument. Each run function is replaced by
// one that records its input.
func TestEveryCommandIsUsable(t *testing.T) {
	w := newScriptRunner(t)
	w.addFixtures()
	w.s.openChat("Mia", desk.OpenChat{Department: "reference", Question: "How do I renew?"})
	w.s.mustDo(staff("sally"), &desk.ClaimChat{Chat: 1})
	w.s.mustDo(staff("sally"), &desk.TagChat{Chat: 1, Tags: []string{"printers"}})
	w.s.mustDo(staff("sally"), &desk.OpenTicket{Department: "reference", Subject: "Old maps", Email: "mia@example.org"})
	w.s.mustDo(staff("sally"), &desk.AssignTicket{Ticket: 2, To: "sally"})
	w.s.mustDo(staff("sally"), &desk.TagTicket{Ticket: 2, Tags: []string{"printing"}})
	var got *invocation
	note := func(_ *commandContext, inv invocation) Response {
		got = &inv
		return Response{Text: "noted"}
	}

	ranks := map[int]string{}
	for i := range w.c.grammar.table {
		cmd := &w.c.grammar.table[i]
		cmd.ticket.appliesTo = nil
		cmd.sendsHeld = false
		if cmd.appliesTo != nil {
			cmd.appliesTo = func(*desk.Chat, string) bool { return true }
		}

		places := []Conversation{{}}
		if cmd.run != nil {
			cmd.run, places = note, append(places, Conversation{Chat: 1})
		}
		if cmd.ticket.run != nil {
			cmd.ticket.run, places = note, append(places, Conversation{Ticket: 2})
		}

		t.Run(cmd.name, func(t *testing.T) {
			if other := ranks[cmd.menuRank]; cmd.menuRank != 0 && other != "" {
				t.Errorf("%s has the same rank in the menu", other)
			}

			ranks[cmd.menuRank] = cmd.name
			for _, at := range places {
				r := commandCheck{t, w.c, cmd, at, &got}
				r.assertReachable()
				r.assertHasHelp()
				if !cmd.hidden && (cmd.scope != scopeDesk || at.isBot()) {
					r.assertFormWorks()
				}
			}
		})
	}
}

// commandCheck tests one command in a place where it applies. got records the invocation that it
// receives.
type commandCheck struct {
	t   *testing.T
	c   *Console
	row *command
	at  Conversation
	got **invocation
}

// targetArg returns the number of chat 1 or ticket 2 if the command needs an explicit target.
func (r commandCheck) targetArg() string {
	switch {
	case !r.at.isBot() || r.row.scope != scopeChat:
		return ""
	case r.row.run == nil:
		return " 2"
	}
	return " 1"
}

// invoke handles body and returns the resulting invocation.
func (r commandCheck) invoke(body string) *invocation {
	r.t.Helper()
	*r.got = nil
	if a := handle(r.t, r.c, Input{Actor: staff("sally"), Conversation: r.at, Body: body}); *r.got == nil {
		r.t.Fatalf("%q at %v doesn't run: %s", body, r.at, a.Text)
	}
	return *r.got
}

func (r commandCheck) assertReachable() {
	for _, word := range append([]string{r.row.name}, r.row.aliases...) {
		if inv := r.invoke("!" + word + r.targetArg()); inv.cmd != r.row {
			r.t.Errorf("!%s runs %s", word, inv.cmd.name)
		}
	}
}

func (r commandCheck) assertHasHelp() {
	if s := r.row.detailedHelp(r.at.isBot()); !strings.Contains(s, r.row.help) {
		r.t.Errorf("help says %q", s)
	}
	all := r.c.grammar.list(&snapshot{role: desk.RoleAdmin}, r.at, r.row.topic, func(cmd *command) string { return cmd.usage(r.at.isBot()) })
	if strings.Contains(all, "\n"+r.row.usage(r.at.isBot())+" – ") == r.row.hiddenInHelp() || !slices.Contains(topics, r.row.topic) {
		r.t.Errorf("hidden is %t, and the topic %q at %v lists it otherwise", r.row.hidden, r.row.topic, r.at)
	}
}

// assertFormWorks submits the form with its required fields plus one other field at a time, and
// compares that with the typed command.
func (r commandCheck) assertFormWorks() {
	f, err := r.c.Form(context.Background(), staff("sally"), r.at, r.row.name)
	if err != nil {
		r.t.Fatal(err)
	}

	needed := map[string][]string{varChat: {strings.TrimSpace(r.targetArg())}}
	for _, x := range f.Fields {
		if x.Required && x.Var != varChat {
			needed[x.Var] = []string{sampleValue(x)}
		}
	}

	for _, x := range f.Fields {
		notAnArgument := x.Var == varAssignTo || x.Var == varAnswer || x.Var == varStatus
		isCustomField := strings.HasPrefix(x.Var, varField) || strings.HasPrefix(x.Var, varShown)
		if x.Var == varChat || x.Type == Fixed || x.Type == Boolean || isCustomField || notAnArgument {
			continue
		}

		answers := map[string][]string{x.Var: {sampleValue(x)}}
		maps.Copy(answers, needed)

		*r.got = nil
		if a, err := r.c.Submit(context.Background(), Input{Actor: staff("sally"), Conversation: r.at}, r.row.name, answers); err != nil || *r.got == nil {
			r.t.Fatalf("%v at %v doesn't run: %s, %v", answers, r.at, a.Text, err)
		}

		filled := **r.got
		args := strings.TrimSpace(strings.Join(filled.items, ", ") + " " + filled.args)
		if !strings.Contains(args, sampleValue(x)) {
			r.t.Errorf("the answer to %s is not among the arguments %q", x.Var, args)
		}

		typed := r.invoke("!" + r.row.name + r.targetArg() + " " + args)
		if typed.cmd != r.row || typed.chat != filled.chat || typed.ticket != filled.ticket || typed.args != args {
			r.t.Errorf("filled in %+v, typed %+v", filled, typed)
		}
	}
}

// sampleValue returns a value for a field: its last option, or a word.
func sampleValue(x Field) string {
	if len(x.Options) > 0 {
		return x.Options[len(x.Options)-1].Value
	}
	return "word"
}

// faultyStore fails from its n-th call on.
type faultyStore struct {
	desk.Store
	left int
	late []string // commands that were proposed after the first failure
}

func (s *faultyStore) fails() bool {
	s.left--
	return s.left < 0
}

func (s *faultyStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if s.left < 0 {
		s.late = append(s.late, desk.CommandName(r.Command))
	}
	if s.fails() {
		return desk.Result{}, &desk.Error{Code: desk.NoQuorum}
	}
	return s.Store.Do(ctx, r)
}

func (s *faultyStore) View(ctx context.Context, a desk.Actor, f func(desk.Reader) error) error {
	if s.fails() {
		return &desk.Error{Code: desk.NoQuorum}
	}
	return s.Store.View(ctx, a, f)
}

func TestNothingIsDoneAfterAFailure(t *testing.T) {
	s, c := newClaimedDesk(t)
	addTicket3(s)
	faulty := &faultyStore{Store: s}
	c.store = faulty
	bodies := []string{"hello", "! 1", "!", "!1", "close", "!foo", ">>x", "!tag print", "!assign b", "!set x", "!lookup x"}
	for _, cmd := range commands {
		bodies = append(bodies, "!"+cmd.name, "!"+cmd.name+" ben")
	}

	for _, p := range posts {
		bodies = append(bodies, p.typed)
	}

	slices.Sort(bodies)
	for _, body := range slices.Compact(bodies) {
		for _, at := range []Conversation{{}, {Chat: 1}, {Ticket: 3}} {
			for n := 0; ; n++ {
				faulty.left = n
				faulty.late = nil
				a, err := c.Handle(t.Context(), Input{Actor: staff("sally"), Conversation: at, Body: body})
				if faulty.left >= 0 {
					break
				}
				if err == nil || !cmp.Equal(a, Response{}) || len(faulty.late) > 0 {
					t.Errorf("%q at %v, the store fails at call %d: %+v, %v; then proposed: %v", body, at, n, a, err, faulty.late)
				}
			}
		}
	}
}
