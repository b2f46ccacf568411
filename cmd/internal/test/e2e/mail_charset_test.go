// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/smtp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
)

func TestTicketSaysThatCharactersMayBeWrong(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))

	for i, charset := range []string{"windows-1252", "utf-8"} {
		raw := fmt.Sprintf("From: mia@patron.test\r\nTo: help@localhost\r\nSubject: Fee %d\r\nMessage-ID: <%d@patron.test>\r\n"+
			"Content-Type: text/plain; charset=%s\r\n\r\nIs it \xa35 or \xa31%d?\r\n", i, i, charset, i)
		if err := smtp.SendMail(r.SMTP, nil, "mia@patron.test", []string{"help@localhost"}, []byte(raw)); err != nil {
			t.Fatal(err)
		}

		want := fmt.Sprintf("Is it £5 or £1%d?", i)
		r.Until("the ticket", func() error {
			staff.Do(chromedp.Navigate(fmt.Sprint(r.Staff, "/tickets/", i+1)))
			if got := staff.try(`document.querySelector(".letter")?.textContent.trim() ?? ""`); got != want {
				return fmt.Errorf("got %q, want %q", got, want)
			}
			return nil
		})

		noted := strings.Contains(staff.try(`document.body.innerText`), "Some characters may be wrong")
		if want := charset == "utf-8"; noted != want {
			t.Errorf("%s: got a note: %t, want %t", charset, noted, want)
		}
	}
}
