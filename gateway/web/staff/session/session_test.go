// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"strings"
	"testing"

	"refdesk/gateway/web/staff/session"
)

func TestLocalPath(t *testing.T) {
	for next, want := range map[string]string{
		"/tickets?open=1": "/tickets?open=1", "/": "/", "": "/",
		"//evil.example": "/", "/\\evil.example": "/", "https://evil.example": "/", "javascript:alert(1)": "/",
		"evil.example": "/", "/a\r\nSet-Cookie: x": "/", "/" + strings.Repeat("a", 600): "/", "http:/devices": "/",
		"/\t/evil.example": "/",
	} {
		if got := session.LocalPath(next); got != want {
			t.Errorf("%q: %q, want %q", next, got, want)
		}
	}
}

// FuzzOwnPath checks that no input produces an open redirect.
func FuzzOwnPath(f *testing.F) {
	for _, s := range []string{"/", "//x", "/\\x", "/%2f/x", "/a?b#c", "\x00", "/ /x"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		got := session.LocalPath(s)
		if !strings.HasPrefix(got, "/") || strings.HasPrefix(got, "//") || strings.ContainsAny(got, "\\\r\n") {
			t.Errorf("redirect target for %q = %q, want a local path", s, got)
		}
	})
}
