// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"github.com/emersion/go-smtp"

	"refdesk/cluster/lib/testenv"
)

// The desk cannot tell an out-of-office reply from a voicemail or an automatic forward.
func TestAutomaticEmailCountsAsAQuestion(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.emailQuestions("maps")

	client, err := smtp.Dial(d.cfg.Mail.Listen)
	d.must(err)
	defer client.Close()

	const message = "From: kim@patron.test\nAuto-Submitted: auto-replied\nSubject: Out of office\n\nBack on Monday.\n"
	d.must(client.SendMail("kim@patron.test", []string{department + "@desk.test"}, strings.NewReader(message)))

	d.assertShows(d.staffPage("/figures.csv?table=summary", nil), "Questions,2,", "Tickets,2,")
}
