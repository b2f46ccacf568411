// SPDX-License-Identifier: Apache-2.0

package desktest

import "testing"

// NewStore returns an empty store at feature level 0, with a fake clock set to Start.
//
// Deprecated: No release runs at level 0. Use NewCurrentStore or NewStoreAt.
func NewStore() *Store { return NewStoreAt(0) }

// RunScenarios runs the scenario files in dir at feature level 0.
//
// Deprecated: Use RunScenariosAt.
func RunScenarios(t *testing.T, dir string) { RunScenariosAt(t, dir, 0) }
