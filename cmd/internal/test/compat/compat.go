// SPDX-License-Identifier: Apache-2.0

// Package compat provides earlier releases to upgrade tests and benchmarks: the data that each wrote,
// from testdata/releases, and its programs, built from the git history. Its tests check that the
// current code reads what each release stored, and applies a Raft log exactly as the last release does.
//
// `make test-integration` builds only the last two releases and a probe of 0.15.0, so that it does not
// take longer with each release. A test that asks for another is left to `make test-releases`, and
// must match RELEASE_TESTS in the Makefile.
//
// After changing desk.Apply, run
//
//	REFDESK_INTEGRATION=1 go test ./cmd/internal/test/compat -run MixedNodes
//
// and add -logs 1000 for a longer search. The logs are random, so they seldom reach size limits or
// values that no generator in package desksim produces. If new behaviour depends on a particular
// value, add it to a generator.
//
// # Releasing
//
// Before a release, run `make test-releases`. Afterwards:
//
//  1. Add a row to [Releases].
//  2. Run `make release-data`, and commit the two archives that it writes. Never write them again:
//     they differ each time, and every version stays in the history.
//  3. Check that the generators in package desksim set the release's new fields.
//  4. Add its documented routes to cmd/internal/node/testdata/released_routes.txt.
package compat

import "slices"

// Release is a version from which desks must be able to upgrade.
type Release struct {
	Version string
	Commit  string
	Level   uint64 // the highest feature level it supports
}

// Releases returns all releases, oldest first.
func Releases() []Release {
	return []Release{
		{"0.1.0", "f1c5fae09c8320ffabf85e7bb178921fe276469a", 2},
		{"0.2.0", "16f7b8211e611b5f5ed81e2281bb6fc03a19aac5", 3},
		{"0.3.0", "509f87d764c1a9033cbc70a6938f4a45b3e2a4bd", 4},
		{"0.4.0", "a89181528610e6792412a1b0f26bf3531a772d82", 5},
		{"0.5.0", "57f5b2a3cd77f213a8af8215470e99640f96dc89", 6},
		{"0.6.0", "cbf531f78712ce6dfd8bdb0f93f4a67751aeb416", 7},
		{"0.7.0", "aace285784d93e1a5a7b823a6336451f384ca818", 8},
		{"0.8.0", "acd6c308082ba08f88655c914fbca0f8de47999e", 9},
		{"0.9.0", "a916477432a265fbb5609e346a780e42a911ac81", 10},
		{"0.10.0", "00c783c5989961ce37a21273dccbd74e39013d8b", 11},
		{"0.11.0", "ff5cbf16790fde5fcf2e01f4c2cbd83b03f0a02d", 12},
		{"0.12.0", "6b16aa6b9c6b67a86082934e296b8a9fe48bcffc", 13},
		{"0.13.0", "32034c9328de7c90d794c5081a9c3ca417593a67", 14},
		{"0.14.0", "b0a0db87deb04f7ef934f5feff5f3e78da74c863", 15},
		{"0.15.0", "caff3c37b81c113475f4d340efac4564ffdbbd05", 16},
		{"0.16.0", "efed95b3c1404f860091b0e06193d173baf08469", 17},
		{"0.17.0", "d8cd0c019a9d31eb479047b3cf27be8536a988eb", 18},
	}
}

// FirstRelease returns the oldest release.
func FirstRelease() Release { return Releases()[0] }

// LastRelease returns the newest release. Its level is desk.Floor, so its nodes can share a cluster
// with the current code.
func LastRelease() Release {
	all := Releases()
	return all[len(all)-1]
}

// LastConverted returns the release before the last, which is the newest whose desks are converted.
func LastConverted() Release {
	all := Releases()
	return all[len(all)-2]
}

// Version returns the release with a version such as "0.2.0". It panics if there is none.
func Version(version string) Release {
	all := Releases()
	i := slices.IndexFunc(all, func(r Release) bool { return r.Version == version })
	if i < 0 {
		panic("compat: there is no release " + version)
	}
	return all[i]
}
