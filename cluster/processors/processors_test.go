// SPDX-License-Identifier: Apache-2.0

package processors

import (
	"runtime"
	"testing"
)

func TestProcessors(t *testing.T) {
	t.Setenv("GOMAXPROCS", "")
	runtime.SetDefaultGOMAXPROCS() // the tests may have been started with another
	usual := runtime.GOMAXPROCS(0)
	want := func(when string, n int) {
		t.Helper()
		if got := runtime.GOMAXPROCS(0); got != n {
			t.Errorf("%s: %d, want %d", when, got, n)
		}
	}
	var first Work
	setCalm(true)
	want("a calm desk", 1)
	done := ShortWork()
	want("short work", usual)
	done()
	want("after short work", 1)
	first.Set(true)
	first.Set(true)
	want("long work begins", max(usual, duringWork))
	end := LongWork()
	first.Set(false)
	want("other work goes on", max(usual, duringWork))
	end()
	end()
	want("all is done", 1)
	setCalm(false)
	want("a busy desk", usual)

	t.Setenv("GOMAXPROCS", "3")
	setCalm(true)
	want("somebody has decided", usual)
	setCalm(false)
}

func TestStaysCalm(t *testing.T) {
	for _, tc := range []struct {
		before bool
		use    float64
		want   bool
	}{
		{false, 0.1, true},
		{false, 0.3, false},
		{true, 0.3, true},
		{true, 0.5, false},
		{false, 1.9, false},
	} {
		if got := staysCalm(tc.before, tc.use); got != tc.want {
			t.Errorf("%v and then %.1f: %v", tc.before, tc.use, got)
		}
	}
}
