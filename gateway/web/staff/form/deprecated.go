// SPDX-License-Identifier: Apache-2.0

package form

// Late is the former name of Conflict.
//
// Deprecated: Use Conflict.
func Late(text, field string) Mistake { return Conflict(text, field) }

// Overtaken is the former name of Stale.
//
// Deprecated: Use Stale.
func Overtaken(what string) error { return Stale(what) }
