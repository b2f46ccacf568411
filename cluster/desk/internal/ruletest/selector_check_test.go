// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"strings"
	"testing"
)

func TestSelectorsAreCheckedOnEmptyResults(t *testing.T) {
	tb := table{world: newWorld()}
	for query, valid := range map[string]bool{
		"StaffList .Name .Departments.len": true,
		"StaffList .0.Name":                true,
		"Chat 1 .EndTime":                  true,
		"StaffList .NoSuchField":           false,
		"StaffList .Name .NoSuchField":     false,
		"StaffList .0.NoSuchField":         false,
		"StaffList .len.NoSuchField":       false,
		"Chat 1 .NoSuchField":              false,
		"Chat 1 .EndTime.NoSuchField":      false,
	} {
		_, err := tb.runRow("? "+query, true)
		if valid && err != nil {
			t.Errorf("%s: got %v, want no error", query, err)
		}
		if !valid && (err == nil || !strings.Contains(err.Error(), "has no field NoSuchField")) {
			t.Errorf("%s: got %v, want an unknown field", query, err)
		}
	}
}
