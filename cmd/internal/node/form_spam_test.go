// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestFormSpamIsBlockedAndDeleted(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	seller := d.newPatron(notKept)
	post := func(text string) {
		seller.postWithFile("/form/"+department+"?hosted=1", map[string]string{"email": "sales@patron.test", "question": text})
	}

	post("Cheap Zanzitoner")
	d.staffPage("/tickets/1/spam", url.Values{})
	post("More Zanzitoner")

	page := d.staffPage("/tickets/1", nil)
	for _, want := range []string{"More Zanzitoner", "form are filed here too"} {
		if !strings.Contains(page, want) {
			t.Errorf("got a ticket page without %q", want)
		}
	}

	d.waitForDelivery()
	d.advance(92 * 24 * time.Hour)
	d.must(d.node.PurgeNow(t.Context()))
	d.must(testenv.Poll(func() error {
		if got := d.verify("Zanzitoner"); len(got) > 0 {
			return fmt.Errorf("after retention: got the text in %q, want it nowhere", got)
		}
		return nil
	}))
	d.assertConsistent()
}

func TestSubscriberIsEmailedAboutAssignment(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.newPatron(notKept).askByForm()
	d.subscribeToQueue()
	d.staffPage("/tickets/1/assign", url.Values{"to": {"eli"}})

	testenv.Eventually(t, "Eli is notified", func() bool {
		return slices.ContainsFunc(recordsOf[desk.MailOut](d), func(m *desk.MailOut) bool {
			return slices.Contains(m.To, "eli@staff.test") && strings.Contains(string(m.Body), "Ticket 1 was assigned to you")
		})
	})
}
