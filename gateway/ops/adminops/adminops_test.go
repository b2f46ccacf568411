// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

func newManager(t *testing.T) Manager {
	store := desktest.NewCurrentStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	return Manager{
		Store: store, Actor: desk.Actor{Kind: desk.AdminKind}, Node: desk.NodeActor("test"), Timeout: testenv.Timeout,
		Key: desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "test"}, Now: func() time.Time { return store.Now().Std() },
	}
}

func TestNormalizeZone(t *testing.T) {
	for typed, want := range map[string]string{
		"": "UTC", "utc": "UTC", " Europe/Dublin ": "Europe/Dublin", "europe/dublin": "Europe/Dublin", "EUROPE/DUBLIN": "Europe/Dublin",
		"america/new york": "America/New_York", "America/Port-au-Prince": "America/Port-au-Prince",
		"Local": "", "local": "", "Dublin": "", "../utc": "",
	} {
		d, err := newManager(t).AddDepartment(t.Context(), desk.Department{Name: "Youth", TimeZone: typed})
		if (want == "" && !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "time_zone"})) || (want != "" && (err != nil || d.TimeZone != want)) {
			t.Errorf("%q gives %+v, %v; want %q", typed, d, err, want)
		}
	}
}

func TestStaffEmailStripsMailto(t *testing.T) {
	p, err := newManager(t).AddStaff(t.Context(), Person{
		Account: "nia",
		Name:    "Nia",
		Role:    "operator",
		Email:   " mailto:nia@library.example",
	})
	if err != nil || p.Email != "nia@library.example" {
		t.Errorf("got %+v, %v, want email nia@library.example", p, err)
	}
}

func TestAddDepartmentStoresPublicName(t *testing.T) {
	const want = "Ask the library"
	m := newManager(t)
	if _, err := m.AddDepartment(t.Context(), desk.Department{Name: "Youth", PublicName: want}); err != nil {
		t.Fatal(err)
	}
	if d, err := m.Department(t.Context(), "youth"); err != nil || d.PublicName != want {
		t.Errorf("got %+v, %v, want the public name %q", d, err, want)
	}
}
