// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestOnlyFirmEvidenceLeavesTicketAlone(t *testing.T) {
	const generated = "Auto-Submitted: auto-generated\n"
	for header, wantOpen := range map[string]bool{
		"Precedence: bulk": true,
		"Precedence: junk": true,
		"List-Id: <it.campus.test>\nPrecedence: list":          true,
		"List-Unsubscribe: <https://crm.test/u>":               true,
		"Subject: Out of office: can you renew it?":            true,
		"Subject: Automatic reply: Renewals\nPrecedence: bulk": true,
		"Return-Path: <>": true,
		generated + "X-Auto-Response-Suppress: All": true,

		"Auto-Submitted: auto-replied":                                  false,
		"X-Autoreply: yes":                                              false,
		"Precedence: auto_reply":                                        false,
		"Return-Path: <>\nSubject: Out of office":                       false,
		generated + "Return-Path: <>":                                   false,
		generated + "Subject: Automatic reply: Renewals":                false,
		generated + "X-MS-Exchange-Inbox-Rules-Loop: alice@patron.test": false,
	} {
		t.Run(header, func(t *testing.T) {
			fields := strings.Split(header, "\n")
			r := newRig(t)
			ticket := r.take(patronEmail("1", "May I renew?")).Ticket
			r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Yes."})

			result := r.take(patronEmail("2", "And the atlas?", append(fields, "In-Reply-To: <1@patron.test>")...))
			state := r.desk.Tickets()[0].State
			if result.Ticket != ticket || (state == desk.TicketOpen) != wantOpen {
				t.Errorf("follow-up: got ticket %d, %s; want ticket %d, open = %t", result.Ticket, state, ticket, wantOpen)
			}

			r = newRig(t)
			r.take(patronEmail("1", "May I renew?", fields...))
			if got := r.desk.Tickets()[0]; got.State != desk.TicketNew || got.Acked {
				t.Errorf("first email: got %s, acknowledged = %t; want new and no acknowledgement", got.State, got.Acked)
			}
		})
	}
}
