// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestIdle: people are warned, then disabled, and the desk writes nothing while nobody is due.
func TestIdle(t *testing.T) {
	store := desktest.NewCurrentStore()
	for _, err := range []error{
		store.Library(), store.Admin(&desk.RaiseLevel{Level: desk.Level}),
		store.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.IdleDaysSetting, Value: "30"}}),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}

	const issuer = "https://login.university.example"
	var people []string
	for i := range 25 {
		people = append(people, "staff"+string(rune('a'+i)))
		if err := store.Admin(&desk.AdmitIdentity{Issuer: issuer, Subject: people[i], Account: people[i], Name: "Sam", Role: desk.RoleViewer, SignIn: true}); err != nil {
			t.Fatal(err)
		}
	}

	var warned []string
	provider := NewOIDC(OIDCConfig{Issuer: issuer})
	i := &IdleDisabler{
		Provider:  func() *OIDC { return provider },
		Directory: func() string { return "" },
		Store:     store,
		Node:      "n0",
		Log:       slog.New(slog.DiscardHandler),
		Warn: func(_ context.Context, who desk.SoonIdleAccount) error {
			warned = append(warned, who.Account)
			return nil
		},
	}

	look := func(after time.Duration, warnings []string, disabled int) {
		t.Helper()
		warned = nil
		if err := store.Advance(after); err != nil {
			t.Fatal(err)
		}
		if err := i.RunOnce(t.Context(), store.Now()); err != nil {
			t.Fatal(err)
		}

		n := 0
		if err := store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			for _, p := range r.StaffList() {
				if p.Disabled {
					n++
				}
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}

		if !slices.Equal(warned, warnings) || n != disabled {
			t.Errorf("after %s: warned %q, %d disabled; want %q, %d", after, warned, n, warnings, disabled)
		}
	}

	look(26*24*time.Hour, nil, 0)
	before := store.Digest()
	look(24*time.Hour, people, 0)
	if after := store.Digest(); string(after) != string(before) {
		t.Error("a look at people changes the desk")
	}
	look(3*24*time.Hour, nil, len(people))
}
