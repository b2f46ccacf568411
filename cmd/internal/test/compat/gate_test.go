// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The repository has no history, so a release that passes the gate is reported as missing.
func TestOnlyTestReleasesBuildsOlderReleases(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("GIT_DIR", filepath.Join(dir, "missing"))
	if err := os.WriteFile(filepath.Join(dir, "Makefile"), []byte("\nRELEASE_TESTS := TestA|TestListed\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	const passes, weekly, unlisted = "in the git history", "run make test-releases", "add TestOther to RELEASE_TESTS"
	all := Releases()
	for _, tc := range []struct {
		env, test         string
		release           Release
		part              part
		wantSkip, wantErr string
	}{
		{test: "TestOther", release: LastRelease(), wantSkip: passes},
		{test: "TestOther", release: LastConverted(), wantSkip: passes},
		{test: "TestOther", release: lastWithAllRules(), part: domainOnly, wantSkip: passes},
		{test: "TestListed", release: lastWithAllRules(), wantSkip: weekly},
		{test: "TestListed", release: all[len(all)-3], wantSkip: weekly},
		{test: "TestListed/0.1.0", release: FirstRelease(), part: domainOnly, wantSkip: weekly},
		{test: "TestOther/TestListed", release: FirstRelease(), wantErr: unlisted},
		{env: "all", test: "TestOther", release: FirstRelease(), wantErr: "the git history lacks 0.1.0"},
	} {
		t.Setenv(releasesEnv, tc.env)
		skip, err := whySkip(dir, tc.test, tc.release, tc.part)

		gotErr := ""
		if err != nil {
			gotErr = err.Error()
		}
		if !matches(skip, tc.wantSkip) || !matches(gotErr, tc.wantErr) {
			t.Errorf("%+v: got skip %q and error %q", tc, skip, gotErr)
		}
	}
}

// matches reports whether got contains want, or both are empty.
func matches(got, want string) bool {
	return strings.Contains(got, want) && (got == "") == (want == "")
}
