// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// entry is a command in a log, and what this program made of it.
type entry struct {
	Data            []byte
	byNode          bool
	result, command string
}

// While a desk is upgraded, nodes of two programs apply the same log: at the older one's feature level they have the same records after
// every command, and give the same answers.
func TestMixedNodesAgree(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release Release, p probe) {
		draw := rapid.Custom(func(t *rapid.T) []entry { return drawLog(t, release.Level) })
		for seed := range 300 {
			log := draw.Example(seed)
			var results []struct {
				Reply  []byte
				Writes map[struct{ Table, Key string }][]byte
			}
			p.call(t, "replay", log, &results)

			state := desktest.NewMemory()
			for i, e := range log {
				for row, data := range results[i].Writes {
					state.Put(desk.Table(row.Table), row.Key, data, nil, nil)
				}
				reply, refusal, err := desk.DecodeReply(results[i].Reply)
				if err != nil {
					t.Fatal(err)
				}
				if e.byNode {
					reply = desk.Reply{Value: reply.Value}
				}
				if want := fmt.Sprintf("%x %+v %v", desk.Digest(state), reply, refusal); e.result != want {
					t.Fatalf("got %s, want %s, after %s", e.result, want, commands(log[:i+1]))
				}
			}
		}
	})
}

// commands returns the last commands of a log, each on a line.
func commands(log []entry) string {
	var b strings.Builder
	for _, e := range log[max(0, len(log)-15):] {
		b.WriteString("\n" + e.command)
	}
	return b.String()
}

// drawLog makes a library at a feature level, draws what happens there, with the timers that fall due, and notes what comes of it.
func drawLog(t *rapid.T, level uint64) (log []entry) {
	m, now := desktest.NewMemory(), desktest.Start
	step := func(env desk.Envelope) {
		desk.DropLaterFields(env.Command, level)
		data := desk.EncodeEnvelope(nil, env)
		read, err := desk.DecodeEnvelope(data)
		if err != nil {
			t.Fatal(err)
		}
		reply, _, err := desk.Apply(m, read)
		var refusal *desk.Error
		if err != nil && !errors.As(err, &refusal) {
			t.Fatal(err)
		}
		digest := desk.Digest(m)
		if env.Actor.Kind == desk.NodeKind { // of its own commands a node reads nothing else
			reply = desk.Reply{Value: reply.Value}
		}
		log = append(log, entry{data, env.Actor.Kind == desk.NodeKind, fmt.Sprintf("%x %+v %v", digest, reply, err), fmt.Sprintf("%v %s %+v", env.Stamp, env.Actor.ID, env.Command)})
	}
	for _, env := range desktest.LibraryLog() {
		step(env)
	}
	step(desk.Envelope{Request: desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: "test"}, Command: &desk.RaiseLevel{Level: level}}, Stamp: now})
	for _, r := range shift() {
		step(desk.Envelope{Request: r, Stamp: now})
	}
	for range rapid.IntRange(20, 100).Draw(t, "length") {
		now = now.Add(time.Duration(rapid.SampledFrom([]int{0, 0, 1, 1, 5, 5, 40, 200, 2000, 100_000, 9_000_000}).Draw(t, "seconds")) * time.Second)
		for range 30 { // a desk that was down for long is late with the others
			due := desk.NextDue(m, 1)
			if len(due) == 0 || due[0].At > now {
				break
			}
			step(desk.Envelope{Request: desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.FireTimer{Due: due[0]}}, Stamp: due[0].At})
		}
		if r := desktest.DrawRequest(t); desk.RequiredLevel(r.Command) <= level {
			step(desk.Envelope{Request: r, Stamp: now})
		}
	}
	return log
}

// shift begins one: two colleagues are on, and of three chats one is taken and answered.
func shift() (all []desk.Request) {
	node, ana := desk.NodeActor("n0"), desk.StaffActor("ana", desktest.SessionID("ana"))
	for _, account := range []string{"ana", "ben"} {
		id := desktest.SessionID(account)
		all = append(
			all,
			desk.Request{Actor: node, Command: &desk.OpenSession{ID: id, Account: account, FrontEnd: "xmpp", Node: "n0", Resource: "desk"}},
			desk.Request{Actor: desk.StaffActor(account, id), Command: &desk.SetShow{ID: id, Show: desk.ShowOnline}},
		)
	}
	for _, p := range []string{"p1", "p2", "p3"} {
		all = append(all, desk.Request{Actor: desk.PatronActor(p), Command: &desk.OpenChat{ID: p, Department: "reference", Question: "Is anybody there?", Node: "n0"}})
	}
	return append(
		all,
		desk.Request{Actor: ana, Command: &desk.ClaimChat{Chat: 1}},
		desk.Request{Actor: ana, Command: &desk.PostLine{Chat: 1, Kind: desk.TextLine, Text: "Yes."}},
		desk.Request{Actor: ana, Command: &desk.ClaimChat{Chat: 2}},
	)
}
