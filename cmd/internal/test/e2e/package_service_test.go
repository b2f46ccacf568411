// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// typedSlowly runs a command at a terminal, where somebody answers its questions one after the other.
func (s system) typedSlowly(command string, answers ...string) string {
	s.t.Helper()
	typing := "sleep 1"
	for _, a := range answers {
		typing += `; printf '` + a + `'; sleep 1`
	}
	out, _ := s.command("sh", "-c", "("+typing+"; sleep 10) | script --quiet --return --command '"+command+"' /dev/null").CombinedOutput()
	return strings.ReplaceAll(string(out), "\r", "")
}

// firstLink is the link that `refdesk init` prints.
var firstLink = regexp.MustCompile(`https://(\S+)/link/\S+`)

// On a booted Debian, interactive `refdesk init` creates a desk whose systemd units start, reload and
// back up, and report their result.
func TestPackageService(t *testing.T) {
	file := os.Getenv("REFDESK_PACKAGE")
	if file == "" {
		t.Skip("make package-test names the package")
	}
	s := boot(t, newDebian(t, "systemd-sysv"))
	s.install(file)

	const caFlag = " --set tls.acme.directory=https://127.0.0.1:1/directory" // where nobody is
	if said := s.typedSlowly("refdesk init"+caFlag, `Willowmere Library\n`, `\003`); !strings.Contains(said, "nothing was done") {
		t.Fatalf("interrupted, init says %s", said)
	}
	if left := s.runLine("", "ls -A /var/lib/refdesk"); left != "" {
		t.Fatalf("interrupted, init has left %s", left)
	}
	said := s.typedSlowly("refdesk init --cluster 127.0.0.1:7400"+caFlag, `Willowmere Library\n`, `Rosa Quinn\n`, `\n`, `desk.willowmere.org\n`, `it@willowmere.org\n`)
	link := firstLink.FindStringSubmatch(said)
	if link == nil || !strings.Contains(said, "files.desk.willowmere.org.  CNAME  desk.willowmere.org.") {
		t.Fatalf("init says %s", said)
	}
	s.runLine("This desk has a single node", "systemctl enable --quiet --now refdesk; refdesk status || true")
	s.opens(link[0], link[1])

	s.reloads()
	s.backsUp()
	s.waitsForMajority()
	s.installedElsewhere()
}

// opens has a browser's request answered at port 443, whoever has signed the certificate.
func (s system) opens(link, host string) {
	s.t.Helper()
	inside := []string{"--net", "--target", s.enter[len(s.enter)-1], "curl", "--silent", "--show-error", "--insecure", "--resolve", host + ":443:127.0.0.1", link}
	if page, err := testenv.Command("nsenter", inside...).CombinedOutput(); err != nil || !strings.Contains(string(page), "Welcome") {
		s.t.Errorf("the first link doesn't open: %v, %s", err, page)
	}
}

// reloads changes the configuration of the service, at first with a mistake.
func (s system) reloads() {
	s.t.Helper()
	file := filepath.Join(s.root, "var/lib/refdesk/refdesk.toml")
	good, err := os.ReadFile(file)
	if err != nil {
		s.t.Fatal(err)
	}
	put := func(more string) {
		if err := os.WriteFile(file, append(slices.Clip(good), more...), 0o600); err != nil {
			s.t.Fatal(err)
		}
	}
	put("[log]\nlevel = \"loud\"\n")
	s.assertFails("Job for refdesk.service failed", "systemctl reload refdesk")
	s.runLine("log.level: must be debug, info, warn or error", "systemctl status --no-pager --full refdesk")
	put("[log]\nlevel = \"debug\"\n")
	s.runLine("", "systemctl reload refdesk")
	s.runLine("The configuration is unchanged", "refdesk reload")
	put("")
	s.runLine("Changed: log.level", "refdesk reload")
}

// backsUp has a backup fail, twice, and then succeed.
func (s system) backsUp() {
	s.t.Helper()
	s.runLine("", "chown root: /var/backups/refdesk")
	for range 2 {
		s.assertFails("Job for refdesk-backup.service failed", "timeout 60 systemctl start refdesk-backup")
	}
	s.runLine("permission denied", "systemctl status --no-pager --full --lines=20 refdesk-backup; true")
	s.runLine("refdesk-backup.service", "systemctl list-timers --no-pager refdesk-backup-retry.timer")

	s.runLine("", "mkdir -p /run/systemd/system/refdesk-backup-retry.timer.d && cd /run/systemd/system/refdesk-backup-retry.timer.d && "+
		"printf '[Timer]\nOnActiveSec=\nOnActiveSec=1s\nAccuracySec=100ms\n' >soon.conf && systemctl daemon-reload")
	s.assertFails("failed", "systemctl start refdesk-backup")
	failures := "journalctl --unit=refdesk-backup --output=cat | grep --count 'Failed to start'"
	s.until("enough", "test $("+failures+") -ge 5 && echo enough") // by itself, again and again
	s.runLine("", "chown refdesk: /var/backups/refdesk")
	s.until("manifest.json", "ls /var/backups/refdesk/nightly-*")
	s.until("inactive", "systemctl is-active refdesk-backup-retry.timer")
}

// waitsForMajority starts the service alone on a desk of two nodes. The start has to end, because somebody may be about to start the other.
func (s system) waitsForMajority() {
	s.t.Helper()
	s.runLine("n1 has caught up", "refdesk join $(refdesk token) /srv/n1 --id n1 --cluster 127.0.0.1:7401 --http 127.0.0.1:8081 --xmpp ''")
	s.runLine("", "systemd-run --quiet --unit=n1 refdesk serve -c /srv/n1/refdesk.toml")
	s.until("2 of 2 voters are up", "refdesk status")
	s.runLine("", "systemctl stop n1 refdesk")
	s.runLine("", "timeout 60 systemctl start refdesk")
	s.runLine("No majority", "systemctl show --property=StatusText refdesk")
	s.runLine("No majority", "refdesk status || true")
	s.runLine("", "systemd-run --quiet --unit=n1 refdesk serve -c /srv/n1/refdesk.toml")
	s.until("it has gone", "systemctl show --property=StatusText refdesk | grep --quiet 'No majority' || echo it has gone")
}

// installedElsewhere installs the program as `make install PREFIX=/opt/desk` does. The service that it names has to be that one.
func (s system) installedElsewhere() {
	s.t.Helper()
	if out, err := testenv.Command(filepath.Join(packaging, "install.sh"), filepath.Join(s.root, "usr/bin/refdesk"), "/opt/desk", s.root).CombinedOutput(); err != nil {
		s.t.Fatalf("running install.sh: %v\n%s", err, out)
	}
	if out, err := testenv.Command("cp", filepath.Join(packaging, "installed.sh"), filepath.Join(s.root, "installed.sh")).CombinedOutput(); err != nil {
		s.t.Fatalf("copying installed.sh: %v\n%s", err, out)
	}
	s.runLine("systemctl restart refdesk", "INSTALLED=/opt/desk sh /installed.sh")
	s.runLine("", "systemctl restart refdesk")
	s.runLine("/opt/desk/bin/refdesk", "readlink /proc/$(systemctl show --property=MainPID --value refdesk)/exe")
}
