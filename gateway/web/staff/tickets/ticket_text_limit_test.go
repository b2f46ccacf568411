// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Long non-ASCII replies and notes are accepted. Text over the byte limit is rejected and returned in
// the form.
func TestLongTexts(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Расскажите, пожалуйста.")
	ana := l.As("ana")
	russian := strings.Repeat("Книга у нас.\n", 1100) // 13,200 letters
	ana.PostAndFollow(stafftest.TicketURL(n)+"/reply", "key", "long-0001", "text", russian).AssertContains(t, http.StatusOK, "Your answer is on its way.")
	ana.PostAndFollow(stafftest.TicketURL(n)+"/note", "key", "long-0002", "text", russian).AssertContains(t, http.StatusOK, "Internal note added.")
	entries := l.Entries(n)

	for _, e := range entries[len(entries)-2:] {
		if e.Text != strings.TrimSpace(russian) {
			t.Errorf("%s: stored %d bytes, want all %d apart from surrounding space", e.Kind, len(e.Text), len(russian))
		}
	}

	for name, text := range map[string]string{"a little too long": strings.Repeat("Книга у нас. ", 1500), "far too long": strings.Repeat("Книга у нас.\n", 5000)} {
		p := ana.Post(stafftest.TicketURL(n)+"/note", "key", "long-0003", "text", text)
		p.AssertContains(t, http.StatusRequestEntityTooLarge, "This text is too long.", "16,000 in Greek or Russian", "Your text has been kept.", "Send again")
		if !strings.Contains(p.Body, strings.TrimSpace(text)) {
			t.Errorf("%s: the rejected form lost its text", name)
		}
	}

	if got := len(l.Entries(n)); got != len(entries) {
		t.Errorf("%d entries, want %d", got, len(entries))
	}
	l.Do("ana", &desk.AddNote{Ticket: n, Text: strings.Repeat("я", desk.MaxBody/2)})
}
