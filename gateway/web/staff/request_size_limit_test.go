// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestPublicRoutesRejectLargeBodies(t *testing.T) {
	l := stafftest.NewLibrary(t)
	fields := []string{"a", strings.Repeat("x", 30<<10), "b", strings.Repeat("x", 30<<10), "c", strings.Repeat("x", 5<<10)}

	for _, rt := range l.Pages.Routes() {
		if rt.MinRole != anybody || rt.Method != http.MethodPost {
			continue
		}
		if got := l.Visit().Post(rt.Path, fields...).Status; got != http.StatusRequestEntityTooLarge {
			t.Errorf("POST %s: got %d, want 413", rt.Path, got)
		}
	}
}
