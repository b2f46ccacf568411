// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

// The setup page suggests a helpline text until an admin saves one.
func TestHelplineIsProposed(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK, "A helpline for patrons in danger to do", "Call your emergency number")
	l.As("rosa").Get("/urgent").AssertContains(t, http.StatusOK, "This is a suggestion")
	l.As("rosa").PostAndFollow("/settings/pages.helpline", "key", "helpline-0123456789", "value", strings.Repeat("long ", 300)).AssertContains(t, http.StatusOK, "a sentence or two")
	l.As("rosa").PostAndFollow("/settings/pages.helpline", "key", "helpline-9876543210", "value", "In danger?\r\nCall 112.").AssertContains(t, http.StatusOK, "Saved.")
	l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK, "A helpline for patrons in danger done In danger? Call 112.")
}
