// SPDX-License-Identifier: Apache-2.0

package savedreplies_test

import (
	"net/http"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestTagsAndStatus(t *testing.T) {
	ana := stafftest.NewLibrary(t).As("ana")
	save := func(pairs ...string) stafftest.Page {
		return ana.PostBlankAndFollow("/replies", append([]string{"name", "done", "text", "Renewed."}, pairs...)...)
	}

	save("tags", " loans,, fines ", "status", "closed").AssertContains(t, http.StatusOK, "is saved")
	for status, want := range map[string]string{"closed": "can only keep the ticket open", "new": "choose a status"} {
		ana.PostBlank("/replies", "name", "done", "text", "Soon.", "tags", "", "status", status, "holding", "1").
			AssertContains(t, http.StatusUnprocessableEntity, want)
	}

	// A form without the fields keeps them.
	if got := save().Value("tags"); got != "loans, fines" {
		t.Errorf("got tags %q, want loans, fines", got)
	}
	if got := save("tags", "").Value("tags"); got != "" {
		t.Errorf("got tags %q, want none", got)
	}
}
