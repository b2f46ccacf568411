// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io/fs"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// TestScripts runs each src/**/*.test.ts with Node's test runner. The files are bundled first, because
// Node cannot resolve imports that have no extension.
func TestScripts(t *testing.T) {
	testenv.Integration(t)
	node, err := exec.LookPath("node")
	if err != nil {
		testenv.SkipMissing(t, "the scripts are not tested: install Node.js 26")
	}

	trackInputs(t, "src")
	var tests []string
	err = filepath.WalkDir("src", func(file string, _ fs.DirEntry, err error) error {
		if name, ok := strings.CutSuffix(filepath.ToSlash(file), ".test.ts"); ok {
			tests = append(tests, strings.TrimPrefix(name, "src/"))
		}
		return err
	})
	if err != nil || len(tests) == 0 {
		t.Fatalf("got tests %q and error %v, want at least one test", tests, err)
	}

	bundles := t.TempDir()
	out, err := testenv.CommandContext(t.Context(), "go", "run", "-modfile=../../../.tools/go.mod", "github.com/evanw/esbuild/cmd/esbuild",
		"src/**/*.test.ts", "--bundle", "--platform=node", "--format=esm", "--sourcemap=inline", "--log-level=warning",
		"--outbase=src", "--outdir="+bundles, "--out-extension:.js=.mjs").CombinedOutput()
	if err != nil {
		t.Fatalf("esbuild: %v\n%s", err, out)
	}

	for _, name := range tests {
		t.Run(name, func(t *testing.T) {
			bundle := filepath.Join(bundles, name+".test.mjs")
			out, err := testenv.CommandContext(t.Context(), node, "--enable-source-maps", "--test", "--test-isolation=none", bundle).CombinedOutput()
			if err != nil {
				t.Errorf("node --test: %v\n%s", err, out)
			}
		})
	}
}
