// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/testenv"
)

// This package links all the others, so it sees all their expressions. An invalid one panics.
func TestLazyRegexpsCompile(t *testing.T) {
	all := lazyregexp.All()
	if len(all) < 300 {
		t.Fatalf("got %d expressions, want at least 300", len(all))
	}

	for _, re := range all {
		re()
	}
}

// Every command, and each press of Tab, initializes every package.
func TestStartupAllocatesLittle(t *testing.T) {
	const limit = 3 << 20

	cmd := testenv.Command(os.Args[0], "-test.run=^$")
	cmd.Env = append(os.Environ(), "GODEBUG=inittrace=1")
	trace, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, trace)
	}

	var total int
	var lines []string
	for _, m := range regexp.MustCompile(`(?m)^init refdesk/.* (\d+) bytes`).FindAllStringSubmatch(string(trace), -1) {
		size, _ := strconv.Atoi(m[1])
		total += size
		lines = append(lines, m[0])
	}
	if total == 0 || total > limit {
		t.Errorf("our packages allocate %d bytes at start-up, want 1 to %d; use lazyregexp or sync.OnceValue:\n%s",
			total, limit, strings.Join(lines, "\n"))
	}
}
