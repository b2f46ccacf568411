// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"errors"
	"runtime"
	"runtime/metrics"
	"strings"
	"testing"
)

func TestPasswordsThatAreRefused(t *testing.T) {
	for password, want := range map[string]error{
		"short":                   ErrTooShort,
		"ééééééééé":               ErrTooShort, // nine characters
		strings.Repeat("ab", 101): ErrTooLong,
		"aaaaaaaaaaaa":            ErrCommonPassword,
		"Password2026!":           ErrCommonPassword,
		"1234567890":              ErrCommonPassword,
		"tab\tand more of it":     ErrInvalid,
	} {
		if _, err := HashWebPassword(password); !errors.Is(err, want) {
			t.Errorf("%q: got %v, want %v", password, err, want)
		}
	}
	for _, password := range []string{"ten chars!", "library of my dreams", "pässwörter sind lang"} {
		if _, err := HashWebPassword(password); err != nil {
			t.Errorf("HashWebPassword(%q) failed: %v", password, err)
		}
	}
}

func TestHashLeavesNoGarbage(t *testing.T) { // not parallel: it measures the whole heap
	heap := func() int64 {
		s := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		metrics.Read(s)
		return int64(s[0].Value.Uint64())
	}

	runtime.GC()
	before := heap()
	verifyPassword("a long enough password", "")
	if left := heap() - before; left > argonMemory<<10/2 {
		t.Errorf("a hash leaves %d bytes in the heap", left)
	}
}
