// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// receiveLate ingests a text that the gateway received some time ago.
func (d smsDesk) receiveLate(text string, ago time.Duration) {
	x := incomingSMS(patronPhone, text)
	x.Sent = d.store.Now().Add(-ago)
	x.Confirmation = "Text START."
	d.do(x)
}

func TestOptOutIsConfirmedOnce(t *testing.T) {
	for _, stop := range []string{"Cancel", "stop 🙏🏽", "«STOP»", "¡Stop, ❤️"} {
		d := newSMSDesk(t)
		d.receiveLate(stop, 0)
		d.receiveLate(stop, 0)
		d.receiveLate("When do you open?", 0)
		d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "At 9."}, desk.FieldSMSOptOut)

		queue := d.queue()
		if len(queue) != 1 {
			t.Fatalf("%q: got %d texts, want one", stop, len(queue))
		}
		d.assertEqual(stop, d.claim(queue[0].Ref), desk.OutClaimed)
	}
}

func TestTwilioOptOutIsConfirmedOnlyIfLoose(t *testing.T) {
	for stop, want := range map[string]int{"STOP": 0, " Cancel\n": 0, "Cancel?": 1, "opt out": 1, "Stop.": 1} {
		d := smsDesk{t, desktest.NewCurrentStore()}
		must(t, d.store.Consortium())
		number := addSMSNumber("north")
		number.Settings.Gateway = desk.SMSTwilio
		d.do(number)

		d.receiveLate(stop, 0)
		d.receiveLate(stop, 0)
		d.assertEqual(stop, len(d.queue()), want)

		for _, m := range d.queue() {
			d.claim(m.Ref)
			blocked := &desk.ReportSMS{Ref: m.Ref, Number: libraryPhone, State: desk.OutFailed, OptedOut: true}
			d.assertEqual("blocked confirmation", d.do(blocked).Value, desk.OutUndone)
			d.assertEqual("repeated report", d.do(blocked).Value, "")
		}
		d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "At 9."}, desk.FieldSMSOptOut)
	}
}

func TestStartCancelsUnsentConfirmation(t *testing.T) {
	d := newSMSDesk(t)
	d.receiveLate("STOP", 0)
	d.receiveLate("START", 0)
	d.assertEqual("confirmation", d.claim(d.queue()[0].Ref), desk.OutUndone)
}

func TestLateTextsFollowGatewayTime(t *testing.T) {
	d := newSMSDesk(t)
	d.receiveLate("START", time.Minute)
	d.receiveLate("Hello", 3*time.Minute)
	d.receiveLate("STOP", 2*time.Minute)
	d.assertEqual("reply after a late STOP", d.claim(d.reply(1)), desk.OutClaimed)
	d.receiveLate("Unanswered", time.Hour)

	ticket := d.ticket(1)
	got, err := desk.Get(t.Context(), d.store, byNode, func(r desk.Reader) (texts []string) {
		for _, e := range r.Thread(ticket, desk.PageRequest{Limit: 10}).Rows {
			texts = append(texts, e.Text)
		}
		return texts
	})
	must(t, err)
	d.assertEqual("newest first", got, "[Unanswered Yes. START STOP Hello]")
}

func TestAliasKeepsTicketAndOptOut(t *testing.T) {
	d := newSMSDesk(t)
	national := incomingSMS("07700900371", "STOP")
	d.do(national)

	x := incomingSMS(patronPhone, "Hello")
	x.Aliases = []desk.PhoneAlias{{Phone: national.Phone, Hash: national.PhoneHash}}
	d.assertEqual("ticket", d.do(x).Ticket, 1)
	d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "Hello"}, desk.FieldSMSOptOut)

	d.receive("START")
	d.assertEqual("after START", d.claim(d.reply(1)), desk.OutClaimed)
	d.assertEqual("state", d.ticket(1).State, desk.TicketPending)
}
