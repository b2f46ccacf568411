// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
)

// printedLine is a line that the package tells to type, without its comment.
var printedLine = regexp.MustCompile(`(?m)^  (\S.*?)(?: +#.*)?\r?$`)

// unitOfTheManual is the service that the first release's manual has people write.
var unitOfTheManual = regexp.MustCompile("(?s)`/etc/systemd/system/refdesk.service`:\n\n(.*?WantedBy=multi-user.target)")

// On a booted Debian, the package takes over desks installed from earlier releases, and converts them.
func TestPackageTakesOver(t *testing.T) {
	file := os.Getenv("REFDESK_PACKAGE")
	if file == "" {
		t.Skip("make package-test names the package")
	}
	first := releaseBinary(t, compat.FirstRelease())
	base := newDebian(t, "systemd-sysv")
	manual, err := testenv.Command("git", "-C", moduleRoot, "show", compat.FirstRelease().Commit+":docs/operations.md").Output()
	unit := unitOfTheManual.FindSubmatch(manual)
	if err != nil || unit == nil {
		t.Fatalf("the first manual has no service: %v", err)
	}
	byHand := strings.ReplaceAll(string(unit[1]), "\n    ", "\n")

	t.Run("by the first manual", func(t *testing.T) { takesOver(t, boot(t, base), first, file, byHand) })
	t.Run("in places of its own", func(t *testing.T) { takesOverElsewhere(t, boot(t, base), first, file, byHand) })
	t.Run("interrupted", func(t *testing.T) { takesOverInParts(t, base, first, file, byHand) })
	second := releaseBinary(t, compat.Version("0.2.0"))
	source := compat.Source(t, moduleRoot, compat.Version("0.2.0"))
	t.Run("from the second release without its package", func(t *testing.T) {
		s := boot(t, base)
		if out, err := testenv.Command(filepath.Join(source, "cmd/internal/packaging/install.sh"), second, "/usr/local", s.root).CombinedOutput(); err != nil {
			t.Fatalf("running install.sh: %v\n%s", err, out)
		}
		s.runLine("", "systemd-sysusers && refdesk init /var/lib/refdesk && systemctl daemon-reload && systemctl enable --now refdesk")
		s.until("feature level 3", "refdesk status")
		s.runLine("bea is added", "refdesk staff add bea")
		s.install(file)
		s.runLine("", "/usr/lib/refdesk/move")
		s.until(newest, "refdesk status")
		s.isWell()
	})
	t.Run("from the second release", func(t *testing.T) { converts(t, boot(t, base), buildPackage(t, source), file) })
	t.Run("from the last release", func(t *testing.T) {
		source := compat.Source(t, moduleRoot, compat.LastRelease())
		upgrades(t, boot(t, base), buildPackage(t, source), file)
	})
}

// buildPackage builds the Debian package of an earlier release, and returns its path.
func buildPackage(t *testing.T, source string) string {
	t.Helper()
	if out, err := testenv.Command("make", "-C", source, "package").CombinedOutput(); err != nil {
		t.Fatalf("make the package of the earlier release: %v, %s", err, out)
	}

	files, err := filepath.Glob(filepath.Join(source, "dist/*_"+runtime.GOARCH+".deb"))
	if err != nil || len(files) != 1 {
		t.Fatalf("packages of the earlier release = %v, %v; want exactly one", files, err)
	}
	return files[0]
}

// newest is what the status says of a desk where everything new has begun.
var newest = fmt.Sprintf("feature level %d", domain.Level)

