// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// releasesEnv names the environment variable that lets tests build any release, if it is "all".
const releasesEnv = "REFDESK_RELEASES"

// part is how much of a release a test compiles.
type part int

const (
	wholeRelease part = iota
	domainOnly        // package desk and its simulation
)

// lastWithAllRules returns the last release that has the rules of every level up to its own.
func lastWithAllRules() Release { return Version("0.15.0") }

// require ends a test that may not build a release. Every build for a test must call it first.
func require(t testing.TB, repository string, r Release, p part) {
	t.Helper()
	skip, err := whySkip(repository, t.Name(), r, p)
	if err != nil {
		t.Fatal(err)
	}
	if skip != "" {
		t.Skip(skip)
	}
}

// whySkip returns why the named test does not build a release in this run, or "" if it does. It
// returns an error if skipping would mean that no make target runs the test. The cache plays no part,
// so the same tests run on every machine.
func whySkip(repository, test string, r Release, p part) (string, error) {
	all := os.Getenv(releasesEnv) == "all"
	everyday := r == LastRelease() || r == LastConverted() || (r == lastWithAllRules() && p == domainOnly)

	if !all && !everyday {
		if err := checkInReleaseTests(repository, test); err != nil {
			return "", fmt.Errorf("building %s needs %s=all: %w", r.Version, releasesEnv, err)
		}
		return "it builds " + r.Version + ": run make test-releases", nil
	}

	// Shallow clones and source archives lack the releases.
	if exec.Command("git", "-C", repository, "cat-file", "-e", r.Commit+"^{commit}").Run() == nil {
		return "", nil
	}
	if all {
		return "", fmt.Errorf("the git history lacks %s (commit %.7s)", r.Version, r.Commit)
	}
	return fmt.Sprintf("it needs %s (commit %.7s) in the git history", r.Version, r.Commit), nil
}

// checkInReleaseTests returns an error unless `make test-releases` runs the named test or subtest.
func checkInReleaseTests(repository, test string) error {
	makefile, err := os.ReadFile(filepath.Join(repository, "Makefile"))
	if err != nil {
		return err
	}

	test, _, _ = strings.Cut(test, "/")
	_, rest, found := strings.Cut(string(makefile), "\nRELEASE_TESTS := ")
	pattern, _, _ := strings.Cut(rest, "\n")
	if matched, _ := regexp.MatchString(pattern, test); !found || !matched {
		return fmt.Errorf("add %s to RELEASE_TESTS in the Makefile, so that make test-releases runs it", test)
	}
	return nil
}
