// SPDX-License-Identifier: Apache-2.0

package store

import "errors"

// ReleaseMemory gives back what is cached: the records, the writer's pages (up to 4 MB) and prepared statements, and the idle readers
// with theirs. All of it comes back as it is needed.
func (s *Store) ReleaseMemory() error {
	s.swap.RLock()
	defer s.swap.RUnlock()
	if s.closed {
		return nil
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	s.cache = newCache()
	s.shared.forget()
	defer discardFreed()
	return s.explain(errors.Join(s.write.closeStatements(), s.write.run("PRAGMA shrink_memory"), s.readers.closeIdle()))
}