// startLegacyService creates a desk and runs it under the unit from the first manual, with
// substitutions.
func (s system) startLegacyService(program, unit, name string, words ...string) {
	s.t.Helper()
	in := strings.NewReplacer(words...)
	place := func(path string) string { return filepath.Join(s.root, in.Replace(path)) }
	for _, dir := range []string{"/usr/local/bin/refdesk", "/srv/desk"} {
		if err := os.MkdirAll(filepath.Dir(place(dir)), 0o755); err != nil {
			s.t.Fatal(err)
		}
	}
	if out, err := testenv.Command("cp", program, place("/usr/local/bin/refdesk")).CombinedOutput(); err != nil {
		s.t.Fatalf("installing the binary: %v\n%s", err, out)
	}
	if err := os.WriteFile(filepath.Join(s.root, "etc/systemd/system", name+".service"), []byte(in.Replace(unit)), 0o644); err != nil {
		s.t.Fatal(err)
	}
	s.runLine("", in.Replace("useradd --system refdesk && /usr/local/bin/refdesk init /srv/desk && chown -R refdesk: /srv/desk"))
	s.runLine("", "systemctl enable --now "+name)

	// This is the first release's wording.
	s.until("One node is the whole desk", in.Replace("/usr/local/bin/refdesk status --dir /srv/desk/data"))
	s.runLine("bea is added", in.Replace("/usr/local/bin/refdesk staff add bea --dir /srv/desk/data"))
}

// isWell says what has to be true of a desk that the package's service runs.
func (s system) isWell() {
	s.t.Helper()
	s.until("This desk has a single node", "refdesk status")
	s.runLine("bea", "refdesk staff list")
	s.runLine("is sound", "refdesk check")
	s.runLine("", "systemctl reload refdesk")
	s.runLine("/usr/lib/systemd/system/refdesk.service", "systemctl show --property=FragmentPath refdesk")
	s.runLine("enabled", "systemctl is-enabled refdesk")
	s.runLine("", "systemctl enable refdesk-backup.timer && systemctl start refdesk-backup")
	s.runLine("manifest.json", "ls /var/backups/refdesk/nightly-*")
	if others := s.runLine("", "find /var/lib/refdesk /var/backups/refdesk ! -user refdesk ! -name hold"); others != "" {
		s.t.Errorf("the service's user doesn't own %s", others)
	}
}

func takesOver(t *testing.T, s system, program, file, unit string) {
	s.startLegacyService(program, unit, "refdesk")
	s.runLine("", "touch /srv/desk/hold && systemctl restart refdesk") // the program from before takes no notice
	s.until("feature level 2", "refdesk status --dir /srv/desk/data")

	_, said, _ := strings.Cut(s.install(file), "refdesk.service runs the desk in /srv/desk with /usr/local/bin/refdesk, and keeps doing so")
	var lines []string
	for _, m := range printedLine.FindAllStringSubmatch(said, -1) {
		lines = append(lines, m[1])
	}
	if len(lines) != 1 || !strings.Contains(said, "you cannot roll back") {
		t.Fatalf("the package says %q, want one command and a warning", said)
	}
	move := lines[0]
	if manual := s.runLine("", "cat /usr/share/doc/refdesk/docs/operations/upgrade-older.md"); !strings.Contains(manual, "\n    "+move) {
		t.Errorf("the manual doesn't say %q", move)
	}
	s.runLine("", "systemctl restart refdesk")
	s.until("feature level 2", "refdesk status --dir /srv/desk/data")
	s.runLine("/usr/local/bin/refdesk", "readlink /proc/$(systemctl show --property=MainPID --value refdesk)/exe")

	s.assertFails("can't start on hold", move)
	s.runLine("feature level 2", "refdesk status --dir /srv/desk/data")

	s.runLine("", "rm /srv/desk/hold && "+move)
	s.until(newest, "refdesk status")
	s.isWell()
	s.runLine("a single node", "/usr/local/bin/refdesk status --dir /srv/desk/data") // as scripts say it
	s.runLine(newest, move)                                                          // once more
	s.runLine("one at a time", "apt-get install --yes --reinstall /refdesk.deb")
	s.assertFails("unknown argument back", move+" back")
	s.isWell()
	s.assertOutput("is still in /var/lib/refdesk", "apt-get", "remove", "--yes", "refdesk")
}

