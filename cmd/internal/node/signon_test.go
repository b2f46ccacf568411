// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/auth/signon/signontest"
)

// TestDocumentedLDAPConfig runs a node with the example in docs/operations/ldap.md. Only the
// university's name and address are the test's.
func TestDocumentedLDAPConfig(t *testing.T) {
	page, err := os.ReadFile("../../../docs/operations/ldap.md")
	if err != nil {
		t.Fatal(err)
	}
	d := signontest.StartDirectory(t)
	secret := filepath.Join(t.TempDir(), "ldap.secret")
	example := regexp.MustCompile("(?s)```toml\n(\\[ldap].*?)```").FindSubmatch(page)[1]
	cfg, err := config.Parse("example", []byte(strings.ReplaceAll(string(example), "dc=university,dc=example", signontest.Suffix)), "ldap.url="+d.URL, "ldap.ca="+d.CA)
	if err != nil || cfg.LDAP.PasswordFile != filepath.Base(secret) {
		t.Fatalf("password file of the example = %q, %v; want %q", cfg.LDAP.PasswordFile, err, filepath.Base(secret))
	}
	cfg.LDAP.PasswordFile = secret
	nodetest.WriteFile(t, secret, []byte("the desk's\n"))
	for _, unit := range []string{"people", "groups", "services"} {
		d.Add("ou="+unit+","+signontest.Suffix, "objectClass", "organizationalUnit", "ou", unit)
	}
	d.Add("cn=refdesk,ou=services,"+signontest.Suffix, "objectClass", "person", "cn", "refdesk", "sn", "desk", "userPassword", "the desk's")
	person := func(uid string) string {
		dn := "uid=" + uid + ",ou=people," + signontest.Suffix
		d.Add(dn, "objectClass", "inetOrgPerson", "uid", uid, "cn", uid, "sn", uid, "mail", uid+"@u.example", "userPassword", "theirs")
		return dn
	}
	d.Add("cn=library-desk,ou=groups,"+signontest.Suffix, "objectClass", "groupOfNames", "cn", "library-desk", "member", person("maya"))
	rosa := person("rosa")

	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, cfg config.Config) {
		status := func(want string) {
			t.Helper()
			s, err := n.monitor.Status(ctx)
			got := strings.Join(s.Problems, "\n")
			if err != nil || !strings.Contains(got, want) || (want == "" && strings.Contains(got, "conflict")) {
				t.Errorf("the status says %q, want %q; %v", got, want, err)
			}
		}
		signIn := func(name string, want error) {
			t.Helper()
			if got, err := n.sso.Gate().SignIn(ctx, name+"@u.example", "theirs", ""); !errors.Is(err, want) || (got == name) != (want == nil) {
				t.Errorf("%s signs in: %q, %v, want %v", name, got, err, want)
			}
		}
		signIn("maya", nil)
		status("")

		if _, err := n.store.Do(ctx, desk.Request{Actor: n.store.Actor(), Command: &desk.SetStaff{Staff: desk.Staff{Account: "rosa", Name: "Rosa", PublicName: "Rosa", Role: desk.RoleAdmin}}}); err != nil {
			t.Fatal(err)
		}
		d.AddMember("cn=library-desk,ou=groups,"+signontest.Suffix, rosa)
		if err := (&signon.Sync{LDAPAuthenticator: n.sso.Gate()}).RunOnce(ctx); err != nil {
			t.Fatal(err)
		}
		status("their username or email address is already taken: rosa.")
		signIn("rosa", auth.ErrUsernameConflict)
		var outcome string
		if err := ctl.Call(ctx, cfg.Desk.Dir, "staff decide", adminapi.UsernameConflictArgs{Account: "Rosa", Same: true}, &outcome); err != nil || !strings.Contains(outcome, "is now linked to the account rosa") {
			t.Errorf("confirmed: %q, %v", outcome, err)
		}
		signIn("rosa", nil)
		status("")

		if err := os.Remove(secret); err != nil {
			t.Fatal(err)
		}
		status("ldap.password_file can’t be read")
		signIn("maya", auth.ErrDirectoryUnavailable)
		nodetest.WriteFile(t, secret, []byte("an old one"))
		status("rejected the desk’s bind credentials")
		signIn("maya", auth.ErrDirectoryUnavailable)
		nodetest.WriteFile(t, secret, []byte("the desk's"))
		status("")
		d.Stop()
		signIn("maya", auth.ErrDirectoryUnavailable)
		status("the server isn’t responding (connect to the directory")
	})
}
