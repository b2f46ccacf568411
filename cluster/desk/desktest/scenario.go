// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"refdesk/cluster/desk"
)

// RunScenariosAt runs the datadriven scenario files in dir at a feature level, normally desk.Level.
// A scenario has one action per line:
//
//	say
//	ana: connect
//	p1: open reference How do I renew a book?
//	ana: claim 1
//	wait 20s
//	----
//	ana: connect → ok
//	…
//
// The output shows each result and the events that it caused. "look N" prints a ticket, and "term N"
// sets the Raft term. The "library" directive resets the store to the Store.Library fixture.
// "library level=N" starts at the previous release's level, and "desk: level N" upgrades from there.
// Run go test -rewrite to update the expected output.
func RunScenariosAt(t *testing.T, dir string, level uint64) {
	datadriven.Walk(t, dir, func(t *testing.T, path string) {
		s := &scenario{store: NewStoreAt(level)}
		s.newEvents(t)

		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "library":
				start := level
				d.MaybeScanArgs(t, "level", &start)
				s = &scenario{store: NewStoreAt(start)}
				if err := s.store.Library(); err != nil {
					d.Fatalf(t, "library: %v", err)
				}
				s.newEvents(t)
				return ""
			case "say":
				var out strings.Builder
				for line := range strings.Lines(d.Input) {
					s.runLine(t, &out, strings.TrimSpace(line))
				}
				return out.String()
			}

			d.Fatalf(t, "unknown directive %q", d.Cmd)
			return ""
		})
	})
}

// scenario is the state of a running scenario.
type scenario struct {
	store      *Store
	printedSeq uint64
}

func (s *scenario) runLine(t *testing.T, out *strings.Builder, line string) {
	if line == "" || strings.HasPrefix(line, "#") {
		return
	}

	switch word, rest, _ := strings.Cut(line, " "); word {
	case "look":
		s.printTicket(t, out, rest)
	case "see":
		s.printQuery(t, out, rest)
	case "term":
		s.store.Term = parseNumber(rest)
		fmt.Fprintln(out, line)
	case "wait":
		d, err := time.ParseDuration(rest)
		if err == nil {
			err = s.store.Advance(d)
		}
		if err != nil {
			t.Fatalf("advancing the clock for %q: %v", line, err)
		}
		fmt.Fprintln(out, line)
	default:
		fmt.Fprintf(out, "%s → %s\n", line, s.runAction(t, line))
	}

	for _, e := range s.newEvents(t) {
		fmt.Fprintf(out, "   %s\n", e)
	}
}

// runAction runs one action and returns its formatted result.
func (s *scenario) runAction(t *testing.T, line string) string {
	name, command, ok := strings.Cut(line, ": ")
	if !ok {
		t.Fatalf("%q: want NAME: DOING", line)
	}

	command, id, _ := strings.Cut(command, " @")
	verb, rest, _ := strings.Cut(command, " ")
	r, err := parseRequest(name, verb, rest)
	if err != nil {
		t.Fatalf("parsing scenario line %q: %v", line, err)
	}

	if id != "" {
		kind := desk.KeyStanza
		if r.Actor.Kind == desk.PatronKind {
			kind = desk.KeyPatron
		}
		r.Key = desk.IdempotencyKey{Kind: kind, Principal: r.Actor.ID, ID: id}
	}

	result, err := s.store.Do(context.Background(), r)
	if refusal, ok := errors.AsType[*desk.Error](err); ok {
		return formatRefusal(refusal)
	}
	if err != nil {
		t.Fatalf("running scenario line %q: %v", line, err)
	}
	return formatReply(result)
}

func formatRefusal(e *desk.Error) string {
	out := "refused: " + string(e.Code)
	for _, part := range []string{e.Field, e.Staff} {
		if part != "" {
			out += " " + part
		}
	}
	return out
}

func formatReply(r desk.Result) string {
	out := "ok"
	switch {
	case r.MessageNumber > 0 && r.Chat > 0:
		out += fmt.Sprintf(" chat %d line %d", r.Chat, r.MessageNumber)
	case r.MessageNumber > 0:
		out += fmt.Sprintf(" line %d", r.MessageNumber)
	}

	if r.Ticket > 0 {
		out += fmt.Sprintf(" ticket %d", r.Ticket)
	}
	if r.Entry > 0 {
		out += fmt.Sprintf(" entry %d", r.Entry)
	}
	if r.Mail > 0 {
		out += fmt.Sprintf(" mail %d", r.Mail)
	}
	if r.Value != "" {
		out += " " + r.Value
	}

	if r.Replayed {
		out += " (again)"
	}
	return out
}

// newEvents returns the formatted events since the previous call.
func (s *scenario) newEvents(t *testing.T) []string {
	var out []string
	for {
		b, err := desk.EventsAfter(s.store.state, desk.NodeActor("n0"), desk.TopicAll(), desk.Cursor{Seq: s.printedSeq}, 0)
		if err != nil {
			t.Fatal(err)
		}
		if len(b.Events) == 0 {
			return out
		}

		s.printedSeq = b.Cursor.Seq
		for _, e := range b.Events {
			out = append(out, formatEvent(e))
		}
	}
}

func formatEvent(e desk.Event) string {
	out := string(e.Kind) + field("chat", e.Chat) + field("line", e.MessageNumber) +
		field("ticket", e.Ticket) + field("entry", e.Entry) +
		field("staff", e.Staff) + field("to", e.To) + field("node", e.Node) + field("value", e.Value) + field("n", e.N)

	var audience []string
	if e.Audience.Patron {
		audience = append(audience, "patron")
	}

	audience = append(audience, e.Audience.Staff...)
	for _, d := range e.Audience.Departments {
		audience = append(audience, "#"+d)
	}

	if len(audience) > 0 {
		out += " → " + strings.Join(audience, " ")
	}
	return out
}

// field returns " name=value", or "" if the value is empty or 0.
func field(name string, value any) string {
	if text := fmt.Sprint(value); text != "" && text != "0" {
		return " " + name + "=" + text
	}
	return ""
}