// Another unit, program, directory and user than the manual's, and a disk of its own.
func takesOverElsewhere(t *testing.T, s system, program, file, unit string) {
	s.runLine("", "mkdir /data && mount -t tmpfs tmpfs /data && useradd --system livechat")
	s.startLegacyService(program, unit, "livechat", "/usr/local/bin/refdesk", "/opt/chat/refdesk-1", "/srv/desk", "/data/chat",
		"User=refdesk", "User=livechat", "refdesk:", "livechat:")
	s.install(file)
	s.runLine("", "apt-get remove --yes refdesk") // it isn't the package's
	s.until("One node is the whole desk", "/opt/chat/refdesk-1 status --dir /data/chat/data")
	s.install(file)
	s.runLine("", "/usr/lib/refdesk/move")
	s.until(newest, "refdesk status")
	s.isWell()
}

// A move that is interrupted after any step is finished by running it again.
func takesOverInParts(t *testing.T, base, program, file, unit string) {
	for steps, finished := 1, false; !finished; steps++ {
		passed := t.Run(fmt.Sprint("after step ", steps), func(t *testing.T) {
			s := boot(t, base)
			s.startLegacyService(program, unit, "refdesk")
			s.install(file)
			s.runLine("", `sed -i 's/^run() {/& [ $((left = ${left:-99} - 1)) -ge 0 ] || exit 9;/' /usr/lib/refdesk/move`)
			finished = s.command("sh", "-c", fmt.Sprintf("left=%d /usr/lib/refdesk/move", steps)).Run() == nil
			if finished && steps < 5 {
				t.Errorf("move has %d steps only", steps)
			}

			s.runLine("", "/usr/lib/refdesk/move")
			s.until(newest, "refdesk status")
			s.isWell()
		})
		if !passed {
			return
		}
	}
}

// converts installs the package over that of the second release, whose desk is below the floor.
func converts(t *testing.T, s system, before, file string) {
	s.install(before)
	s.runLine("", "refdesk init /var/lib/refdesk && systemctl enable --now refdesk")
	s.until("feature level 3", "refdesk status")
	s.runLine("bea is added", "refdesk staff add bea")
	if said := s.install(file); !strings.Contains(said, "restart them all") || strings.Contains(said, "one at a time") {
		t.Errorf("the package says %s", said)
	}

	s.runLine("", "systemctl start refdesk-backup") // the new CLI with the old node
	s.runLine("", "systemctl restart refdesk")
	s.until(newest, "refdesk status")
	s.isWell()
}

// upgrades installs the package over that of the last release, and that one again.
func upgrades(t *testing.T, s system, before, file string) {
	held := fmt.Sprintf("feature level %d", compat.LastRelease().Level)
	s.install(before)
	s.runLine("", "refdesk init /var/lib/refdesk && systemctl enable --now refdesk")
	s.until(held, "refdesk status")
	s.runLine("bea is added", "refdesk staff add bea")
	s.runLine("", `printf '[Service]\nExecStart=/opt/refdesk serve -c /opt/desk/refdesk.toml\n' >/etc/systemd/system/other.service; systemctl start other; true`)
	s.runLine("", "touch /var/lib/refdesk/hold")
	if said := s.install(file); !strings.Contains(said, "Restart the nodes one at a time") {
		t.Errorf("the package says %s", said)
	}
	s.runLine("", "systemctl restart refdesk")
	s.until("New features are disabled", "refdesk status")
	s.isWell()
	s.install(before, "--allow-downgrades")
	s.runLine("", "systemctl restart refdesk")
	s.until(held, "refdesk status")
	s.runLine("bea", "refdesk staff list")
	s.install(file)
	s.runLine("", "rm /var/lib/refdesk/hold && systemctl restart refdesk")
	s.until(newest, "refdesk status")
	s.isWell()
}
