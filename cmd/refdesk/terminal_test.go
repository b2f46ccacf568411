// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"strings"
	"testing"
)

func TestOutputEscapesControlCharacters(t *testing.T) {
	const text = "a\x1b[2J\r\u009b\u202e\tمرحبا\n"
	const want = `a\u001b[2J\u000d\u009b\u202e` + "\tمرحبا\n"

	var stdout, stderr strings.Builder
	in := newInvocation(command{name: "faq"}, &stdout, &stderr)
	fmt.Fprint(in.stdout, text)
	fmt.Fprint(in.stderr, text)
	if stdout.String() != want || stderr.String() != want {
		t.Errorf("got %q and %q, want %q", stdout.String(), stderr.String(), want)
	}

	stdout.Reset()
	if err := in.save("-", []byte(text), ""); err != nil || stdout.String() != text {
		t.Errorf("export = %q, %v; want %q", stdout.String(), err, text)
	}
}
