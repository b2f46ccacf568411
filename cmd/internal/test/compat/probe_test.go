// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"crypto/sha256"
	"embed"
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
	//go:embed testdata/*.go.txt
	templates embed.FS

	// tableMethod matches the method that makes a type in package desk a record.
	tableMethod = regexp.MustCompile(`(?m)^func \((?:\w+ )?\*(\w+)\) table\(\) Table`)
)

// probe is the path of a small program that is compiled against a release's own packages.
type probe string

// probeFiles maps the paths that a probe adds to a release's source to templates in testdata. A file in
// one of the product's packages makes Go compile that package again, with everything that imports it.
type probeFiles map[string]string

// probeMain is the path of a probe's main package.
const probeMain = "cmd/probe.go"

// storeProbe returns the probe that writes a release's Records. Only `make release-data` builds it.
func storeProbe(t *testing.T, release Release) probe {
	return probeOf(t, release, wholeRelease, probeFiles{probeMain: "store", "cluster/desk/probe_fill.go": "fill"})
}

// rulesProbe returns the probe that applies commands with the last release's rules.
func rulesProbe(t *testing.T) probe {
	return probeOf(t, LastRelease(), domainOnly, probeFiles{probeMain: "rules"})
}

// historyProbe returns a probe that makes random desks at a level below desk.Floor. After 0.15.0, a
// release has the rules of only two levels. This uses the later of the two that have them, because
// for the newest level that is the last release, which is compiled anyway.
func historyProbe(t *testing.T, level uint64) probe {
	if old := lastWithAllRules(); level <= old.Level {
		return probeOf(t, old, domainOnly, probeFiles{probeMain: "history"})
	}

	for _, release := range Releases() {
		if release.Level == level+1 {
			return probeOf(t, release, domainOnly, probeFiles{probeMain: "history", "cmd/internal/test/desksim/probe.go": "raising"})
		}
	}
	t.Fatalf("no release has %d as its floor", level)
	return ""
}

// probeOf builds a probe, or finds it in the cache.
func probeOf(t *testing.T, release Release, p part, files probeFiles) probe {
	t.Helper()
	testenv.Integration(t)
	require(t, repository, release, p)

	texts := map[string]string{}
	for path, name := range files {
		text, err := templates.ReadFile("testdata/" + name + ".go.txt")
		if err != nil {
			t.Fatal(err)
		}
		texts[path] = string(text)
	}

	hash := sha256.Sum256(fmt.Append(nil, texts, tableMethod)) // fmt sorts maps
	path, err := cached(fmt.Sprintf("%s-probe-%x", release.Commit, hash[:8]), func(workDir, binary string) error {
		return buildProbe(release, texts, workDir, binary)
	})
	if err != nil {
		t.Fatal(err)
	}
	return probe(path)
}

func buildProbe(release Release, texts map[string]string, workDir, binary string) error {
	source, err := unpack(repository, release, workDir)
	if err != nil {
		return err
	}
	records, err := recordTypes(source)
	if err != nil {
		return err
	}

	data := map[string]any{"Level": release.Level, "Records": records}
	for path, text := range texts {
		var filled bytes.Buffer
		if err := template.Must(template.New(path).Parse(text)).Execute(&filled, data); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(source, path), filled.Bytes(), 0o600); err != nil {
			return err
		}
	}

	return compileRelease(release, source, probeMain, binary)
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
