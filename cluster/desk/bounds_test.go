// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Every set of records that is loaded whole has a size limit.
func TestRecordLimits(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	device := func(i int) desk.Command {
		return &desk.AddDevice{Device: desk.Device{
			Account:    "ana",
			Name:       fmt.Sprint("phone ", i),
			Salt:       make([]byte, 16),
			Iterations: 4096,
			Stored1:    make([]byte, 20),
			Server1:    make([]byte, 20),
			Stored256:  make([]byte, 32),
			Server256:  make([]byte, 32),
		}}
	}
	department := func(i int) desk.Command {
		return &desk.SetDepartment{Department: desk.Department{ID: fmt.Sprint("d", i), Name: "Maps"}}
	}
	for what, x := range map[string]struct {
		add  func(i int) desk.Command
		most int // with what the library has
	}{"device": {device, desk.MaxDevices}, "department": {department, desk.MaxDepartments - 2}} {
		for i := range x.most {
			if err := s.Admin(x.add(i)); err != nil {
				t.Fatalf("adding %s %d: %v", what, i, err)
			}
		}
	}
	for what, c := range map[string]desk.Command{"device": device(1000), "department": department(1000)} {
		if err := s.Admin(c); !errors.Is(err, &desk.Error{Code: desk.Busy, Field: what}) {
			t.Errorf("one %s too many: %v", what, err)
		}
	}
	if err := s.Admin(department(1)); err != nil {
		t.Errorf("a department that is there can't be changed: %v", err)
	}

	hash := func(i int) string { return fmt.Sprintf("%064x", i) }
	for i := range 201 {
		if err := s.Admin(&desk.OpenWebSession{Hash: hash(i), Account: "ana"}); err != nil {
			t.Fatal(err)
		}
		if err := s.Advance(1e9); err != nil {
			t.Fatal(err)
		}
	}
	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		open := r.WebSessions("ana")
		if len(open) != 200 {
			t.Errorf("%d browsers are signed in", len(open))
		}
		if _, err := r.WebSession(hash(0), s.Now()); !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
			t.Errorf("the one that was used longest ago: %v", err)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
