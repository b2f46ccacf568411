// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestInstallRejectsPrefixOutsideDestdir(t *testing.T) {
	const script = "../../packaging/install.sh"
	for _, prefix := range []string{"usr", "./usr", "/../usr", "/.."} {
		dir := t.TempDir()
		out, err := testenv.Command("sh", script, "LICENSE", prefix, filepath.Join(dir, "stage")).CombinedOutput()
		if err == nil || !strings.Contains(string(out), "PREFIX must be an absolute path") {
			t.Errorf("PREFIX=%s: got %q, %v, want a rejection", prefix, out, err)
		}
		if files, err := os.ReadDir(dir); err != nil || len(files) > 0 {
			t.Errorf("PREFIX=%s: wrote %v, %v, want no files", prefix, files, err)
		}
	}
}

func TestInstallQuotesPrefixWithSpaces(t *testing.T) {
	testenv.Integration(t) // the script needs GNU's install and sed
	stage := filepath.Join(t.TempDir(), "my stage")
	install := testenv.Command("sh", "../../packaging/install.sh", "LICENSE", "/opt/help desk", stage)
	install.Env = append(os.Environ(), "TELLS=echo")
	if out, err := install.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	unit, err := os.ReadFile(filepath.Join(stage, "opt/help desk/lib/systemd/system/refdesk.service"))
	if want := `ExecStart="/opt/help desk/bin/refdesk" serve`; err != nil || !strings.Contains(string(unit), want) {
		t.Errorf("got %q, %v, want %q", unit, err, want)
	}
}
