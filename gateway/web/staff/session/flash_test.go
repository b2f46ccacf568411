// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestFlash(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("lena")
	v.PostBlankAndFollow("/replies", "name", "hello", "text", "Hello!").AssertContains(t, http.StatusOK, "“hello” is saved")
	if p := v.Get("/replies"); strings.Contains(p.Text(), "” is saved.") {
		t.Error("the flash message is shown twice")
	}

	for _, bad := range []string{"", "!", "Kw", "LTxzY3JpcHQ-", strings.Repeat("QUFB", 400), "_w"} {
		v.Cookies["__Host-refdesk-flash"] = &http.Cookie{Name: "__Host-refdesk-flash", Value: bad}
		if p := v.Get("/replies"); p.Status != http.StatusOK || strings.Contains(p.Body, "<script>") {
			t.Errorf("flash %q: status = %d, want 200 and no script element", bad, p.Status)
		}
	}
}
