// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestPatronNameCannotPassForLink(t *testing.T) {
	for name, want := range map[string]string{"Page": "Patron: ", "page.": "Patron: ", "Page Turner": "Page Turner: "} {
		if got := WithPatronName(&desk.Chat{Name: name}, "https://other.example"); !strings.HasPrefix(got, want) {
			t.Errorf("%q: got %q, want it to start with %q", name, got, want)
		}
	}
}

func TestEntryLinksToPageIfIncomplete(t *testing.T) {
	const link = "\n[Desk] Page: https://staff.example/tickets/7"
	s := newClaimedChat(t, "Mia", "?")
	for name, c := range map[string]struct {
		entry desk.TicketEntry
		want  string
	}{
		"whole":   {desk.TicketEntry{Text: "Thanks"}, "text"},
		"file":    {desk.TicketEntry{Files: []desk.MailFile{{Name: "map.pdf"}}}, "text" + link},
		"long":    {desk.TicketEntry{Text: strings.Repeat("a", MaxEntryText+1)}, "text" + link},
		"on hold": {desk.TicketEntry{Held: desk.HeldUnknownSender}, "text" + link},
	} {
		got, err := desk.Get(t.Context(), s, desk.StaffActor("ana", ""), func(r desk.Reader) string {
			return Site("https://staff.example").WithEntryLink("text", r, 7, &c.entry)
		})
		if err != nil || got != c.want {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, c.want)
		}
	}
}
