// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"net/http"
	"net/url"
	"testing"
)

func TestTicketHandoverKeepsTheAccountName(t *testing.T) {
	for choice, want := range map[string]string{toColleague + "departmenthead": "departmenthead", toDepartment: ""} {
		got := ticketHandovers(&http.Request{PostForm: url.Values{ticketField(7): {choice}}})
		if len(got) != 1 || got[0].To != want {
			t.Errorf("%q: got %+v, want one handover to %q", choice, got, want)
		}
	}
}
