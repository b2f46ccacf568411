// SPDX-License-Identifier: Apache-2.0

package auditcount

import (
	"context"
	"fmt"
	"log/slog"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// recordingStore is a desk that remembers which counts it was sent.
type recordingStore struct {
	*desktest.Store
	commands []*desk.AddAuditCounts
}

func (s *recordingStore) Do(_ context.Context, r desk.Request) (desk.Result, error) {
	s.commands = append(s.commands, r.Command.(*desk.AddAuditCounts))
	return desk.Result{}, nil
}

// Unknown usernames never reach the log, and all others go in one
// command.
func TestFailedSignInsAreBatched(t *testing.T) {
	s := &recordingStore{Store: desktest.NewCurrentStore()}
	ana := desk.Staff{
		Account:    "ana",
		Name:       "Ana",
		PublicName: "Ana",
		Role:       desk.RoleOperator,
		Email:      "Ana@library.example",
	}

	if err := s.Admin(&desk.SetStaff{Staff: ana}); err != nil {
		t.Fatal(err)
	}

	c := New(s, "n0", slog.New(slog.DiscardHandler))
	report := func(want int, names ...string) {
		t.Helper()
		for range 100 {
			for _, name := range names {
				c.Add(desk.AuditRefused, name)
			}
		}

		if err := c.flush(t.Context()); err != nil || len(s.commands) != want {
			t.Fatalf("after %q: %d commands, want %d: %v", names, len(s.commands), want, err)
		}
	}

	report(0, "hunter2", "")
	report(1, "ana", "hunter2", "ana@library.example")
	report(1)
	got := map[string]uint64{}
	for _, x := range s.commands[0].Counts {
		got[x.Account] += x.Count
	}

	if fmt.Sprint(got) != "map[ana:200]" {
		t.Errorf("counted %v", got)
	}
}
