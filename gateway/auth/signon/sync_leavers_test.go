// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/auth/signon/signontest"
)

// In each case, five users have accounts, user3 is deleted, and the next sync meets an obstacle.
func TestSyncDisablesLeavers(t *testing.T) {
	hide := func(attribute string) []string {
		return []string{"access to dn.exact=uid=user1," + signontest.Suffix + " attrs=" + attribute + " by * none", "access to * by * read"}
	}
	binarySubject := func(c *LDAPConfig) { c.Subject = "description" }

	for name, c := range map[string]struct {
		slapd       []string
		config      func(*LDAPConfig)
		renameGroup bool
		wantErr     string
		wantKept    bool // nothing proves that user3 has left
	}{
		"no uid":                      {slapd: hide("uid"), wantErr: "skipped uid=user1," + signontest.Suffix + ", which has no uid"},
		"no subject":                  {slapd: hide("entryUUID"), wantErr: "has no entryUUID"},
		"size limit":                  {slapd: []string{"sizelimit 2"}, wantErr: "after 2 entries"},
		"paging disabled":             {slapd: []string{"sizelimit size.prtotal=disabled"}, wantErr: "after 0 entries"},
		"size limit, encoded subject": {slapd: []string{"sizelimit 2"}, config: binarySubject, wantErr: "after 2 entries"},
		"size limit, subject without a matching rule": {
			slapd: []string{"sizelimit 2"}, config: func(c *LDAPConfig) { c.Subject = "jpegPhoto" },
			wantErr: "cannot search by jpegPhoto", wantKept: true,
		},
		"group in the filter renamed": {renameGroup: true, wantErr: "ldap.filter was renamed"},
		"group in the roles renamed": {
			renameGroup: true, config: func(c *LDAPConfig) { c.Filter = "(uid=*)" }, wantErr: "groups.roles was renamed",
		},
		"nothing readable": {slapd: []string{"access to attrs=entry by * search"}, wantErr: "no desk staff", wantKept: true},
		"attribute names in another case": {config: func(c *LDAPConfig) {
			c.Account = "UID"
			c.Subject = "entryuuid"
			c.Groups = "memberof"
		}},
	} {
		t.Run(name, func(t *testing.T) {
			d := signontest.StartDirectoryWith(t, c.slapd...)
			d.Add(signontest.DeskGroup, "objectClass", "groupOfNames", "cn", "library-desk", "member", signontest.Admin)
			for i := range 5 {
				uid := fmt.Sprint("user", i)
				dn := "uid=" + uid + "," + signontest.Suffix
				d.Add(dn, "objectClass", "inetOrgPerson", "uid", uid, "cn", uid, "sn", uid, "description", "é"+uid, "jpegPhoto", uid)
				d.AddMember(signontest.DeskGroup, dn)
			}

			client := newLDAPClient(d)
			if c.config != nil {
				c.config(&client.cfg)
			}
			store := desktest.NewCurrentStore()
			s := &Sync{LDAPAuthenticator: &LDAPAuthenticator{
				Directory: func() *LDAP { return client },
				Rules:     func() Rules { return Rules{Roles: map[string]desk.Role{"library-desk": desk.RoleOperator}} },
				Store:     store,
				Node:      "n0",
				Log:       slog.New(slog.DiscardHandler),
			}}

			err := errors.Join(store.Library(), s.RunOnce(t.Context()), d.Conn.Del(ldap.NewDelRequest("uid=user3,"+signontest.Suffix, nil)))
			if err == nil && c.renameGroup {
				err = d.Conn.ModifyDN(ldap.NewModifyDNRequest(signontest.DeskGroup, "cn=renamed", true, ""))
			}
			if err != nil {
				t.Fatal(err)
			}

			client.cfg.User = "" // limits and access rules apply from now on
			err = s.RunOnce(t.Context())
			if (err == nil) != (c.wantErr == "") || !strings.Contains(fmt.Sprint(err), c.wantErr) {
				t.Errorf("RunOnce() = %v, want %q", err, c.wantErr)
			}

			for i := range 5 {
				p, err := desk.Read(t.Context(), store, s.actor(), func(r desk.Reader) (*desk.Staff, error) {
					return r.StaffMember(fmt.Sprint("user", i))
				})
				if want := i == 3 && !c.wantKept; err != nil || p.Disabled != want {
					t.Errorf("user%d: got %+v, %v, want disabled = %t", i, p, err, want)
				}
			}
		})
	}
}
