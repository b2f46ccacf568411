// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"regexp"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// An import without a staff column stores such answers too.
func TestAnswerWithoutAuthorIsByStaff(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Where is the atlas?")
	l.DoAsAdmin(&desk.ReplyTicket{Ticket: n, Text: "Upstairs."})

	text := l.As("ana").Get(fmt.Sprintf("/tickets/%d", n)).Text()
	if !regexp.MustCompile(`(?s)Where is the atlas.* Staff .*Upstairs\.`).MatchString(text) {
		t.Errorf("got %q, want the answer under Staff", text)
	}
}
