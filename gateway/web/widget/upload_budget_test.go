// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

func TestUploadBudgetIgnoresAnnouncedSize(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{NetworkFiles: 10, AllFiles: 10}})
	number, path, token := h.openClaimed()

	for _, target := range []string{path + "/files", "/form/reference"} {
		r := httptest.NewRequestWithContext(t.Context(), post, "http://localhost"+target, strings.NewReader("--"))
		r.ContentLength = desk.MaxFile
		r.Header.Set("Content-Type", formType)
		r.Header.Set("Authorization", "Bearer "+token)
		w := httptest.NewRecorder()
		h.services[0].server.Handler().ServeHTTP(w, r)
		assertStatus(t, target, httpResult{status: w.Code, body: w.Body.Bytes()}, 400)
	}

	for i := range 15 {
		assertStatus(t, "small file", h.upload(fmt.Sprint(number), token, fmt.Sprint(i), "a.txt", "x"), 201)
	}
}

func TestCampusCannotDrainUploadBudget(t *testing.T) {
	budget := newUploadBudget(Limits{}.withDefaults())
	campus := web.Network{Key: "campus", Share: web.CampusLimits, Campus: true}

	files := 0
	for budget.take(campus, desk.MaxFile>>10) == nil {
		files++
	}

	if files != 250 {
		t.Errorf("the campus sent %d files of 10 MB, want 250", files)
	}
	if err := budget.take(web.Network{Key: "home", Share: 1}, desk.MaxFile>>10); err != nil {
		t.Errorf("another network: got %v, want no error", err)
	}
}
