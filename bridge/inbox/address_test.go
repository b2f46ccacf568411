// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestFollowUpFromAnotherSpellingOfTheAddress(t *testing.T) {
	for _, tc := range []struct{ first, second, want string }{
		{"jo@bücher.test", "jo@xn--bcher-kva.test", "jo@bücher.test"},
		{`"jo"@patron.test`, "Lind, Jo <jo@patron.test>", "jo@patron.test"},
		{`"jo lind"@patron.test`, `<"jo\ lind"@patron.test>`, `jo\x{20}lind@patron.test`},
	} {
		r := newRig(t)
		for _, raw := range []string{
			patronEmail("1", "Is it in?", "From: "+tc.first),
			patronEmail("2", "And now?", "From: "+tc.second, "In-Reply-To: <1@patron.test>"),
		} {
			result, err := r.inbox.Receive(t.Context(), Envelope{Mailbox: "smtp"}, strings.NewReader(raw))
			if err != nil {
				t.Fatal(err)
			}

			e := r.desk.Entries(result.Ticket)[result.Entry-1]
			if result.Ticket != 1 || e.Email != tc.want || e.Held != desk.NotHeld {
				t.Errorf("got ticket %d from %s, held %q, want ticket 1 from %s", result.Ticket, e.Email, e.Held, tc.want)
			}
		}
	}
}
