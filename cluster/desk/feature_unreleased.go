// SPDX-License-Identifier: Apache-2.0

package desk

// feature names a change in what Apply does. Its value is the feature level that enables it.
type feature uint64

// has reports whether the desk's feature level enables f.
func (s *state) has(f feature) bool { return f.enabledAt(s.meta.Level) }

// enabledAt reports whether f is enabled at a feature level.
func (f feature) enabledAt(level uint64) bool { return level >= uint64(f) }

// Level 19 is not released yet, so new features go here, each as a constant with the value level19.

// Without a feature, nothing else refers to has, and staticcheck would report it.
var _ = (*state).has
