// SPDX-License-Identifier: Apache-2.0

//go:build !dev

package ui

import (
	"testing"

	"refdesk/cluster/lib/testenv"
)

// TestSourceTree runs TestDevelopment, which needs the dev build tag.
func TestSourceTree(t *testing.T) {
	testenv.Integration(t)

	trackInputs(t, "development.go", "development_test.go", "src", "templates", "../../../cluster/desk/locale")
	out, err := testenv.CommandContext(t.Context(), "go", "test", "-tags", "dev", "-run", "^TestDevelopment$", ".").CombinedOutput()
	if err != nil {
		t.Errorf("running TestDevelopment with the dev tag: %v\n%s", err, out)
	}
}
