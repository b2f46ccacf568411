// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestStrictImport(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	file := filepath.Join(t.TempDir(), "rota.csv")
	if err := os.WriteFile(file, []byte("who,days,from,to,Type,Wing\nana,mon,9:00,13:00,Primary,East\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	args := []string{"rota", "import", file, "--strict", "--dir", r.DataDir(0)}
	for _, missing := range [][]string{{"--map", "Wing="}, {"--value", "Type=Primary=shift"}} {
		if code, _, stderr := demotest.Run(t, args...); code == 0 || !strings.Contains(stderr, missing[1]) {
			t.Errorf("got exit %d, %q; want a failure that names %q", code, stderr, missing)
		}
		args = append(args, missing...)
	}
	if got := r.mustRun(args...); !strings.Contains(got, "1 new") {
		t.Errorf("got %q, want the shift to be added only now", got)
	}
}
