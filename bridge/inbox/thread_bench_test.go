// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk/desktest"
)

// BenchmarkLongThread receives emails into one ticket. Each is compared with all the earlier ones.
func BenchmarkLongThread(b *testing.B) {
	for _, quotes := range []bool{false, true} {
		for _, count := range []int{20, 200} {
			b.Run(fmt.Sprintf("quotes=%t/emails=%d", quotes, count), func(b *testing.B) {
				for b.Loop() {
					receiveThread(b, count, quotes)
				}
			})
		}
	}
}

func receiveThread(b *testing.B, count int, quotes bool) {
	d := mailtest.NewDesk(b)
	ib := New(Config{Node: "n0", Domain: "desk.test", Keys: keys(b), Dir: b.TempDir(), Now: d.Now}, d, &desktest.Blobs{})

	quote := ""
	for i := range count {
		text := strings.Repeat(fmt.Sprintf("Is volume %d of the atlas on the shelf, and may I take photos of it?\n", i), 8)
		message := patronEmail(fmt.Sprint(i), text+"\n-- \nAlice Moor\n"+quote, "In-Reply-To: <0@patron.test>")
		result, err := ib.Receive(b.Context(), Envelope{Mailbox: "smtp"}, strings.NewReader(message))
		if err != nil || result.Ticket != 1 {
			b.Fatalf("got ticket %d, %v, want ticket 1", result.Ticket, err)
		}

		if quotes {
			quote = "\nOn 5 Oct 2026, at 09:10, Alice Moor <alice@patron.test> wrote:\n> " + strings.ReplaceAll(text, "\n", "\n> ")
		}
	}
}
