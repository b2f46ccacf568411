// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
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

// listedAs returns the command that a node sends for a directory entry.
func listedAs(account string) *desk.AdmitIdentity {
	return &desk.AdmitIdentity{
		Issuer:         campusDirectory,
		Subject:        "id of " + account,
		Account:        account,
		Name:           "Other " + account,
		Email:          account + "@u.example",
		Role:           operator,
		Managed:        true,
		OwnDepartments: true,
	}
}

func deviceFor(account string) *desk.AddDevice {
	return &desk.AddDevice{Device: desk.Device{
		Account: account, Name: "phone", Salt: make([]byte, 16), Iterations: 4096,
		Stored1: make([]byte, 20), Server1: make([]byte, 20), Stored256: make([]byte, 32), Server256: make([]byte, 32),
	}}
}

func assertUsernameConflicts(t *testing.T, s *desktest.Store, want string) {
	t.Helper()
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		all := r.UsernameConflicts("")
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

// After the directory's URL changes, its users keep their accounts, and missing ones can return.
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

// An invited user never gets the role of a directory user with the same username, nor email about that
// user's account.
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
				must(t, s.Admin(&desk.CreateOneTimeLink{Account: "sue", Kind: desk.LinkInvite, Hash: link}))
			}

			x := listedAs("sue")
			x.Email = c.listed
			x.Role = c.role
			if err := s.Admin(x); (err == nil) != c.joined {
				t.Fatalf("the directory's sue: %v", err)
			}

			must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
				due := r.ChangeNoticesDue(s.Now().Add(time.Hour), 10)
				links := r.OneTimeLinks("sue")
				if len(due) > 0 || len(links) > 0 != (c.invited && !c.joined) {
					t.Errorf("%d mails, %d links", len(due), len(links))
				}
				return nil
			}))
		})
	}
}
