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

func TestLeavingFloorFinishesSweepsInBatches(t *testing.T) {
	records := recordsAtLevel(t, desk.Floor, 800)
	commands := 0
	for desk.FeatureLevel(records) == desk.Floor {
		commands++
		result, _, err := desk.Apply(records, adminEnvelope(&desk.RaiseLevel{Level: desk.Floor + 1}))
		if more := desk.FeatureLevel(records) == desk.Floor; err != nil || more != (result.Value == desk.ResultMore) || commands > 10 {
			t.Fatalf("command %d: got %+v, %v at level %d", commands, result, err, desk.FeatureLevel(records))
		}
	}

	if commands < 2 {
		t.Errorf("got %d command, want the work split into several", commands)
	}
}
