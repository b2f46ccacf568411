// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/gob"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"text/template"

	"refdesk/cluster/lib/testenv"
)

const repository = "../../../.."

var (
	//go:embed testdata/main.go.txt
	probeMain string

	//go:embed testdata/fill.go.txt
	probeFill string

	// tableMethod matches the method that makes a type in package desk a record.
	tableMethod = regexp.MustCompile(`(?m)^func \((?:\w+ )?\*(\w+)\) table\(\) Table`)
)

// probe is the path of a small program that is compiled against a release's own packages.
type probe string

// forEachRelease runs test as a parallel subtest for each release.
func forEachRelease(t *testing.T, test func(*testing.T, Release, probe)) {
	testenv.Integration(t)

	for _, release := range Releases() {
		t.Run(release.Commit[:7], func(t *testing.T) {
			t.Parallel()
			test(t, release, probeOf(t, release))
		})
	}
}

// probeOf builds a release's probe, or finds it in the cache.
func probeOf(t *testing.T, release Release) probe {
	if !HasCommit(repository, release.Commit) {
		t.Skipf("needs commit %.7s in the git history", release.Commit)
	}

	hash := sha256.Sum256([]byte(probeMain + probeFill + tableMethod.String()))
	key := fmt.Sprintf("%s-probe-%x", release.Commit, hash[:8])
	path, err := cached(key, func(workDir, binary string) error {
		return buildProbe(release, workDir, binary)
	})
	if err != nil {
		t.Fatal(err)
	}
	return probe(path)
}

func buildProbe(release Release, workDir, binary string) error {
	source, err := Unpack(repository, release.Commit, workDir)
	if err != nil {
		return err
	}
	records, err := recordTypes(source)
	if err != nil {
		return err
	}

	data := map[string]any{"Level": release.Level, "Records": records}
	for path, text := range map[string]string{"cluster/desk/probe_fill.go": probeFill, "probe.go": probeMain} {
		var filled bytes.Buffer
		if err := template.Must(template.New(path).Parse(text)).Execute(&filled, data); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(source, path), filled.Bytes(), 0o600); err != nil {
			return err
		}
	}

	return compileRelease(release.Commit, source, "probe.go", binary)
}

// recordTypes returns the names of the record types in a source tree.
func recordTypes(source string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(source, "cluster/desk/*.go"))
	if err != nil {
		return nil, err
	}

	var names []string
	for _, file := range files {
		code, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, match := range tableMethod.FindAllSubmatch(code, -1) {
			names = append(names, string(match[1]))
		}
	}
	return names, nil
}

// call runs a subcommand of the probe. Input and output are gob-encoded.
func (p probe) call(t *testing.T, subcommand string, input, output any) {
	t.Helper()

	var stdin, stdout, stderr bytes.Buffer
	if err := gob.NewEncoder(&stdin).Encode(input); err != nil {
		t.Fatal(err)
	}

	cmd := testenv.Command(string(p), subcommand)
	cmd.Stdin = &stdin
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	if err := cmd.Run(); err != nil {
		t.Fatalf("probe %s: %v\n%s", subcommand, err, &stderr)
	}

	if err := gob.NewDecoder(&stdout).Decode(output); err != nil {
		t.Fatal(err)
	}
}
