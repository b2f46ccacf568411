// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
)

// fakeMachine is a directory that the packaging scripts take for the root of a machine. Its refdesk
// and its system commands are fakes.
type fakeMachine struct {
	t    *testing.T
	root string
}

// newFakeMachine returns a machine whose node reports a feature level, or 0 if it is stopped.
func newFakeMachine(t *testing.T, level uint64) fakeMachine {
	m := fakeMachine{t, t.TempDir()}
	relocate := strings.NewReplacer("/var/", m.root+"/var/", "/etc/", m.root+"/etc/", "/run/", m.root+"/run/")
	for source, path := range map[string]string{"installed.sh": "installed.sh", "move.sh": "usr/lib/refdesk/move"} {
		script, err := os.ReadFile(filepath.Join(moduleRoot, "cmd/internal/packaging", source))
		if err != nil {
			t.Fatal(err)
		}
		m.write(path, relocate.Replace(string(script)))
	}

	for _, name := range []string{"id", "install", "chown", "systemctl"} {
		m.write("fakes/"+name, "#!/bin/sh\n")
	}
	m.write("usr/bin/refdesk", fmt.Sprintf("#!/bin/sh\necho '{\"level\":%d,\"nodes\":[{\"level\":99}]}'\nexit 1\n", level))
	m.write("var/lib/other", "")
	return m
}

func (m fakeMachine) write(path, content string) {
	m.t.Helper()
	path = filepath.Join(m.root, path)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		m.t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o700); err != nil {
		m.t.Fatal(err)
	}
}

func (m fakeMachine) exists(path string) bool {
	_, err := os.Stat(filepath.Join(m.root, path))
	return err == nil
}

// addCustomUnit adds a desk in srv/desk that runs from a unit and a program of its own.
func (m fakeMachine) addCustomUnit() {
	for _, path := range []string{
		"run/systemd/system/unit", "etc/systemd/system/refdesk.service", "opt/refdesk", "srv/desk/refdesk.toml", "srv/desk/data/desk.key",
	} {
		m.write(path, "")
	}
	m.write("fakes/systemctl", strings.ReplaceAll(`#!/bin/sh
[ "$1" != stop ] || touch ROOT/stopped
[ "$1" = show ] || exit 0
echo Id=refdesk.service
echo FragmentPath=ROOT/etc/systemd/system/refdesk.service
echo 'ExecStart={ argv[]=ROOT/opt/refdesk serve -c ROOT/srv/desk/refdesk.toml ; }'
`, "ROOT", m.root))
}

func (m fakeMachine) run(script string, args ...string) (string, error) {
	cmd := testenv.Command("sh", append([]string{filepath.Join(m.root, script)}, args...)...)
	cmd.Env = append(os.Environ(), "PATH="+m.root+"/fakes:"+os.Getenv("PATH"), "INSTALLED="+m.root+"/usr")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestInstallAdviceDependsOnLevel(t *testing.T) {
	floor := compat.LastRelease().Level
	for _, tc := range []struct {
		level                     uint64
		customUnit                bool
		wantRolling, wantConverts bool
	}{
		{level: floor, wantRolling: true},
		{level: floor - 1, wantConverts: true},
		{level: 0, wantRolling: true, wantConverts: true},
		{level: floor, customUnit: true},
		{level: floor - 1, customUnit: true, wantConverts: true},
	} {
		m := newFakeMachine(t, tc.level)
		if tc.customUnit {
			m.addCustomUnit()
		} else {
			m.write("var/lib/refdesk/refdesk.toml", "")
		}

		out, err := m.run("installed.sh")
		rolling := strings.Contains(out, "one at a time")
		converts := strings.Contains(out, "cannot roll back")
		moves := strings.Contains(out, "/usr/lib/refdesk/move\n")
		if err != nil || rolling != tc.wantRolling || converts != tc.wantConverts || moves != tc.customUnit || strings.Contains(out, "touch") {
			t.Errorf("%+v: got %q, %v", tc, out, err)
		}
	}
}

func TestMoveRefusesHoldBeforeConversion(t *testing.T) {
	floor := compat.LastRelease().Level
	for _, tc := range []struct {
		level         uint64
		file, content string
		wantRefused   bool
	}{
		{floor - 1, "hold", "", true},
		{floor - 1, "refdesk.toml", "[cluster]\nhold = true\n", true},
		{floor - 1, "refdesk.toml", "[cluster]\n# hold = true\n", false},
		{floor, "hold", "", false},
	} {
		m := newFakeMachine(t, tc.level)
		m.addCustomUnit()
		m.write("srv/desk/"+tc.file, tc.content)

		out, err := m.run("usr/lib/refdesk/move")
		refused := err != nil && strings.Contains(out, "can't start on hold") && !m.exists("stopped")
		moved := err == nil && m.exists("var/lib/refdesk/data/desk.key") && m.exists("opt/refdesk.before")
		if refused != tc.wantRefused || moved == tc.wantRefused {
			t.Errorf("%+v: got %q, %v", tc, out, err)
		}
	}
}

func TestMoveBackIsRefused(t *testing.T) {
	m := newFakeMachine(t, compat.LastRelease().Level)
	m.addCustomUnit()
	out, err := m.run("usr/lib/refdesk/move", "back")
	if err == nil || !strings.Contains(out, "unknown argument back") || m.exists("stopped") {
		t.Errorf("got %q, %v; want a usage error and no change", out, err)
	}
}
