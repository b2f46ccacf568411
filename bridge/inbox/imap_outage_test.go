// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"fmt"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mailtest"
)

// pollOnce does what Run does for one connection, without waiting.
func pollOnce(t *testing.T, m *Mailbox) {
	t.Helper()
	c, err := m.dial(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.close()

	cur, err := m.openFolder(t.Context(), c)
	if err == nil {
		err = m.receiveAll(t.Context(), c, cur)
	}
	if err != nil {
		m.connectionFailed(err)
	}
}

func TestOutageIsNotBlamedOnMessages(t *testing.T) {
	for _, refusal := range []*imap.Error{
		{Type: imap.StatusResponseTypeBye, Text: "[OVERQUOTA] Slow down."},
		{Type: imap.StatusResponseTypeNo, Text: "Something went wrong."},
		{Type: imap.StatusResponseTypeNo, Code: imap.ResponseCodeUnavailable, Text: "Later."},
	} {
		for _, mails := range []struct{ earlier, waiting int }{{0, 1}, {1, 3}} {
			t.Run(fmt.Sprint(refusal.Text, mails), func(t *testing.T) {
				h := newHosted(t, mailtest.StartGmail)
				h.assertPass(0, 0)
				h.site.Drop(hostedAddress, "", questions("earlier", mails.earlier)...)
				h.assertPass(mails.earlier, 0)

				h.site.Refuse("FETCH BODY", refusal)
				h.site.Drop(hostedAddress, "", questions("waiting", mails.waiting)...)
				m := NewMailbox(h.cfg, h.inbox)
				pollOnce(t, m)
				began := m.Health().Since

				for range 20 {
					h.desk.Advance(6 * time.Minute)
					pollOnce(t, m)
					if got := m.Health(); got.Why == "" || !got.Since.Equal(began) {
						t.Fatalf("health = %+v, want one problem since %v", got, began)
					}
				}

				h.site.Refuse("FETCH BODY", nil)
				h.desk.Advance(quarantineTime)
				pollOnce(t, m)
				h.filed(folderDone, mails.earlier+mails.waiting)
				if got := m.Health(); got.Why != "" {
					t.Errorf("health after the outage = %+v, want no problem", got)
				}
			})
		}
	}
}

func TestEmptyBodiesAreFetchedAgain(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.assertPass(0, 0)
	h.site.Drop(hostedAddress, "", questions("waiting", 3)...)

	h.site.BlankBodies(hostedAddress, true)
	pollOnce(t, NewMailbox(h.cfg, h.inbox))

	h.site.BlankBodies(hostedAddress, false)
	h.desk.Advance(quarantineTime)
	h.assertPass(3, 0)
}
