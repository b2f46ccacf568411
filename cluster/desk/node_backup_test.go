// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Only one node can claim a backup. The last successful one is recorded, and admins are notified once of
// each problem.
func TestNightlyBackups(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}}))
	node := desk.NodeActor("n0")
	do := func(by desk.Actor, c desk.Command) error {
		t.Helper()
		_, err := s.Do(t.Context(), desk.Request{Actor: by, Command: c})
		return err
	}
	standing := func() (b desk.BackupStatus) {
		t.Helper()
		must(t, s.View(t.Context(), desk.StaffActor("rosa", "s"), func(r desk.Reader) (err error) {
			b, err = r.BackupStatus()
			return err
		}))
		return b
	}
	refused := func(err error, code desk.ErrorCode) {
		t.Helper()
		if !errors.Is(err, &desk.Error{Code: code}) {
			t.Errorf("got %v, want %s", err, code)
		}
	}
	refused(do(desk.StaffActor("lena", "s"), &desk.BeginBackup{Node: "n1"}), desk.NotAllowed)
	refused(do(node, &desk.ReportBackup{Problem: "none was begun"}), desk.Conflict)

	must(t, do(node, &desk.BeginBackup{Node: "n1"}))
	refused(do(node, &desk.BeginBackup{Node: "n2"}), desk.Conflict)
	first := standing().Begun
	must(t, s.Advance(time.Minute))
	must(t, do(node, &desk.ReportBackup{Begun: first, Dir: "/backups/a", Size: 7}))
	if b := standing(); b.Made != first || b.MadeBy != "n1" || b.Dir != "/backups/a" || b.Size != 7 || b.Ended != first.Add(time.Minute) {
		t.Errorf("after a good one: %+v", b)
	}

	for _, trouble := range []string{"no room", "still no room", "", "no room again"} {
		must(t, s.Advance(time.Hour))
		must(t, do(node, &desk.BeginBackup{Node: "n2", Last: standing().Begun}))
		must(t, do(node, &desk.ReportBackup{Begun: standing().Begun, Problem: trouble}))
	}
	refused(do(node, &desk.ReportBackup{Begun: first, Dir: "/backups/late"}), desk.Conflict)
	if b := standing(); b.Made != first || b.MadeBy != "n1" || b.Node != "n2" || b.Problem != "no room again" {
		t.Errorf("after failures: %+v", b)
	}
	told := 0
	for b, err := range s.Subscribe(t.Context(), node, desk.TopicAccount("rosa"), desk.Cursor{}) {
		must(t, err)
		for _, e := range b.Events {
			if e.Kind == desk.BackupProblem {
				told++
			}
		}
		break
	}
	if told != 2 {
		t.Errorf("told %d times", told)
	}
}
