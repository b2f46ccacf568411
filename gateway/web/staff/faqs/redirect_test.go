// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestStaffHostRedirectsToHelpCentre(t *testing.T) {
	const want = "https://chat.desk.example/faq?q=maps"
	if got := stafftest.NewLibraryWithChatURL(t).As("ana").Get("/faq?q=maps").Location(); got != want {
		t.Errorf("Location = %q, want %q", got, want)
	}
}
