// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// receiveText connects an SMS number, and returns the ticket that a text to it opens.
func (r *rig) receiveText(text string) uint64 {
	const number = "+447700900100"
	r.desk.Admin(&desk.SetSMSNumber{New: true, Sealed: []byte("sealed"), Settings: desk.SMSSettings{
		Number: number, Display: number, Gateway: desk.SMSKannel, Department: "reference", DailyCap: 4,
	}})
	r.desk.Admin(&desk.IngestSMS{Number: number, ID: "1", Phone: "+447700900371", PhoneHash: strings.Repeat("ab", 32), Text: text})
	return r.desk.Tickets()[0].Number
}

func TestNoticeInvitesNoReplyThatCannotBeSent(t *testing.T) {
	for name, open := range map[string]func(*rig) uint64{
		"SMS": func(r *rig) uint64 { return r.receiveText("Open today?") },
		"no address": func(r *rig) uint64 {
			return r.desk.Staff("ana", &desk.OpenTicket{Department: "reference", Subject: "Open today?", Text: "Open today?"}).Ticket
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newQueueRig(t)
			r.staffByMail("ana@staff.example")
			ticket := open(r)
			r.desk.Admin(&desk.AssignTicket{Ticket: ticket})
			r.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})

			text := r.lastStaffMail().Text
			if !strings.HasPrefix(text, mail.StaffNoReplyHeader) || strings.Contains(text, "signature") {
				t.Errorf("got %q, want a request to answer in the ticket", text)
			}

			reply := &mail.Message{Text: "note: She phoned too.\n\n" + text}
			want := mail.StaffReply{Text: "She phoned too.", Note: true}
			if got := reply.StaffReply(ticket, mail.OwnIdentity{Keys: r.b.keys}); got != want {
				t.Errorf("got reply %+v, want %+v", got, want)
			}
		})
	}
}
