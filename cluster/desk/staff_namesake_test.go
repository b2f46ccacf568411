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

const (
	campusDirectory = "ldaps://ldap.u.example"
	anyPassword     = "$argon2id$v=19$x"
)

// listedAs returns the command that a level 4 node sends for a directory entry.
func listedAs(account string) *desk.AdmitIdentity {
	return &desk.AdmitIdentity{
		Issuer:         campusDirectory,
		Subject:        "id of " + account,
		Account:        account,
		Name:           "Other " + account,
		Email:          account + "@u.example",
		Role:           operator,
		Managed:        true,
		Owner:          true,
		OwnDepartments: true,
	}
}

func deviceFor(account string) *desk.AddDevice {
	return &desk.AddDevice{Device: desk.Device{
		Account: account, Name: "phone", Salt: make([]byte, 16), Iterations: 4096,
		Stored1: make([]byte, 20), Server1: make([]byte, 20), Stored256: make([]byte, 32), Server256: make([]byte, 32),
	}}
}

func assertNamesakes(t *testing.T, s *desktest.Store, want string) {
	t.Helper()
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		all := r.Namesakes("")
		var got []string
		for _, n := range all {
			got = append(got, n.Account+map[[2]bool]string{{true, false}: " joined", {false, true}: " separated", {}: " waits"}[[2]bool{n.Joined != 0, n.Separated}])
		}

		if strings.Join(got, ", ") != want {
			t.Errorf("namesakes: %q, want %s", got, want)
		}
		return nil
	}))
}

// TestAccountsThatADirectoryTookOver are found when the level rises, go on working, and are
// confirmed or separated.
func TestAccountsThatADirectoryTookOver(t *testing.T) {
	s := desktest.NewStoreAt(4)
	must(t, s.Library())
	run := func(commands ...desk.Command) {
		t.Helper()
		for _, c := range commands {
			must(t, errors.Join(s.Advance(time.Minute), s.Admin(c)))
		}
	}
	moved := listedAs("maya")
	moved.Issuer = "ldaps://dc2.u.example"
	run(&desk.RaiseLevel{Level: 4},
		&desk.SetWebPassword{Account: "ana", PHC: anyPassword}, listedAs("ana"), deviceFor("ana"),
		deviceFor("ben"), listedAs("ben"), &desk.SetWebPassword{Account: "ben", PHC: anyPassword},
		&desk.AdmitIdentity{Issuer: university, Subject: "1", Account: "nia", Role: operator}, listedAs("nia"),
		listedAs("dora"), deviceFor("dora"), // imported, and never used before
		listedAs("maya"), deviceFor("maya"), moved, // made by the directory
		&desk.RaiseLevel{Level: desk.Level})
	assertNamesakes(t, s, "ana joined, ben joined, nia joined")
	run(listedAs("ana"), &desk.NoteNamesake{Namesake: desk.Namesake{
		Account: "ana",
		Subject: "id of ana",
		Issuer:  campusDirectory,
	}, Gone: true})
	assertNamesakes(t, s, "ana joined, ben joined, nia joined")

	if _, err := do(t, s, desk.Request{Actor: desk.StaffActor("lena", ""), Command: &desk.DecideNamesake{Account: "ana", Subject: "id of ana", Same: true}}); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("a lead decides: %v", err)
	}
	run(&desk.OpenWebSession{Account: "ana", Hash: strings.Repeat("a", 64)},
		&desk.DecideNamesake{Account: "ana", Subject: "id of ana"}, &desk.DecideNamesake{Account: "ben", Subject: "id of ben"},
		&desk.DecideNamesake{Account: "nia", Subject: "id of nia", Same: true}, listedAs("nia"),
		&desk.RemoveIdentity{Issuer: campusDirectory, Subject: "id of maya"})
	assertNamesakes(t, s, "ana separated, ben separated, maya separated")
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		for account, want := range map[string]string{"ana": `true 0 0 0 ""`, "ben": `false 0 0 0 ""`, "maya": `false 0 0 0 ""`, "nia": `false 0 0 2 "nia@u.example"`} {
			_, noPassword := r.WebPassword(account)
			devices := r.Devices(account)
			sessions := r.WebSessions(account)
			joined := r.IdentitiesOf(account)
			p, err := r.StaffMember(account)
			must(t, err)
			if got := fmt.Sprintf("%v %d %d %d %q", noPassword == nil, len(devices), len(sessions), len(joined), p.Email); got != want {
				t.Errorf("%s: password, devices, sessions, identities and address are %s, want %s", account, got, want)
			}
		}
		return nil
	}))
	if err := s.Admin(listedAs("ben")); !errors.Is(err, &desk.Error{Code: desk.Exists}) {
		t.Errorf("nothing shows that the account was used, and the directory lists the name again: %v", err)
	}
	run(&desk.DecideNamesake{Account: "ben", Subject: "id of ben", Same: true}, listedAs("ben")) // it was a mistake
	assertNamesakes(t, s, "ana separated, maya separated")
}

// TestDirectoryURLChange: its people keep their accounts, and those who were missing come back.
func TestDirectoryURLChange(t *testing.T) {
	p := newProvider(t)
	x := listedAs("maya")
	must(t, errors.Join(p.s.Admin(x), p.s.Admin(&desk.DisableIdentity{Issuer: x.Issuer, Subject: x.Subject})))
	x.Issuer = "ldaps://dc2.u.example"
	successor := *x
	successor.Subject = "another"
	if err := p.s.Admin(&successor); !errors.Is(err, &desk.Error{Code: desk.Exists}) {
		t.Errorf("somebody else of her name: %v", err)
	}

	must(t, p.s.Admin(x))
	p.assertAccounts("she is back", "maya operator, ", "maya")
}

// TestAnAccountThatIsMeantForAnother: whoever was invited never gets the role of a namesake in the
// directory, nor mail about their account.
func TestAnAccountThatIsMeantForAnother(t *testing.T) {
	for name, c := range map[string]struct {
		listed          string
		role            desk.Role
		invited, joined bool
	}{
		"invited, and the directory has no address":      {"", operator, true, false},
		"invited, and the directory has another address": {"sue@it.example", operator, true, false},
		"invited at the directory's address":             {"Sue@student.example", desk.RoleAdmin, true, true},
		"it would become an admin's":                     {"", desk.RoleAdmin, false, false},
		"imported with another address":                  {"sue@it.example", desk.RoleLead, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			link := desktest.FileHash("link")
			sue := desk.Staff{
				Account:    "sue",
				Name:       "Sue",
				PublicName: "Sue",
				Role:       operator,
				Email:      "sue@student.example",
			}

			must(t, errors.Join(s.Library(), s.Admin(&desk.RaiseLevel{Level: desk.Level}), s.Admin(&desk.SetStaff{Staff: sue})))
			if c.invited {
				must(t, s.Admin(&desk.MakeLink{Account: "sue", Kind: desk.LinkInvite, Hash: link}))
			}

			x := listedAs("sue")
			x.Email = c.listed
			x.Role = c.role
			if err := s.Admin(x); (err == nil) != c.joined {
				t.Fatalf("the directory's sue: %v", err)
			}

			must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
				due := r.ChangeNoticesDue(s.Now().Add(time.Hour), 10)
				links := r.Links("sue")
				if len(due) > 0 || len(links) > 0 != (c.invited && !c.joined) {
					t.Errorf("%d mails, %d links", len(due), len(links))
				}
				return nil
			}))
		})
	}
}
