// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"errors"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/testenv"
)

func newManager(t *testing.T, level uint64) Manager {
	store := desktest.NewStoreAt(level)
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	return Manager{
		Store: store, Actor: desk.Actor{Kind: desk.AdminKind}, Node: desk.NodeActor("test"), Within: testenv.Patience,
		Key: desk.Key{Kind: desk.KeyAdmin, Principal: "test"}, Now: func() time.Time { return store.Now().Std() },
	}
}

func TestNormalizeZone(t *testing.T) {
	for typed, want := range map[string]string{
		"": "UTC", "utc": "UTC", " Europe/Dublin ": "Europe/Dublin", "europe/dublin": "Europe/Dublin", "EUROPE/DUBLIN": "Europe/Dublin",
		"america/new york": "America/New_York", "America/Port-au-Prince": "America/Port-au-Prince",
		"Local": "", "local": "", "Dublin": "", "../utc": "",
	} {
		d, err := newManager(t, desk.Level).AddDepartment(t.Context(), desk.Department{Name: "Youth", TimeZone: typed})
		if (want == "" && !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "time_zone"})) || (want != "" && (err != nil || d.TimeZone != want)) {
			t.Errorf("%q gives %+v, %v; want %q", typed, d, err, want)
		}
	}
}

func TestStaffEmailStripsMailto(t *testing.T) {
	p, err := newManager(t, desk.Level).AddStaff(t.Context(), Person{
		Account: "nia",
		Name:    "Nia",
		Role:    "operator",
		Email:   " mailto:nia@library.example",
	})
	if err != nil || p.Email != "nia@library.example" {
		t.Errorf("got %+v, %v, want email nia@library.example", p, err)
	}
}

// Whoever gives a name for patrons before the desk can keep one is told so.
func TestPublicNameWaitsForUpgrade(t *testing.T) {
	for level, want := range map[uint64]string{4: "", 5: "Ask the library"} {
		m := newManager(t, level)
		_, err := m.AddDepartment(t.Context(), desk.Department{Name: "Youth", PublicName: "Ask the library"})
		mistake, told := errors.AsType[*ValidationError](err)
		if told != (want == "") || (told && !strings.Contains(mistake.Error(), "upgraded")) || (!told && err != nil) {
			t.Errorf("level %d: %v", level, err)
		}
		if d, err := m.Department(t.Context(), "youth"); err != nil || d.PublicName != want {
			t.Errorf("level %d: %+v (%v)", level, d, err)
		}
	}
}
