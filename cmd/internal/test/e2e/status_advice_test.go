// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestStatusReportsJoinedNodeWithoutCampusCertificate(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := openManual(t)
	flags := func(x *machine) string {
		return fmt.Sprintf(" /var/lib/refdesk --cluster %s --url https://localhost:%d --set http.tls_listen=127.0.0.1:%[2]d",
			x.cluster, testenv.Ports(t, 1))
	}

	n0 := m.machine("n0")
	n0.assertOutput("Desk created", "refdesk init"+flags(n0))
	campus := testenv.NewCertificate(t, "localhost")
	err := errors.Join(os.WriteFile(n0.desk("door.pem"), campus.PEM, 0o600), os.WriteFile(n0.desk("door.key"), campus.KeyPEM, 0o600))
	if err != nil {
		t.Fatal(err)
	}
	n0.serve(m.unit)

	n1 := m.machine("n1")
	n1.grow(n0, [3]string{"refdesk token", "refdesk join TOKEN" + flags(n1) + " --id n1", "systemctl start"})
	n0.until(regexp.MustCompile(`n1 says: Patrons can't move to n1 .* the desk's own CA`))
}

func TestAdviceMatchesConfiguration(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := openManual(t)
	x := m.machine("n0")
	x.assertOutput("Desk created", "refdesk init /var/lib/refdesk --set backup.dir="+filepath.Join(m.dir, "nightly"))
	x.serve(m.unit)

	if got := x.assertOutput("backup", statusCommand); strings.Contains(got, "backup.dir") {
		t.Errorf("status = %q, want no advice to set backup.dir", got)
	}

	for _, command := range []string{"refdesk staff add bea", "refdesk staff device bea --name phone"} {
		if got := x.assertOutput("set xmpp.listen", command); strings.Count(got, "\n") != 1 {
			t.Errorf("%s printed %q, want only the password's line on standard output", command, got)
		}
	}
}
