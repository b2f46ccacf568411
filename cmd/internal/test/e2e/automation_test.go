// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// scriptedDesk is a desk that docs/examples/provision.sh sets up.
type scriptedDesk struct {
	t   *testing.T
	dir string
	env []string
}

func newScriptedDesk(t *testing.T) scriptedDesk {
	d := scriptedDesk{t: t, dir: filepath.Join(t.TempDir(), "desk")}
	d.env = append(os.Environ(),
		"PATH="+filepath.Dir(demotest.Binary(t))+":"+os.Getenv("PATH"),
		"START_COMMAND=echo >&3",
		"REFDESK_DESK_NAME=Willowmere Library",
		"REFDESK_HTTP_LISTEN="+testenv.FreeAddr(t),
		"REFDESK_XMPP_LISTEN="+testenv.FreeAddr(t),
		"REFDESK_CLUSTER_RESERVE=64",
		"REFDESK_ALARM_TARGETS=#reference mail desk@library.example",
	)
	return d
}

// provision runs the script. A shell that waits for START_COMMAND takes the place of systemd.
func (d scriptedDesk) provision() string {
	d.t.Helper()
	started, start, err := os.Pipe()
	if err != nil {
		d.t.Fatal(err)
	}
	defer started.Close()
	defer start.Close()

	service := testenv.Command("sh", "-c", `read -r _ && exec "$0" serve --dir "$1"`, demotest.Binary(d.t), d.dir)
	service.Stdin = started
	testenv.StartGroup(d.t, service)

	script := testenv.Command("sh", "../../../../docs/examples/provision.sh", d.dir, "--admin", "rosa")
	script.Env = d.env
	script.ExtraFiles = []*os.File{start}
	out, err := script.CombinedOutput()
	if err != nil {
		d.t.Fatalf("provision.sh: %v\n%s", err, out)
	}
	return string(out)
}

func (d scriptedDesk) configFile() string { return filepath.Join(d.dir, "refdesk.toml") }

// assertRun runs a command line against the desk and returns its standard output.
func (d scriptedDesk) assertRun(line string, wantCode int, want string) string {
	d.t.Helper()
	code, out, errs := demotest.Run(d.t, append(strings.Fields(line), "--config", d.configFile())...)
	if code != wantCode || !strings.Contains(out+errs, want) {
		d.t.Errorf("%s: got exit %d and %s%s, want %d and %q", line, code, out, errs, wantCode, want)
	}
	if strings.Contains(line, "--json") && !json.Valid([]byte(out)) {
		d.t.Errorf("%s: got %q, want JSON", line, out)
	}
	return out
}

func (d scriptedDesk) readConfig() string {
	d.t.Helper()
	text, err := os.ReadFile(d.configFile())
	if err != nil {
		d.t.Fatal(err)
	}
	return string(text)
}

func (d scriptedDesk) writeFile(name, text string) string {
	d.t.Helper()
	file := filepath.Join(d.dir, name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		d.t.Fatal(err)
	}
	return file
}

// snapshot returns the configuration, the audit log and everything that the script sets.
func (d scriptedDesk) snapshot() string {
	return d.readConfig() +
		d.assertRun("audit", 0, "department reference") +
		d.assertRun("staff list --json", 0, `"account":"rosa"`) +
		d.assertRun("settings --json", 0, `"value":"90"`)
}

func TestProvisioning(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newScriptedDesk(t)
	d.assertRun("status --json", 1, `"running":false`)
	d.provision()

	before := d.snapshot()
	if !strings.Contains(before, `name = "Willowmere Library"`) {
		t.Errorf("got %s, want the name from the environment in the configuration", before)
	}
	if out := d.provision(); strings.Count(out, "nothing changed") != 3 {
		t.Errorf("second run: got %s, want three skipped steps", out)
	}
	if after := d.snapshot(); after != before {
		t.Errorf("after the second run: got\n%s\nwant\n%s", after, before)
	}

	d.assertJSONOutput()
	d.assertDepartmentLifecycle()
	d.assertMistakesAreVisible()
	d.assertIntegrationsAreAddedOnce()
}

func (d scriptedDesk) assertJSONOutput() {
	for _, list := range []string{"library list", "rota list", "mail list", "webhook list", "staff conflicts"} {
		d.assertRun(list+" --json", 0, "[]")
	}

	d.assertRun("dept fields reference --json", 0, `"questions":[]`)
	d.assertRun("patrons list --json", 0, `"matches":[]`)
	d.assertRun("staff invite eli --show --json", 0, `"link":"http`)
	d.assertRun("settings clocks.claim_deadline 90s --json", 0, `"changed":false`)
	d.assertRun("settings clocks.claim_deadline 80 --json", 0, `"changed":true`)
	d.assertRun("check --json", 0, `"ok":true`)
}

func (d scriptedDesk) assertDepartmentLifecycle() {
	d.assertRun("dept add maps", 0, "stays closed until you set --hours")
	d.assertRun("dept add maps", 1, "already exists")
	d.assertRun("dept list", 0, "no opening hours")
	d.assertRun("dept set maps --hours always", 0, "maps")
	d.assertRun("dept list", 0, "no staff assigned")

	d.assertRun("dept archive maps", 0, "New questions go to Reference")
	d.assertRun("dept list --json", 0, `"closed_reason":"archived"`)
	d.assertRun("dept unarchive maps", 0, "is active")
	d.assertRun("dept delete reference", 1, "default department")
	d.assertRun("dept delete maps", 0, "was deleted")
}

func (d scriptedDesk) assertMistakesAreVisible() {
	d.assertRun("status", 1, "Alerts cannot be emailed")
	valid := strings.Replace(d.readConfig(), `"#reference mail desk@library.example"`, "", 1)
	d.writeFile("empty", "\n")
	oidc := "[oidc]\nissuer = 'http://" + testenv.FreeAddr(d.t) + "'\nclient_id = 'desk'\nsecret_file = 'empty'"

	for mistake, want := range map[string]string{
		"[backups]\ndir = 'b'":                      "did you mean backup.dir?",
		"[groups]\ndepartments = ['referense ref']": "unknown department",
		oidc: "is empty",
	} {
		d.writeFile("refdesk.toml", valid+mistake)
		d.assertRun("check --json", 1, want)
		d.assertRun("reload", 0, "")
		d.assertRun("status", 1, want)
		d.assertRun("status --ready", 0, "")
	}

	for _, dir := range []string{"empty", "empty/nightly"} {
		d.writeFile("refdesk.toml", valid+"[backup]\ndir = '"+dir+"'")
		d.assertRun("check", 1, "choose a directory")
	}

	d.writeFile("refdesk.toml", valid+"[log]\nlevel = 3\nformt = 'json'")
	d.assertRun("reload", 1, "log.level")
	d.assertRun("status", 1, "; "+d.configFile())

	d.writeFile("refdesk.toml", valid)
	d.assertRun("reload", 0, "")
	d.assertRun("status --json", 0, `"problems":[]`)
}

func (d scriptedDesk) assertIntegrationsAreAddedOnce() {
	server := testenv.FreeAddr(d.t)
	mailFlags := " --if-not-exists --tls none --server " + server + " --password-file " + d.writeFile("password", "secret")

	for _, add := range []string{
		"webhook add http://" + server + " --id hook --if-not-exists",
		"mail add help@library.example" + mailFlags,
	} {
		d.assertRun(add, 0, "Next:")
		d.assertRun(add, 0, "nothing changed")
	}
	d.assertRun("mail add help@other.example"+mailFlags, 1, "--id")
}
