// SPDX-License-Identifier: Apache-2.0

package snapshot

import "testing"

func TestInvalidatedCopiesAreNotReused(t *testing.T) {
	var s Store
	defer s.Close()

	s.keepSpare(&fullCopy{})
	s.InvalidateCopies()
	if s.HasCopy() {
		t.Error("the cached copy survived")
	}

	s.keepSpare(&fullCopy{})
	if s.HasCopy() {
		t.Error("a copy that was in use during the invalidation was cached")
	}

	s.keepSpare(&fullCopy{generation: s.generation.Load()})
	if !s.HasCopy() {
		t.Error("a new copy was not cached")
	}
}
