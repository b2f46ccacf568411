// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package store

// discardFreed does nothing where the system can't be told.
func discardFreed() {}
