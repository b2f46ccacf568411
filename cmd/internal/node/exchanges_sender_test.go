// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

func TestExchangeNoteLabels(t *testing.T) {
	const remark = "he owes 80 pounds."
	isNote := func(name string, e email) exchange {
		return exchange{name, nil, steps{alone, anaEmails(e), sentTo(), getsNothing(ana), ticketHas(desk.EntryNote, remark)}}
	}

	runExchanges(t, []exchange{
		isNote("brackets", email{text: "[Internal note] " + remark}),
		isNote("colon", email{program: gmail, text: "Internal: " + remark}),
		isNote("hyphen under a banner", email{text: behindGateway("Note - " + remark)}),
		reachesJon("ordinary word", email{text: "Internal post takes a day."}),
	})
}

// switchAccount enables or disables the mail account of an address.
func switchAccount(address string, off bool) step {
	return func(d *exchangeDesk) {
		all := recordsOf[desk.MailAccount](d.agingDesk)
		a := all[slices.IndexFunc(all, func(a *desk.MailAccount) bool { return a.Address == address })]
		a.Off = off
		d.as("admin", &desk.SetMailAccount{Account: *a})
	}
}

func TestDisabledLibraryAccountKeepsRepliesQueued(t *testing.T) {
	d := newExchangeDesk(t, onPage)
	d.addDepartment(desk.Department{ID: "archives", Name: "Archives"}, theArchives)
	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{department}}})
	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "south", Name: "South", Departments: []string{"archives"}}})
	d.admin("staff password", adminapi.PasswordArgs{Account: "admin", Password: adminPassword})
	alone(d)

	// The node caches its accounts for a second, so the reply is held until after a restart.
	inOrder(setting("clock.mail_hold", "10m"), switchAccount(theDesk, true), replyBoxShows("stays queued"))(d)
	anaTypes(anasAnswer)(d)
	anaTypes("!send", wording.QueuedWithoutAccount)(d)
	d.advance(11 * time.Minute)

	d.waitInStatus("The mail account of " + theDesk + " is disabled, and patrons are waiting for 1 email")
	d.awaitReplies(jon + " deferred")
	pageShows(wording.QueuedWithoutAccount)(d)
	d.assertPhrases("the Outbox", d.browsers["ana"].page("/outbox", nil), "mail account is disabled", "mail account is enabled")
	sentTo()(d)

	switchAccount(theDesk, false)(d)
	d.awaitReplies(jon + " sent")
	if got := d.lastEmailTo(jon, 0).FromAddress().Addr; got != theDesk {
		t.Errorf("From = %s, want %s", got, theDesk)
	}
}
