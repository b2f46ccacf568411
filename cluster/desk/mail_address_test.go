// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

// writeWith ingests an email that has an OtherAddress.
func (s *testStore) writeWith(from string, other desk.OtherAddress) desk.Result {
	s.t.Helper()
	s.mail++
	return s.do(node, &desk.IngestMail{
		Group:      "help",
		Department: "reference",
		DedupeKey:  fmt.Sprint(s.mail),
		From:       from,
		Subject:    "Renewals",
		Text:       fmt.Sprint("Question ", s.mail),
		BodyHash:   fmt.Sprint(s.mail),
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Others:     []desk.OtherAddress{other},
	})
}

// TestSuggestedAddressNeedsSelection: an office forwards a question. Its author gets no reply unless
// staff select her address. She then becomes the requester, and the reply ends the wait.
func TestSuggestedAddressNeedsSelection(t *testing.T) {
	office := "office@college.test"
	mara := "mara@patron.test"
	for name, tc := range map[string]struct {
		answer       desk.ReplyTicket
		gets, people []string
	}{
		"nobody decides":    {desk.ReplyTicket{}, []string{office}, []string{"+" + office, mara}},
		"both are ticked":   {desk.ReplyTicket{To: []string{office, mara}}, []string{mara, office}, []string{"+" + mara, "+" + office}},
		"she alone is":      {desk.ReplyTicket{To: []string{mara}}, []string{mara}, []string{"+" + mara, office}},
		"she is only asked": {desk.ReplyTicket{To: []string{mara}, Cc: []string{mara}}, []string{mara}, []string{"+" + office + "?", mara}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			n := s.writeWith(office, desk.OtherAddress{Kind: desk.AddressForwarded, Email: mara, Name: "Mara"}).Ticket
			s.expectPeople(n, "+"+office+"?", mara)
			tc.answer.Ticket = n
			tc.answer.Text = "Yes."
			sent := s.do(ana, &tc.answer)

			s.view(ana, func(r desk.Reader) {
				if to := must1(r.Entry(n, sent.Entry)).Recipients; !slices.Equal(to, tc.gets) {
					t.Errorf("it goes to %v, want %v", to, tc.gets)
				}
			})
			s.expectPeople(n, tc.people...)
		})
	}
}

// TestSharedAddressIsNoIdentity: patrons who share a From address are told apart by their reply addresses.
func TestSharedAddressIsNoIdentity(t *testing.T) {
	s := newTestStore(t)
	const service = "hello@service.test"
	of := func(addr string) uint64 {
		return s.writeWith(service, desk.OtherAddress{Kind: desk.AddressReplyTo, Email: addr}).Ticket
	}

	unknown := func() uint64 {
		return s.writeWith(service, desk.OtherAddress{Kind: desk.AddressForm, Email: service}).Ticket
	}

	spam := of("seller@spam.test")
	nameless := unknown()
	s.do(ana, &desk.MarkSpam{Ticket: spam})
	s.do(ana, &desk.MarkSpam{Ticket: nameless})
	if n := of("seller@spam.test"); n != spam {
		t.Errorf("the seller's next mail is in ticket %d", n)
	}

	mara := of("mara@patron.test")
	other := unknown()
	s.expectOn("", mara, other)
	if n := s.receiveMail("seller@spam.test", desk.AuthPass, nil).Ticket; n == spam {
		t.Error("whose address a spammer gave is taken for them")
	}

	s.view(ana, func(r desk.Reader) {
		if also := r.OtherOpenTickets(must1(r.Ticket(other))); len(also) > 0 {
			t.Errorf("a form has other open tickets: %v", numbers(also))
		}
	})
}

func TestIsNoReplyAddress(t *testing.T) {
	for addr, want := range map[string]bool{
		"noreply@a.test": true, "No-Reply+17@a.test": true, "forms-receipts-noreply@a.test": true, "do_not_reply@a.test": true, "mailer-daemon@a.test": true,
		"bruno.reply@a.test": false, "anna@noreply.test": false, "bouncer@a.test": false, "": false,
	} {
		if got := desk.IsNoReplyAddress(addr); got != want {
			t.Errorf("IsNoReplyAddress(%q) = %v, want %v", addr, got, want)
		}
	}
}
