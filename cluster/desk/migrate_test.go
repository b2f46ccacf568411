// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func adminEnvelope(x desk.Command) desk.Envelope {
	return desk.Envelope{Request: desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: "test"}, Command: x}, Stamp: desktest.Start}
}

// recordsAtLevel returns a desk at a feature level, with one department and some tickets.
func recordsAtLevel(t *testing.T, level uint64, tickets int) *desktest.Memory {
	t.Helper()
	commands := []desk.Command{
		&desk.RaiseLevel{Level: level},
		&desk.SetDepartment{Department: desk.Department{ID: "ref", Name: "Reference"}},
	}
	for i := range tickets {
		commands = append(commands, numberedQuestion(i))
	}

	records := desktest.NewMemory()
	for _, x := range commands {
		if _, _, err := desk.Apply(records, adminEnvelope(x)); err != nil {
			t.Fatalf("%s: %v", desk.CommandName(x), err)
		}
	}
	return records
}

func numberedQuestion(i int) desk.Command {
	return &desk.AskQuestion{ID: fmt.Sprint("q", i), Department: "ref", Question: "Why?", Email: fmt.Sprintf("p%d@example.org", i)}
}

func TestMigrateReportsWhatTheTailDid(t *testing.T) {
	records := recordsAtLevel(t, desk.Floor-1, 0)
	replay, err := desk.Migrate(records, []desk.Envelope{
		adminEnvelope(&desk.CheckDigest{Mark: 5}), // skipped, and therefore not refused
		adminEnvelope(numberedQuestion(0)),
		adminEnvelope(&desk.SetTicketState{Ticket: 7, State: desk.TicketClosed}),
	})

	if err != nil || !replay.Numbered || !slices.Equal(replay.Refused, []string{"SetTicketState"}) {
		t.Errorf("got %+v, %v; want a number and SetTicketState refused", replay, err)
	}
	if got := desk.FeatureLevel(records); got != desk.Floor {
		t.Errorf("level: got %d, want %d", got, desk.Floor)
	}
}

func TestMigrateOnlyAppliesTheLogOfANewDesk(t *testing.T) {
	log := []desk.Envelope{adminEnvelope(&desk.RaiseLevel{Level: desk.Floor})}
	want := desktest.NewMemory()
	if _, _, err := desk.Apply(want, log[0]); err != nil {
		t.Fatal(err)
	}

	got := desktest.NewMemory()
	if _, err := desk.Migrate(got, log); err != nil || !bytes.Equal(desk.Digest(got), desk.Digest(want)) {
		t.Errorf("got error %v and digest %x, want %x", err, desk.Digest(got), desk.Digest(want))
	}
}

// TestMigrateKeepsSequenceNumbersOfTail matters because commands in the tail refer to earlier events.
func TestMigrateKeepsSequenceNumbersOfTail(t *testing.T) {
	records := recordsAtLevel(t, desk.Floor-2, 0)
	want := desk.CurrentCursor(records).Seq + 2
	if _, err := desk.Migrate(records, []desk.Envelope{adminEnvelope(&desk.RaiseLevel{Level: desk.Floor - 1})}); err != nil {
		t.Fatal(err)
	}
	if got := desk.CurrentCursor(records).Seq; got != want {
		t.Errorf("seq: got %d, want %d, with one event for the tail's raise and one for the conversion", got, want)
	}
}

func TestMigrateOnlyAppliesTailAtFloor(t *testing.T) {
	records := recordsAtLevel(t, desk.Floor, 1)
	before := desk.Digest(records)
	if _, err := desk.Migrate(records, nil); err != nil || !bytes.Equal(desk.Digest(records), before) {
		t.Errorf("without a tail: got error %v and digest %x, want %x", err, desk.Digest(records), before)
	}

	checks := []desk.Envelope{adminEnvelope(&desk.CheckDigest{}), adminEnvelope(&desk.CheckDigest{Mark: 1, Digest: make([]byte, 32)})}
	for i := range checks {
		checks[i].Actor = desk.NodeActor("n0")
	}
	if _, err := desk.Migrate(records, checks); !errors.Is(err, desk.ErrDiverged) {
		t.Errorf("with a wrong digest: got %v, want ErrDiverged", err)
	}
}

// levelsRaised returns the levels of the LevelRaised events, oldest first.
func levelsRaised(records *desktest.Memory) (levels []uint64) {
	desk.Rewrite(records.Clone(), func(_ desk.Table, r any) bool {
		if e, ok := r.(*desk.Event); ok && e.Kind == desk.LevelRaised {
			levels = append(levels, e.N)
		}
		return true
	})
	return levels
}

func countRecords(src desk.ReadTx, table desk.Table) (n int) {
	for range src.Scan(table, desk.Range{}) {
		n++
	}
	return n
}

// An upgrade through 0.17.0 passes level 17, where it finishes the sweeps.
func TestMigrateFinishesSweepsOnTheWayToLevel18(t *testing.T) {
	tails := map[string][]desk.Envelope{
		"no tail":           nil,
		"raise in the tail": {adminEnvelope(&desk.RaiseLevel{Level: 18})},
	}
	for name, tail := range tails {
		for level, want := range map[uint64][]uint64{16: {16, 17, 18}, 17: {17, 18}} {
			records := recordsAtLevel(t, level, 250)
			desk.Rewrite(records, func(_ desk.Table, r any) bool {
				if ticket, ok := r.(*desk.Ticket); ok {
					ticket.Channel = ""
				}
				return true
			})

			must1(desk.Migrate(records, tail))
			if got := levelsRaised(records); !slices.Equal(got, want) {
				t.Errorf("%s, from level %d: got the levels %v, want %v", name, level, got, want)
			}
			if last := must1(records.Reader(node).Ticket(250)); last.Channel != desk.ChannelForm {
				t.Errorf("%s, from level %d: got the channel %q in the last batch, want it summarized", name, level, last.Channel)
			}
		}
	}
}

// A node of 0.17.0 stores no sweep either when it applies a new desk's first command.
func TestNewDeskNeedsNoSweeps(t *testing.T) {
	records := recordsAtLevel(t, desk.Floor, 1)
	if _, _, err := desk.Apply(records, adminEnvelope(&desk.RaiseLevel{Level: desk.Level})); err != nil {
		t.Fatal(err)
	}

	if got := countRecords(records, "sweep"); got != 0 {
		t.Errorf("got %d sweep records, want none", got)
	}
	if got, want := levelsRaised(records), []uint64{desk.Floor, desk.Level}; !slices.Equal(got, want) {
		t.Errorf("got the levels %v, want %v", got, want)
	}
}
