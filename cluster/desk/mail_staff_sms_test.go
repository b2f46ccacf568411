// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestEmailedReplyToSMSTicketIsReported(t *testing.T) {
	notSent := []string{"ana not-sent" + string(desk.NotSentSMS)}
	for _, tc := range []struct {
		name         string
		proven, note bool
		from         string
		wantWhy      desk.NotSentReason
		wantNotices  []string
	}{
		{"authenticated", true, false, anasAddress, desk.NotSentSMS, notSent},
		{"unauthenticated", false, false, anasAddress, desk.NotSentUnverified, notSent},
		{"meant as a note", false, true, anasAddress, desk.NotSentUnverified, nil},
		{"from a stranger", false, false, "eve@patron.test", desk.NotSentSender, []string{"ana not-sent" + string(desk.NotSentOtherAddress)}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := newStaffShop(t)
			must(t, s.Admin(addSMSNumber("reference")))
			n := s.do(node, incomingSMS(patronPhone, "Open today?")).Ticket

			x := s.answerTo(n)
			x.Proven = tc.proven
			x.Note = tc.note
			x.Mail.From = tc.from
			s.do(node, x)

			if e := s.last(n); e.Kind != desk.EntryNote || e.What != string(tc.wantWhy) || e.Text != x.Mail.Text {
				t.Errorf("got %+v, want the text in a note marked %s", e, tc.wantWhy)
			}
			if got := s.notices(); !slices.Equal(got, tc.wantNotices) {
				t.Errorf("got notices %v, want %v", got, tc.wantNotices)
			}
		})
	}
}
