// SPDX-License-Identifier: Apache-2.0

package blob

import (
	"errors"
	"strings"
	"testing"
)

func TestSmallFilesNeedLessSpace(t *testing.T) {
	s := newStore(t)
	ref := put(t, s, "email")

	for free, want := range map[int64]error{2 * DefaultDiskReserve: nil, DefaultDiskReserve + 1<<20: ErrFull} {
		s.free = func(string) (int64, error) { return free, nil }
		if _, err := s.Put(t.Context(), strings.NewReader("email"), ref.Size); !errors.Is(err, want) {
			t.Errorf("Put with %d bytes free: got %v, want %v", free, err, want)
		}
		if err := s.PutRef(t.Context(), ref, strings.NewReader("email")); !errors.Is(err, want) {
			t.Errorf("PutRef with %d bytes free: got %v, want %v", free, err, want)
		}
	}
}
