// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const libraryPhone = "+12025550100"

func (s *simulation) setSMSNumber() desk.Command {
	return &desk.SetSMSNumber{
		Settings: desk.SMSSettings{
			Number:     libraryPhone,
			Display:    libraryPhone,
			Gateway:    oneOf(s, desk.SMSTwilio, desk.SMSKannel),
			Department: s.department(),
			DailyCap:   oneOf[uint64](s, 2, 500, 500),
			AutoReply:  maybe(s, desk.DefaultSMSReply),
		},
		Sealed: s.blob(),
		New:    len(matching[desk.SMSNumber](s, nil)) == 0,
	}
}

func (s *simulation) incomingSMS(from person, text string) *desk.IngestSMS {
	national := "0" + from.phone[min(3, len(from.phone)):]
	return &desk.IngestSMS{
		Number:    libraryPhone,
		ID:        s.newID(),
		Phone:     from.phone,
		PhoneHash: desktest.FileHash(from.phone),
		Text:      text,
		Sent:      s.now,

		Aliases:      []desk.PhoneAlias{{Phone: national, Hash: desktest.FileHash(national)}},
		Confirmation: "Text START to get replies again.",
	}
}

func (s *simulation) outgoingSMS(states ...desk.MailState) desk.SMSOut {
	return pick(s, func(m *desk.SMSOut) bool { return slices.Contains(states, m.State) })
}

func (s *simulation) smsGenerators() []generator {
	return []generator{
		{2, byAdmin, s.setSMSNumber},
		{1, byAdmin, func() desk.Command { return &desk.RemoveSMSNumber{Number: libraryPhone} }},
		{6, byNode, func() desk.Command {
			text := s.incomingSMS(oneOf(s, people[0], s.person), oneOf(s, s.text(), s.text(), s.text(), "STOP", "START"))
			text.Incomplete = s.chance(10)
			text.Files = s.mailFiles()
			if len(text.Files) > 0 {
				text.Blob = s.newHash()
			}
			return text
		}},
		{4, byStaff, func() desk.Command {
			return &desk.ReplyTicket{Ticket: pick(s, (*desk.Ticket).BySMS).Number, Text: s.text(), State: s.ticketState()}
		}},
		{5, byNode, func() desk.Command {
			m := s.outgoingSMS(desk.OutQueued, desk.OutDeferred)
			if !s.noTarget {
				s.wait(undoPeriod)
			}
			return &desk.ClaimSMS{Ref: m.Ref, Tries: m.Tries}
		}},
		{6, byNode, func() desk.Command {
			m := s.outgoingSMS(desk.OutClaimed, desk.OutSent, desk.OutUnconfirmed)
			state := oneOf(s, desk.OutSent, desk.OutDelivered, desk.OutDeferred, desk.OutUnconfirmed, desk.OutFailed)
			return &desk.ReportSMS{
				Ref:       m.Ref,
				Number:    m.Number,
				Tries:     m.Tries,
				State:     state,
				GatewayID: maybe(s, s.newID()),
				Why:       maybe(s, "carrier error"),
				OptedOut:  state == desk.OutFailed && s.chance(20),
				Explained: state == desk.OutFailed && s.chance(50),
				AtGateway: state == desk.OutSent && s.chance(30),
				Blocked:   state == desk.OutFailed && s.chance(20),
			}
		}},
	}
}
