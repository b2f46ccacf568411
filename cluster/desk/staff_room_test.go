// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// roomOf returns the occupants and messages (newest first) of the reference room, as an account
// sees them.
func roomOf(t *testing.T, s *desktest.Store, account string) (in, said []string, err error) {
	t.Helper()
	err = s.View(t.Context(), desk.StaffActor(account, ""), func(r desk.Reader) error {
		occupants, err := r.Occupants("reference")
		for _, o := range occupants {
			in = append(in, o.Account)
		}

		if err != nil {
			return err
		}

		messages, err := r.RoomMessages("reference", 1<<62, 10)
		for _, m := range messages {
			said = append(said, m.From+": "+m.Body)
		}
		return err
	})

	return in, said, err
}

// A department's room is open to its staff and to admins. Its messages expire after a month.
func TestDepartmentRoom(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	as := func(account string, c desk.Command) error {
		t.Helper()
		_, err := do(t, s, desk.Request{Actor: desk.StaffActor(account, desktest.SessionID(account)), Command: c})
		return err
	}

	enter := &desk.JoinRoom{Department: "reference", Secret: make([]byte, 32)}
	say := &desk.PostRoomMessage{Department: "reference", Body: "Who has the key?", XML: "<message/>"}
	for _, account := range []string{"ana", "ben", "dora"} {
		must(t, s.Connect(account))
	}

	must(t, as("ana", enter))
	must(t, as("ben", enter))
	must(t, as("ana", say))
	must(t, as("ben", &desk.SetRoomSubject{Department: "reference", Subject: "The key"}))

	for _, c := range []desk.Command{enter, say, &desk.SetRoomSubject{Department: "reference"}} {
		if err := as("dora", c); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
			t.Errorf("%s of somebody else: %v", desk.CommandName(c), err)
		}
	}

	if _, _, err := roomOf(t, s, "dora"); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("somebody else reads it: %v", err)
	}

	long := &desk.PostRoomMessage{Department: "reference", Body: strings.Repeat("x", desk.MaxStanza+1)}
	if err := as("ana", long); !errors.Is(err, &desk.Error{Code: desk.Invalid}) {
		t.Errorf("too long: %v", err)
	}

	check := func(wantIn, wantSaid string) {
		t.Helper()
		in, said, err := roomOf(t, s, "lena")
		must(t, err)
		if fmt.Sprint(in) != wantIn || fmt.Sprint(said) != wantSaid {
			t.Errorf("in %s, want %s; said %s, want %s", in, wantIn, said, wantSaid)
		}
	}

	check("[ana ben]", "[ana: Who has the key?]")
	must(t, s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "ben",
		Name:        "Ben Okoro",
		PublicName:  "Ben",
		Role:        desk.RoleOperator,
		Departments: []string{"digital"},
	}}))

	check("[ana]", "[ana: Who has the key?]")
	must(t, s.Admin(&desk.CloseSession{ID: desktest.SessionID("ana")}))
	must(t, s.Advance(29*24*time.Hour))
	must(t, s.Admin(&desk.Expire{}))
	check("[]", "[ana: Who has the key?]")
	must(t, s.Advance(24*time.Hour))
	must(t, s.Admin(&desk.Expire{}))
	check("[]", "[]")
}
