// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// A person's post to a mailing list awaits a reply, which goes to the list only if staff select it.
func TestMailingListPost(t *testing.T) {
	const (
		list    = "To: hist@groups.test\nList-Id: Historians <hist.groups.test>\nPrecedence: list\n"
		back    = "Reply-To: hist@groups.test\n"
		post    = "List-Post: <mailto:hist@groups.test>\n"
		via     = list + "From: \"Max via Historians\" <hist@groups.test>\n"
		checked = "Authentication-Results: desk.test; dmarc=pass header.from=home.test\n"
	)
	for name, tc := range map[string]struct {
		head, to string
		waits    bool
	}{
		"moved to Cc":             {via + back + "Cc: Bob <bob@else.test>, Max <max@home.test>", "max@home.test", true},
		"moved to Reply-To":       {via + "Reply-To: hist@groups.test, Max <max@home.test>", "max@home.test", true},
		"named by X-MailFrom":     {via + back + "X-MailFrom: max@home.test", "max@home.test", true},
		"somebody else in Cc":     {via + back + "Cc: Bob <bob@else.test>", "", true},
		"in their own name":       {checked + list + back + "From: Lou <lou@home.test>", "lou@home.test", true},
		"with List-Post":          {checked + list + post + "From: Lou <lou@home.test>", "lou@home.test", true},
		"an announcement":         {list + "List-Post: NO\nFrom: Lou <lou@home.test>", "lou@home.test", false},
		"a newsletter":            {"List-Id: <news.shop.test>\nPrecedence: list\nFrom: news@shop.test\nReply-To: news@shop.test", "news@shop.test", false},
		"the list's own notice":   {list + post + "From: Historians <hist@groups.test>", "", false},
		"a robot":                 {list + post + "From: Max <notifications@forge.test>", "notifications@forge.test", false},
		"a robot behind the list": {via + "X-Original-From: noreply@shop.test", "", false},
		"an absence":              {list + post + "Auto-Submitted: auto-replied\nFrom: lou@home.test", "lou@home.test", false},
		"the desk's own mail":     {via + "X-Original-From: help@desk.test", "", false},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			result := r.take(patronEmail("1", "What do I owe?", strings.Split(tc.head, "\n")...))
			ticket, mails := r.ticket(result.Ticket)
			if waits := len(ticket.Waiting) > 0; waits != tc.waits || (ticket.Unread > 0) != tc.waits || mails > 0 {
				t.Errorf("waits %v, %d unread, %d mails go out", waits, ticket.Unread, mails)
			}

			goesTo := func(when string) {
				r.desk.Read(func(rd desk.Reader) error {
					now, errTicket := rd.Ticket(result.Ticket)
					to := rd.DefaultReplyRecipients(now)
					if got := strings.Join(to, " "); got != tc.to {
						t.Errorf("%s an answer goes to %q, want %q", when, got, tc.to)
					}
					return errTicket
				})
			}

			goesTo("at first")
			if tc.waits {
				r.staff(&desk.ReplyTicket{
					Ticket: result.Ticket,
					Text:   "For all.",
					To:     strings.Fields(tc.to + " hist@groups.test"),
				})
				goesTo("after one to the group")
			}
		})
	}
}
