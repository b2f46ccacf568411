// SPDX-License-Identifier: Apache-2.0

package people_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// Admins link staff to JIDs on the library's XMPP server, individually or by domain, and the pages
// show each link's status.
func TestAddressOnTheLibrarysServer(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Connect.Library = "library.example" })
	v := l.As("rosa")
	v.Get("/people/ana").AssertContains(t, http.StatusOK, "On the library’s XMPP server", "They aren’t connected", "can read what patrons write")
	l.As("ana").Get("/devices").AssertContains(t, http.StatusOK, "ask an admin to connect you")
	for _, wrong := range []string{"ana", "library.example", "ana@library.example/pc", "a na@library.example"} {
		p := v.Post("/people/ana/address", "address", wrong)
		p.AssertContains(t, http.StatusUnprocessableEntity, "Enter a JID such as")
		if p.Value("address") != wrong {
			t.Errorf("the rejected form lost the JID %q", wrong)
		}
	}
	v.PostAndFollow("/people/ana/address", "address", "A.Lima@Library.example").AssertContains(t, http.StatusOK, "Chats ring for Ana Lima at a.lima@library.example.")
	v.Post("/people/ben/address", "address", "a.lima@library.example").AssertContains(t, http.StatusUnprocessableEntity, "already uses that JID")
	l.DoAsAdmin(&desk.RecordSubscription{Account: "ana", Address: "a.lima@library.example", Subscription: desk.Subscribed})
	v.Get("/people/ana").AssertContains(t, http.StatusOK, "Chats ring there while they are online")
	l.As("ana").Get("/devices").AssertContains(t, http.StatusOK, "a.lima@library.example", "accept the contact request of desk@chat.desk.example")
	v.PostAndFollow("/people/ana/address", "address", "").AssertContains(t, http.StatusOK, "at ana@library.example.", "yet to accept")

	// A staff member who has written from that JID is listed on the Staff page for confirmation.
	for _, account := range []string{"ben", "lena"} {
		l.Do("", &desk.RecordUnlinkedJID{Account: account})
	}
	v.Get("/people").AssertContains(t, http.StatusOK, "Ben Okoro would like to get chats at ben@library.example", "Is that their account?", "people aren’t connected yet")
	v.PostAndFollow("/people/ben/address").AssertContains(t, http.StatusOK, "Chats ring for Ben Okoro at ben@library.example.")
	v.PostAndFollow("/people/lena/address", "refuse", "1").AssertContains(t, http.StatusOK, "Chats for Lena Vogt don’t go to", "isn’t their account")
	if p := v.Get("/people"); strings.Contains(p.Text(), "would like to get chats") {
		t.Error("the page still lists a pending request")
	}
	v.PostAndFollow("/settings/staff.xmpp-domain", "value", "library.example").AssertContains(t, http.StatusOK, "All staff are linked")
	v.Get("/people/tia").AssertContains(t, http.StatusOK, "yet to accept")
	v.Get("/people/lena").AssertContains(t, http.StatusOK, "isn’t their account")
	v.PostAndFollow("/settings/staff.xmpp-domain").AssertContains(t, http.StatusOK, "linked individually")
	v.Get("/people/tia").AssertContains(t, http.StatusOK, "They aren’t connected")
}
