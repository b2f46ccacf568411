// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestMailServersFromTheWebAreUntrusted(t *testing.T) {
	l := &auditLog{t, desktest.NewCurrentStore()}
	must(t, l.s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}}))

	page := desk.StaffActor("rosa", "")
	versions := map[string]uint64{}
	set := func(by desk.Actor, id, server, imap, want string) {
		t.Helper()
		l.do(by, &desk.SetMailAccount{Account: desk.MailAccount{
			ID:               id,
			Address:          id + "@library.example",
			Server:           server,
			IMAP:             imap,
			SignIn:           desk.MailPassword,
			Version:          versions[id],
			UntrustedServers: []string{"made up"},
		}})

		versions[id]++
		must(t, l.s.View(t.Context(), byNode, func(r desk.Reader) error {
			a, err := r.MailAccount(id)
			if err == nil && fmt.Sprint(a.UntrustedServers) != want {
				t.Errorf("%s with %s and %s: %v count as typed, want %s", id, server, imap, a.UntrustedServers, want)
			}
			return err
		}))
	}

	set(byAdmin, "old", "old.test:2525", "", "[]")
	set(page, "old", "old.test:2525", "old.test:5432", "[old.test:5432]")
	set(page, "old", "old.test:2525", "old.test:5432", "[old.test:5432]") // saving again changes nothing
	set(page, "new", "old.test:5432", "mail.test:993", "[old.test:5432 mail.test:993]")
	set(byAdmin, "own", "mail.test:587", "", "[]")
	set(page, "new", "mail.test:22", "Mail.test:993", "[mail.test:22]")
}
