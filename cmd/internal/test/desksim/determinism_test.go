// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// propertyLogs returns the logs that the properties of Apply are tested with, one for each feature.
// The seeds in failure messages are relative to -seed.
var propertyLogs = sync.OnceValue(func() (logs [][]Entry) {
	for seed := range new(simulation).features() {
		logs = append(logs, Log(*firstSeed+uint64(seed), desk.Level, 200))
	}
	return logs
})

func assertReached(t *testing.T, what string, got, want int) {
	t.Helper()
	if got < want {
		t.Errorf("got %d %s, want at least %d", got, what, want)
	}
}

func TestSameLogSameRecords(t *testing.T) {
	for seed, log := range propertyLogs() {
		state := desktest.NewMemory()
		for i, entry := range log {
			if i == len(log)/2 {
				state = state.Clone() // as if restored from a snapshot
			}

			tx := &recorder{Memory: state}
			result, _, _ := desk.Apply(tx, entry.Envelope)
			if result != entry.Reply || !maps.EqualFunc(tx.finalValues(), entry.Writes, bytes.Equal) {
				t.Fatalf("seed %d: a second node gets another result for %s", seed, entry)
			}
		}

		if got, want := desk.Digest(state), desktest.SumOf(state); !bytes.Equal(got, want) {
			t.Errorf("seed %d: got digest %x, want that of the records, %x", seed, got, want)
		}
		if report, err := desk.Verify(state); err != nil || len(report.Problems) > 0 {
			t.Errorf("seed %d: Verify = %v, %v; want no problems", seed, report.Problems, err)
		}
	}
}

func TestRepeatsChangeNothing(t *testing.T) {
	testenv.SkipIfShort(t)
	accepted := 0
	for seed, log := range propertyLogs() {
		state := desktest.NewMemory()
		for i, entry := range log {
			env := entry.Envelope
			switch x := env.Command.(type) {
			case *desk.CheckDigest:
				continue // the added keys change the digest
			case *desk.ReplyTicket:
				if x.State == "" {
					continue // front ends always set it; see ReplyTicket.withState
				}
			}

			env.Key = desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: "repeat", ID: strconv.Itoa(i)}
			want, _, wantErr := desk.Apply(state, env)
			if wantErr == nil {
				accepted++
			}

			tx := &recorder{Memory: state}
			got, _, err := desk.Apply(tx, env)
			want.Replayed = got.Replayed
			if len(tx.writes) > 0 || got != want || fmt.Sprint(err) != fmt.Sprint(wantErr) || (err == nil && !got.Replayed) {
				t.Fatalf("seed %d: repeating %s: got %+v, %v and %d writes; want %+v, %v and none",
					seed, entry, got, err, len(tx.writes), want, wantErr)
			}
		}
	}
	assertReached(t, "accepted commands", accepted, 2000)
}

func TestRefusalsChangeNothing(t *testing.T) {
	testenv.SkipIfShort(t)
	refused := 0
	for seed, log := range propertyLogs() {
		rows := map[Row][]byte{}
		state := desktest.NewMemory()
		for _, entry := range log {
			cursor := desk.CurrentCursor(state)
			if _, _, err := desk.Apply(state, entry.Envelope); err != nil {
				refused++
				for row, data := range entry.Writes {
					if row.Table != "meta" && row.Table != "key" && !bytes.Equal(data, rows[row]) {
						t.Fatalf("seed %d: table %s was changed by %s", seed, row.Table, entry)
					}
				}
				if got := desk.CurrentCursor(state); got != cursor {
					t.Fatalf("seed %d: got cursor %v after %s, want %v", seed, got, entry, cursor)
				}
			}
			maps.Copy(rows, entry.Writes)
		}
	}
	assertReached(t, "refusals", refused, 500)
}

func TestCommandsSurviveEncodingAndApply(t *testing.T) {
	truncated := map[string]bool{}
	for _, entry := range slices.Concat(propertyLogs()...) {
		want, err := desk.DecodeEnvelope(entry.Data)
		got, errAgain := desk.DecodeEnvelope(desk.EncodeEnvelope(nil, entry.Envelope))
		if err := errors.Join(err, errAgain); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("applying or encoding has changed %s (%v)", entry, err)
		}

		name := typeName(entry.Envelope.Command)
		for n := 0; n < len(entry.Data) && !truncated[name]; n++ {
			if _, err := desk.DecodeEnvelope(entry.Data[:n]); err == nil {
				t.Fatalf("%d of %d bytes of %s decode", n, len(entry.Data), name)
			}
		}
		truncated[name] = true
	}
	assertReached(t, "types of command", len(truncated), 200)
}

// Filtering the events in memory gives each subscriber what the database would.
func TestKeptEventsAreThoseOfTheTopic(t *testing.T) {
	patronEvents := 0
	for _, log := range propertyLogs() {
		state := desktest.NewMemory()
		var events []desk.Event
		for _, entry := range log[:100] {
			if _, expires := entry.Envelope.Command.(*desk.Expire); expires {
				break
			}
			_, caused, _ := desk.Apply(state, entry.Envelope)
			events = append(events, caused...)
		}

		after := desk.Cursor{Seq: events[10].Seq}
		topics := []desk.Topic{desk.TopicAll(), desk.TopicAccount("ana"), desk.TopicDepartment("digital")}
		actors := []desk.Actor{nodeActor, ana, desk.StaffActor("ben", "")}
		for _, e := range events {
			if chat, err := state.Reader(nodeActor).Chat(e.Chat); err == nil && e.Kind == desk.ChatOpened {
				topics = append(topics, desk.TopicChat(e.Chat))
				actors = append(actors, desk.PatronActor(chat.Token))
			}
		}

		for _, topic := range topics {
			for _, who := range actors {
				want, refusal := desk.EventsAfter(state, who, topic, after, len(events))
				got, err := desk.PermittedEvents(state, who, topic, topic.Filter(events[11:], len(events)))
				if fmt.Sprint(got, err) != fmt.Sprint(want.Events, refusal) {
					t.Fatalf("%+v, %+v: got %v, %v; want %v, %v", who, topic, got, err, want.Events, refusal)
				}
				if who.Kind == desk.PatronKind {
					patronEvents += len(got)
				}
			}
		}
	}
	assertReached(t, "events for patrons", patronEvents, 20)
}
