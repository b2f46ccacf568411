// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"encoding/base64"
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

func TestFAQExportForSpreadsheets(t *testing.T) {
	const button = "/faqs/export/faqs.csv?spreadsheet=1"
	lena := stafftest.NewLibrary(t).As("lena")
	answer := "![Plan](data:image/png;base64," + base64.StdEncoding.EncodeToString(webtest.Picture(20)) + ")"
	lena.Upload("/import/faqs", "", "f.txt", "# Where?\n"+answer, "do", "import").AssertContains(t, http.StatusOK, "1 new")

	if !strings.Contains(lena.Get("/faqs").Body, button) {
		t.Errorf("the FAQs page does not link to %s", button)
	}
	if plain := lena.Get("/faqs/export/faqs.csv").Body; !strings.HasPrefix(plain, "question,") || !strings.Contains(plain, "base64") {
		t.Errorf("got %q, want the picture and no BOM", plain)
	}

	file := lena.Get(button).Body
	if !strings.HasPrefix(file, "\ufeffquestion,") || strings.Contains(file, "base64") {
		t.Errorf("got %q, want a BOM and no embedded picture", file)
	}
	lena.Get(lena.Upload("/import/faqs", "", "f.csv", file).Location()).AssertContains(t, http.StatusOK, "Unchanged 1", "Warnings 0")

	other := stafftest.NewLibrary(t).As("lena")
	other.Get(other.Upload("/import/faqs", "", "f.csv", file).Location()).AssertContains(t, http.StatusOK, "is not on this desk")
}
