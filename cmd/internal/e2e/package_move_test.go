// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/compat"
)

// printedLine is a line that the package tells to type, without its comment.
var printedLine = regexp.MustCompile(`(?m)^  (\S.*?)(?: +#.*)?\r?$`)

// unitOfTheManual is the service that the first release's manual has people write.
var unitOfTheManual = regexp.MustCompile("(?s)`/etc/systemd/system/refdesk.service`:\n\n(.*?WantedBy=multi-user.target)")

// TestPackageTakesOver installs the package on booted Debians where released programs run a desk, the way their manuals say. The desk goes on as it
// was, is handed over by the lines that the package prints, and goes back.
func TestPackageTakesOver(t *testing.T) {
	file := os.Getenv("REFDESK_PACKAGE")
	if file == "" {
		t.Skip("make package-test names the package")
	}
	if lacking := history(t); lacking != "" {
		t.Skip("it takes " + lacking)
	}
	base := newDebian(t, "systemd-sysv")
	first := releaseBinary(t, compat.FirstRelease)
	manual, err := testenv.Command("git", "-C", moduleRoot, "show", compat.FirstRelease+":"+manualFile).Output()
	unit := unitOfTheManual.FindSubmatch(manual)
	if err != nil || unit == nil {
		t.Fatalf("the first manual has no service: %v", err)
	}
	byHand := strings.ReplaceAll(string(unit[1]), "\n    ", "\n")

	t.Run("by the first manual", func(t *testing.T) { takesOver(t, boot(t, base), first, file, byHand) })
	t.Run("in places of its own", func(t *testing.T) { takesOverElsewhere(t, boot(t, base), first, file, byHand) })
	t.Run("interrupted", func(t *testing.T) { takesOverInParts(t, boot(t, base), first, file, byHand) })
	second := releaseBinary(t, compat.SecondRelease)
	source, err := compat.Unpack(moduleRoot, compat.SecondRelease, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Run("from the second release without its package", func(t *testing.T) {
		s := boot(t, base)
		if out, err := testenv.Command(filepath.Join(source, "cmd/internal/packaging/install.sh"), second, "/usr/local", s.root).CombinedOutput(); err != nil {
			t.Fatalf("%v, %s", err, out)
		}
		s.types("", "systemd-sysusers && refdesk init /var/lib/refdesk && systemctl daemon-reload && systemctl enable --now refdesk")
		s.until("feature level 3", "refdesk status")
		s.types("bea is added", "refdesk staff add bea")
		s.install(file)
		s.types("", "touch /var/lib/refdesk/hold")
		s.types("New features wait", "/usr/lib/refdesk/move")
		s.isWell()
		s.types("feature level 3", "/usr/lib/refdesk/move back")
	})
	t.Run("from the second release", func(t *testing.T) {
		if out, err := testenv.Command("make", "-C", source, "package").CombinedOutput(); err != nil {
			t.Fatalf("make the package of the second release: %v, %s", err, out)
		}
		before, err := filepath.Glob(filepath.Join(source, "dist/*.deb"))
		if err != nil || len(before) != 1 {
			t.Fatalf("%v, %v", before, err)
		}
		upgrades(t, boot(t, base), before[0], file)
	})
}

// newest is what the status says of a desk where everything new has begun.
var newest = fmt.Sprintf("feature level %d", domain.Level)

// serves makes a desk and has a service run it: the one of the first manual, with other words in it.
func (s system) serves(program, unit, name string, words ...string) {
	s.t.Helper()
	in := strings.NewReplacer(words...)
	place := func(path string) string { return filepath.Join(s.root, in.Replace(path)) }
	for _, dir := range []string{"/usr/local/bin/refdesk", "/srv/desk"} {
		if err := os.MkdirAll(filepath.Dir(place(dir)), 0o755); err != nil {
			s.t.Fatal(err)
		}
	}
	if out, err := testenv.Command("cp", program, place("/usr/local/bin/refdesk")).CombinedOutput(); err != nil {
		s.t.Fatalf("%v, %s", err, out)
	}
	if err := os.WriteFile(filepath.Join(s.root, "etc/systemd/system", name+".service"), []byte(in.Replace(unit)), 0o644); err != nil {
		s.t.Fatal(err)
	}
	s.types("", in.Replace("useradd --system refdesk && /usr/local/bin/refdesk init /srv/desk && chown -R refdesk: /srv/desk"))
	s.types("", "systemctl enable --now "+name)
	s.until("One node is the whole desk", in.Replace("/usr/local/bin/refdesk status --dir /srv/desk/data"))
	s.types("bea is added", in.Replace("/usr/local/bin/refdesk staff add bea --dir /srv/desk/data"))
}

// isWell says what has to be true of a desk that the package's service runs.
func (s system) isWell() {
	s.t.Helper()
	s.until("One node is the whole desk", "refdesk status")
	s.types("bea", "refdesk staff list")
	s.types("is sound", "refdesk check")
	s.types("", "systemctl reload refdesk")
	s.types("/usr/lib/systemd/system/refdesk.service", "systemctl show --property=FragmentPath refdesk")
	s.types("enabled", "systemctl is-enabled refdesk")
	s.types("", "systemctl enable refdesk-backup.timer && systemctl start refdesk-backup")
	s.types("manifest.json", "ls /var/backups/refdesk/nightly-*")
	if others := s.types("", "find /var/lib/refdesk /var/backups/refdesk ! -user refdesk ! -name hold"); others != "" {
		s.t.Errorf("the service's user doesn't own %s", others)
	}
}

func takesOver(t *testing.T, s system, program, file, unit string) {
	s.serves(program, unit, "refdesk")
	s.types("", "touch /srv/desk/hold && systemctl restart refdesk") // the program from before takes no notice
	s.until("feature level 2", "refdesk status --dir /srv/desk/data")

	_, said, _ := strings.Cut(s.install(file), "refdesk.service runs the desk in /srv/desk with /usr/local/bin/refdesk, and keeps doing so")
	var lines []string
	for _, m := range printedLine.FindAllStringSubmatch(said, -1) {
		lines = append(lines, m[1])
	}
	if len(lines) != 4 {
		t.Fatalf("the package says to type %q", lines)
	}
	hold, move, back, sure := lines[0], lines[1], lines[2], lines[3]
	for _, line := range lines[:3] {
		if manual := s.types("", "cat /usr/share/doc/refdesk/docs/upgrade.md"); !strings.Contains(manual, "\n    "+line) {
			t.Errorf("the manual doesn't say %q", line)
		}
	}
	s.types("", "systemctl restart refdesk")
	s.until("feature level 2", "refdesk status --dir /srv/desk/data")
	s.types("/usr/local/bin/refdesk", "readlink /proc/$(systemctl show --property=MainPID --value refdesk)/exe")

	s.types("", hold)
	s.types("New features wait", move)
	s.isWell()
	s.types("One node", "/usr/local/bin/refdesk status --dir /srv/desk/data") // as scripts say it
	s.types("feature level 2", move)                                          // once more
	s.isWell()
	s.types("the node goes on as it was", "apt-get install --yes --reinstall /refdesk.deb")

	s.types("feature level 2", back)
	s.types("bea", "refdesk staff list --dir /srv/desk/data")
	s.fails("already runs the desk with /usr/local/bin/refdesk", back)
	s.types("/usr/lib/refdesk/move", "apt-get install --yes --reinstall /refdesk.deb")

	s.types("feature level 2", move)
	s.types("", sure)
	s.until(newest, "refdesk status")
	s.fails("the desk can't go back", back)
	s.isWell()
	s.says("is still in /var/lib/refdesk", "apt-get", "remove", "--yes", "refdesk")
}

// Another unit, program, directory and user than the manual's, and a disk of its own.
func takesOverElsewhere(t *testing.T, s system, program, file, unit string) {
	s.types("", "mkdir /data && mount -t tmpfs tmpfs /data && useradd --system livechat")
	s.serves(program, unit, "livechat", "/usr/local/bin/refdesk", "/opt/chat/refdesk-1", "/srv/desk", "/data/chat",
		"User=refdesk", "User=livechat", "refdesk:", "livechat:")
	s.types("", "touch /data/chat/hold")
	s.install(file)
	s.types("", "apt-get remove --yes refdesk") // it isn't the package's
	s.until("One node", "/opt/chat/refdesk-1 status --dir /data/chat/data")
	s.install(file)
	s.types("New features wait", "/usr/lib/refdesk/move")
	s.isWell()
	s.types("feature level 2", "/usr/lib/refdesk/move back")
	s.types("livechat", "stat --format=%U /data/chat/data/desk.db")
	s.types("/opt/chat/refdesk-1", "readlink /proc/$(systemctl show --property=MainPID --value refdesk)/exe")
	s.types("New features wait", "/usr/lib/refdesk/move")
	s.isWell()
}

// Whoever is interrupted at any step types the line again.
func takesOverInParts(t *testing.T, s system, program, file, unit string) {
	s.serves(program, unit, "refdesk")
	s.types("", "touch /srv/desk/hold")
	s.install(file)
	s.types("", `sed -i 's/^run() {/& [ $((left = ${left:-99} - 1)) -ge 0 ] || exit 9;/' /usr/lib/refdesk/move`)
	there, back := "/usr/lib/refdesk/move", "/usr/lib/refdesk/move back"
	for _, ways := range [][2]string{{there, back}, {back, there}} {
		way, other := ways[0], ways[1]
		for steps := 1; ; steps++ {
			if s.command("sh", "-c", fmt.Sprintf("left=%d %s", steps, way)).Run() == nil {
				if steps < 5 {
					t.Errorf("%s has %d steps only", way, steps)
				}
				break
			}
			s.types("feature level 2", way)
			s.types("feature level 2", other)
		}
	}
	s.types("feature level 2", there)
	s.isWell()
}

// upgrades installs the package over the one of the second release, and that one again.
func upgrades(t *testing.T, s system, before, file string) {
	s.install(before)
	s.types("", "refdesk init /var/lib/refdesk && systemctl enable --now refdesk")
	s.until("feature level 3", "refdesk status")
	s.types("bea is added", "refdesk staff add bea")
	s.types("", `printf '[Service]\nExecStart=/opt/refdesk serve -c /opt/desk/refdesk.toml\n' >/etc/systemd/system/other.service; systemctl start other; true`)
	s.types("", "touch /var/lib/refdesk/hold")
	if said := s.install(file); !strings.Contains(said, "the node goes on as it was") {
		t.Errorf("the package says %s", said)
	}
	s.types("", "systemctl restart refdesk")
	s.until("New features wait", "refdesk status")
	s.isWell()
	s.install(before, "--allow-downgrades")
	s.types("", "systemctl restart refdesk")
	s.until("feature level 3", "refdesk status")
	s.types("bea", "refdesk staff list")
	s.install(file)
	s.types("", "rm /var/lib/refdesk/hold && systemctl restart refdesk")
	s.until(newest, "refdesk status")
	s.isWell()
}
