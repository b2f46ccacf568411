// SPDX-License-Identifier: Apache-2.0

// Package compat builds earlier releases from the git history, for upgrade tests and benchmarks.
// Its tests check that the current code reads what each release stored, and applies a Raft log
// exactly as the last release does.
//
// After changing desk.Apply, run
//
//	REFDESK_INTEGRATION=1 go test ./cmd/internal/test/compat -run MixedNodes
//
// and add -logs 1000 for a longer search. The logs are random, so they seldom reach size limits or
// values that no generator in package desksim produces. If new behaviour depends on a particular
// value, add it to a generator.
//
// After a release, add it to Releases, check that the generators set its new fields, and add
// its documented routes to cmd/internal/node/testdata/released_routes.txt.
package compat

import "os/exec"

// The commits of the releases.
const (
	FirstRelease      = "f1c5fae09c8320ffabf85e7bb178921fe276469a" // 0.1.0
	SecondRelease     = "16f7b8211e611b5f5ed81e2281bb6fc03a19aac5" // 0.2.0
	ThirdRelease      = "509f87d764c1a9033cbc70a6938f4a45b3e2a4bd" // 0.3.0
	FourthRelease     = "a89181528610e6792412a1b0f26bf3531a772d82" // 0.4.0
	FifthRelease      = "57f5b2a3cd77f213a8af8215470e99640f96dc89" // 0.5.0
	SixthRelease      = "cbf531f78712ce6dfd8bdb0f93f4a67751aeb416" // 0.6.0
	SeventhRelease    = "aace285784d93e1a5a7b823a6336451f384ca818" // 0.7.0
	EighthRelease     = "acd6c308082ba08f88655c914fbca0f8de47999e" // 0.8.0
	NinthRelease      = "a916477432a265fbb5609e346a780e42a911ac81" // 0.9.0
	TenthRelease      = "00c783c5989961ce37a21273dccbd74e39013d8b" // 0.10.0
	EleventhRelease   = "ff5cbf16790fde5fcf2e01f4c2cbd83b03f0a02d" // 0.11.0
	TwelfthRelease    = "6b16aa6b9c6b67a86082934e296b8a9fe48bcffc" // 0.12.0
	ThirteenthRelease = "32034c9328de7c90d794c5081a9c3ca417593a67" // 0.13.0
	FourteenthRelease = "b0a0db87deb04f7ef934f5feff5f3e78da74c863" // 0.14.0
	FifteenthRelease  = "caff3c37b81c113475f4d340efac4564ffdbbd05" // 0.15.0
	SixteenthRelease  = "efed95b3c1404f860091b0e06193d173baf08469" // 0.16.0

	LastRelease = SixteenthRelease
)

// Release is a version from which desks must be able to upgrade.
type Release struct {
	Commit string
	Level  uint64 // the highest feature level it supports
}

// Releases returns all releases, oldest first.
func Releases() []Release {
	return []Release{
		{FirstRelease, 2},
		{SecondRelease, 3},
		{ThirdRelease, 4},
		{FourthRelease, 5},
		{FifthRelease, 6},
		{SixthRelease, 7},
		{SeventhRelease, 8},
		{EighthRelease, 9},
		{NinthRelease, 10},
		{TenthRelease, 11},
		{EleventhRelease, 12},
		{TwelfthRelease, 13},
		{ThirteenthRelease, 14},
		{FourteenthRelease, 15},
		{FifteenthRelease, 16},
		{SixteenthRelease, 17},
	}
}

// HasCommit reports whether the repository's history contains commit. Shallow clones and source
// archives lack the releases.
func HasCommit(repository, commit string) bool {
	return exec.Command("git", "-C", repository, "cat-file", "-e", commit+"^{commit}").Run() == nil
}
