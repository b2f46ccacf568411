// SPDX-License-Identifier: Apache-2.0

package signontest

import (
	"crypto/tls"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

// The test directory's suffix, its administrator's credentials, and the group for desk staff.
const (
	Suffix        = "dc=u,dc=example"
	Admin         = "cn=admin," + Suffix
	AdminPassword = "secret"
	DeskGroup     = "cn=library-desk," + Suffix
)

// Directory is a running OpenLDAP server.
type Directory struct {
	URL  string      // with TLS
	CA   string      // path of the CA certificate, in PEM format
	TLS  *tls.Config // trusts the server's certificate
	Conn *ldap.Conn  // bound as Admin
	Stop func()

	plainAddr string // host:port without TLS
	t         testing.TB
}

// StartDirectory starts an OpenLDAP server. If it isn't installed the test is skipped, or fails if
// CI is true.
func StartDirectory(t testing.TB) *Directory {
	t.Helper()
	return startDirectory(t, nil, "overlay memberof")
}

// StartDirectoryWith is like StartDirectory with extra lines of slapd.conf, such as limits and
// access rules. Those don't apply to Admin.
func StartDirectoryWith(t testing.TB, lines ...string) *Directory {
	t.Helper()
	return startDirectory(t, nil, slices.Concat(lines, []string{"overlay memberof"})...)
}

// startDirectory starts slapd with extra schema and database lines in its configuration.
func startDirectory(t testing.TB, schema []string, database ...string) *Directory {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t)
	path, err := exec.LookPath("slapd")
	if err != nil {
		path, err = exec.LookPath("/usr/sbin/slapd")
	}
	if err != nil {
		testenv.SkipMissing(t, "slapd is not installed")
	}

	dir := t.TempDir()
	keyPair := testenv.NewCertificate(t, "localhost")
	write := func(name, text string) string {
		t.Helper()
		file := filepath.Join(dir, name)
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}

	cert := write("cert.pem", string(keyPair.PEM))
	if err := os.Mkdir(filepath.Join(dir, "db"), 0o700); err != nil {
		t.Fatal(err)
	}

	conf := write("slapd.conf", strings.Join(slices.Concat([]string{
		"include /etc/ldap/schema/core.schema",
		"include /etc/ldap/schema/cosine.schema",
		"include /etc/ldap/schema/inetorgperson.schema",
	}, schema, []string{
		"modulepath /usr/lib/ldap", "moduleload back_mdb", "moduleload memberof",
		"TLSCertificateFile " + cert,
		"TLSCertificateKeyFile " + write("key.pem", string(keyPair.KeyPEM)),
		"database mdb",
		"maxsize 104857600",
		`suffix "` + Suffix + `"`,
		`rootdn "` + Admin + `"`,
		"rootpw " + AdminPassword,
		"directory " + filepath.Join(dir, "db"),
	}, database, []string{""}), "\n"))

	plain := testenv.FreeAddr(t)
	secure := testenv.FreeAddr(t)
	cmd := testenv.CommandContext(t.Context(), path, "-h", "ldap://"+plain+" ldaps://"+secure, "-f", conf, "-d", "stats")
	var log strings.Builder
	cmd.Stderr = &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = cmd.Wait()
	}()

	_, port, _ := net.SplitHostPort(secure)
	d := &Directory{t: t, plainAddr: plain, URL: "ldaps://localhost:" + port, CA: cert, TLS: keyPair.Client("localhost")}
	d.Stop = func() {
		_ = cmd.Process.Kill()
		<-ended
	}

	t.Cleanup(d.Stop)
	testenv.Eventually(t, "slapd listens", func() bool { // slapd has no readiness signal
		if lifetime.IsClosed(ended) {
			t.Fatalf("slapd has ended: %s", log.String())
		}
		d.Conn, err = ldap.DialURL("ldap://" + plain)
		return err == nil
	})

	t.Cleanup(func() { _ = d.Conn.Close() })
	if err := d.Conn.Bind(Admin, AdminPassword); err != nil {
		t.Fatal(err)
	}

	d.Add(Suffix, "objectClass", "dcObject organization", "dc", "u", "o", "University")
	return d
}

// Add adds an entry with pairs of attributes and values.
func (d *Directory) Add(dn string, attributes ...string) {
	d.t.Helper()
	r := ldap.NewAddRequest(dn, nil)
	for pair := range slices.Chunk(attributes, 2) {
		values := pair[1:]
		if pair[0] == "objectClass" {
			values = strings.Fields(pair[1])
		}
		r.Attribute(pair[0], values)
	}

	if err := d.Conn.Add(r); err != nil {
		d.t.Fatalf("add %s: %v", dn, err)
	}
}

// Person adds a person with the password "password of UID", and returns their DN.
func (d *Directory) Person(uid, name string) string {
	d.t.Helper()
	dn := "uid=" + uid + "," + Suffix
	d.Add(dn, "objectClass", "inetOrgPerson", "uid", uid, "cn", name, "sn", name, "mail", uid+"@u.example",
		"userPassword", "password of "+uid)
	return dn
}

// AddMember adds dn to a group.
func (d *Directory) AddMember(group, dn string) {
	d.t.Helper()
	r := ldap.NewModifyRequest(group, nil)
	r.Add("member", []string{dn})
	if err := d.Conn.Modify(r); err != nil {
		d.t.Fatalf("add %s to %s: %v", dn, group, err)
	}
}
