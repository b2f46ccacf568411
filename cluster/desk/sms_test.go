// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const (
	libraryPhone = "+447700900100"
	patronPhone  = "+447700900371"
)

func addSMSNumber(department string) *desk.SetSMSNumber {
	return &desk.SetSMSNumber{New: true, Sealed: []byte("sealed"), Settings: desk.SMSSettings{
		Number: libraryPhone, Display: libraryPhone, Gateway: desk.SMSKannel, Department: department, DailyCap: 4, AutoReply: "Closed.",
	}}
}

type smsDesk struct {
	*testing.T
	store *desktest.Store
}

func newSMSDesk(t *testing.T) smsDesk {
	d := smsDesk{t, desktest.NewCurrentStore()}
	must(t, d.store.Consortium())
	d.do(addSMSNumber("north"))
	return d
}

func (d smsDesk) do(c desk.Command) desk.Result {
	d.Helper()
	result, err := d.store.Do(d.Context(), desk.Request{Actor: byAdmin, Command: c})
	must(d.T, err)
	return result
}

func (d smsDesk) assertRefused(c desk.Command, field string) {
	d.Helper()
	err := d.store.Admin(c)
	if refusal, ok := errors.AsType[*desk.Error](err); !ok || refusal.Field != field {
		d.Errorf("%T: got %v, want a refusal of %s", c, err, field)
	}
}

func (d smsDesk) assertEqual(what string, got, want any) {
	d.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		d.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func incomingSMS(phone, text string) *desk.IngestSMS {
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(phone)))
	return &desk.IngestSMS{Number: libraryPhone, ID: rand.Text(), Phone: phone, PhoneHash: hash, Text: text}
}

func (d smsDesk) receive(text string) uint64 { return d.do(incomingSMS(patronPhone, text)).Ticket }

func (d smsDesk) ticket(n uint64) *desk.Ticket {
	t, err := desk.Read(d.Context(), d.store, byNode, func(r desk.Reader) (*desk.Ticket, error) { return r.Ticket(n) })
	must(d.T, err)
	return t
}

func (d smsDesk) queue() []*desk.SMSOut {
	queue, err := desk.Get(d.Context(), d.store, byNode, func(r desk.Reader) []*desk.SMSOut {
		d.assertEqual("emails", len(r.MailsToCompose(1)), 0)
		return r.SMSQueue(libraryPhone)
	})
	must(d.T, err)
	return queue
}

// reply queues a reply and lets its undo period pass.
func (d smsDesk) reply(ticket uint64) desk.SMSRef {
	d.do(&desk.ReplyTicket{Ticket: ticket, Text: "Yes."})
	must(d.T, d.store.Advance(time.Minute))
	queue := d.queue()
	return queue[len(queue)-1].Ref
}

func (d smsDesk) claim(ref desk.SMSRef) string { return d.do(&desk.ClaimSMS{Ref: ref}).Value }

func (d smsDesk) report(ref desk.SMSRef, state desk.MailState) string {
	return d.do(&desk.ReportSMS{Ref: ref, Number: libraryPhone, Tries: 1, State: state}).Value
}

func TestSMSJoinsWithinADayOfTheLastMessage(t *testing.T) {
	d := newSMSDesk(t)
	first := incomingSMS(patronPhone, "Open today?")
	d.do(first)
	d.do(first)
	d.assertEqual("entries after a retry", d.ticket(1).Entries, 1)

	must(t, d.store.Advance(23*time.Hour))
	d.reply(1)
	must(t, d.store.Advance(23*time.Hour))
	d.assertEqual("after a reply", d.receive("Thanks"), 1)

	must(t, d.store.Advance(25*time.Hour))
	d.do(&desk.AddNote{Ticket: 1, Text: "A note is no message."})
	d.assertEqual("a day later", d.receive("Another question"), 2)

	d.do(&desk.MarkSpam{Ticket: 2})
	must(t, d.store.Advance(100*time.Hour))
	d.assertEqual("spam", d.ticket(d.receive("Buy now")).List(), desk.ListSpam)
}

func TestSMSDelayLastsUntilTheGatewayAccepts(t *testing.T) {
	d := newSMSDesk(t)
	delay := func() string {
		why, err := desk.Get(t.Context(), d.store, byAdmin, func(r desk.Reader) string { return r.SMSDelay(libraryPhone) })
		must(t, err)
		return why
	}

	ref := d.reply(d.receive("Open today?"))
	d.assertEqual("while queued", delay(), "")

	d.claim(ref)
	d.do(&desk.ReportSMS{Ref: ref, Number: libraryPhone, Tries: 1, State: desk.OutDeferred, Why: "no connection"})
	d.assertEqual("after a failed attempt", delay(), "no connection")

	d.report(ref, desk.OutSent)
	d.assertEqual("once sent", delay(), "")
}

func TestSMSDeliveryStates(t *testing.T) {
	d := newSMSDesk(t)
	ref := d.reply(d.receive("Open today?"))
	d.claim(ref)
	d.assertRefused(&desk.ClaimSMS{Ref: ref}, desk.FieldState)

	d.report(ref, desk.OutUnconfirmed)
	d.assertEqual("in doubt", d.ticket(1).State, desk.TicketOpen)
	d.do(&desk.ConfirmMailArrived{Ticket: 1, Entry: ref.Entry})
	d.assertEqual("confirmed", d.ticket(1).State, desk.TicketPending)
	d.report(ref, desk.OutFailed)
	d.assertEqual("failed", d.ticket(1).State, desk.TicketOpen)

	d.do(&desk.ResendEntry{Ticket: 1, Entry: ref.Entry})
	again := d.queue()[0].Ref
	d.claim(again)
	d.assertEqual("a report about the first text", d.report(ref, desk.OutFailed), "")
	d.assertEqual("delivery", d.report(again, desk.OutDelivered), desk.OutDelivered)
	d.assertEqual("a late acceptance", d.report(again, desk.OutSent), "")
	d.assertEqual("delivered", d.ticket(1).State, desk.TicketPending)

	held := d.do(&desk.ReplyTicket{Ticket: 1, Text: "Oops"})
	d.assertRefused(&desk.ClaimSMS{Ref: d.queue()[0].Ref}, desk.FieldState)
	d.do(&desk.UndoReply{Ticket: 1, Entry: held.Entry})
	d.assertEqual("queue after unsending", len(d.queue()), 0)

	stale := d.reply(1)
	must(t, d.store.Advance(time.Hour))
	d.assertEqual("after an hour", d.claim(stale), desk.OutFailed)
}

func TestRestoreDoesNotResendQueuedSMS(t *testing.T) {
	d := newSMSDesk(t)
	ref := d.reply(d.receive("Open today?"))
	must(t, d.store.Read(func(src desk.ReadTx) error { return desk.ResetAfterRestore(src.(desk.Tx), "new") }))
	d.assertRefused(&desk.ClaimSMS{Ref: ref}, desk.FieldState)

	d.do(&desk.ReportSMS{Ref: ref, Number: libraryPhone, Tries: d.queue()[0].Tries, State: desk.OutUnconfirmed})
	d.assertEqual("queue", len(d.queue()), 0)
	d.assertEqual("in doubt", d.ticket(1).State, desk.TicketOpen)
}

func TestRestoreBlocksKannelTextsUntilPatronWrites(t *testing.T) {
	d := newSMSDesk(t)
	old := d.receive("Open today?")
	must(t, d.store.Read(func(src desk.ReadTx) error { return desk.ResetAfterRestore(src.(desk.Tx), "new") }))
	must(t, d.store.Advance(48*time.Hour))

	other := d.do(incomingSMS("+447700900372", "Hello")).Ticket
	d.assertEqual("another phone", d.claim(d.reply(other)), desk.OutClaimed)
	d.assertRefused(&desk.ReplyTicket{Ticket: old, Text: "Yes."}, desk.FieldSMSRestored)

	d.receive("Anyone there?")
	d.assertEqual("after a text in a new ticket", d.claim(d.reply(old)), desk.OutClaimed)
}

func TestRestoreBlockEndsWhenNumberIsAddedAgain(t *testing.T) {
	d := newSMSDesk(t)
	old := d.receive("Open today?")
	must(t, d.store.Read(func(src desk.ReadTx) error { return desk.ResetAfterRestore(src.(desk.Tx), "new") }))

	d.do(&desk.RemoveSMSNumber{Number: libraryPhone})
	d.do(addSMSNumber("north"))
	d.assertEqual("reply", d.claim(d.reply(old)), desk.OutClaimed)
}

func TestSMSOptOut(t *testing.T) {
	d := newSMSDesk(t)
	queued := d.reply(d.receive("Please cancel my hold"))
	d.receive(" Stop. ")
	d.assertEqual("a reply queued before STOP", d.claim(queued), desk.OutFailed)

	early := incomingSMS(patronPhone, "Yes")
	early.Sent = desktest.Start
	d.do(early)
	d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "Hello"}, desk.FieldSMSOptOut)

	d.receive("start")
	d.assertEqual("after START", d.claim(d.reply(1)), desk.OutClaimed)
}

func TestSMSAutomaticReplyAndCap(t *testing.T) {
	d := newSMSDesk(t)
	d.do(&desk.SetCalendar{Calendar: desk.Calendar{Department: "north"}})
	for _, phone := range []string{patronPhone, patronPhone, "+447700900372", "+447700900373", "72345", "Bank"} {
		d.do(incomingSMS(phone, "Hello"))
	}

	var states []string
	for _, m := range d.queue() {
		states = append(states, d.claim(m.Ref))
	}
	d.assertEqual("automatic replies", states, "[claimed claimed failed]")

	for _, want := range []desk.MailState{desk.OutClaimed, desk.OutClaimed, desk.OutFailed} {
		d.assertEqual("staff reply", d.claim(d.reply(1)), want)
	}
	must(t, d.store.Advance(24*time.Hour))
	d.assertEqual("the next day", d.claim(d.reply(1)), desk.OutClaimed)
}

func TestSMSAutomaticReplyEndsWithHelpline(t *testing.T) {
	const helpline = "In danger? Call 112."
	long := strings.Repeat("x", desk.MaxSMSLength)

	for reply, want := range map[string]string{
		"Closed.":             "Closed.\n" + helpline,
		helpline + " Closed.": helpline + " Closed.",
		long:                  long[len(helpline)+1:] + "\n" + helpline,
		"":                    "",
	} {
		d := newSMSDesk(t)
		number := addSMSNumber("north")
		number.New = false
		number.Settings.AutoReply = reply
		d.do(number)
		d.do(&desk.SetCalendar{Calendar: desk.Calendar{Department: "north"}})
		d.do(&desk.SetSetting{Setting: desk.Setting{Name: desk.HelplineSetting, Value: helpline}})
		ticket := d.receive("Hello")

		got := ""
		must(t, d.store.View(t.Context(), byNode, func(r desk.Reader) error {
			if e, err := r.Entry(ticket, 2); err == nil {
				got = e.Text
			}
			return nil
		}))
		d.assertEqual(fmt.Sprintf("text sent for the reply %.20q", reply), got, want)
	}
}

func TestSMSReachesOnlyItsPatron(t *testing.T) {
	d := newSMSDesk(t)
	d.receive("Open today?")
	other := d.do(incomingSMS("+447700900372", "Hello")).Ticket
	email := d.do(&desk.OpenTicket{Department: "north", Text: "By phone"}).Ticket

	d.assertRefused(&desk.MergeTickets{Ticket: 1, Into: other}, desk.FieldSMSMerge)
	d.assertRefused(&desk.MergeTickets{Ticket: email, Into: 1}, desk.FieldSMSMerge)
	d.assertRefused(&desk.SetTicketRequester{Ticket: 1, Email: "jo@patron.example"}, desk.FieldSMSOnly)
	d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "Hi", Cc: []string{"jo@patron.example"}}, desk.FieldSMSOnly)
	d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "Hi", To: []string{"+447700900372"}}, desk.FieldRecipients)
	d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: strings.Repeat("📚", 801)}, desk.FieldSMSLength)

	d.receive("And printing?")
	split := d.do(&desk.SplitTicket{Ticket: 1, Entry: 2}).Ticket
	d.assertEqual("reply in a split ticket", d.claim(d.reply(split)), desk.OutClaimed)
	d.do(&desk.MergeTickets{Ticket: split, Into: 1})
	d.assertEqual("after the merge", d.receive("Hello?"), 1)
	d.reply(1)
	d.assertEqual("texts", len(d.queue()), 2)

	move := addSMSNumber("east")
	move.New = false
	d.do(move)
	d.assertEqual("after the number moved", d.ticket(d.receive("Hello")).Department, "east")
	d.assertRefused(&desk.ReplyTicket{Ticket: 1, Text: "Hi"}, desk.FieldSMSNumber)

	d.do(&desk.RemoveSMSNumber{Number: libraryPhone})
	d.assertEqual("after its removal", d.ticket(1).State, desk.TicketOpen)
}

func TestPersonHasPhone(t *testing.T) {
	person := desk.PersonByContact("+44 (0)7700 900-371")
	for text, want := range map[string]bool{
		patronPhone: true, "447700900371": true, "0044 7700 900371": true, "07700\u00a0900371": true,
		"+17700900371": false, "+7700900371": false, "900371": false, "": false,
	} {
		if got := person.HasPhone(text); got != want {
			t.Errorf("%q: got %t, want %t", text, got, want)
		}
	}
}

func FuzzParsePhone(f *testing.F) {
	for _, seed := range []string{"+1 (202) 555-0143", "0044 (0)7700", "000000", "++1", "72345", "Bank"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		number, _ := desk.ParsePhone(text)
		if again, _ := desk.ParsePhone(strings.Join(strings.Split(number, ""), " ")); again != number {
			t.Errorf("%q: got %q when spaced out, want %q", text, again, number)
		}
	})
}

func TestStopConfirmationsLeaveRoomForStaff(t *testing.T) {
	d := newSMSDesk(t)
	for i, want := range []desk.MailState{desk.OutClaimed, desk.OutClaimed, desk.OutClaimed, desk.OutFailed} {
		stop := incomingSMS(fmt.Sprint("+44770090020", i), "STOP")
		stop.Confirmation = "Bye"
		d.do(stop)

		ref := d.queue()[0].Ref
		d.assertEqual(fmt.Sprint("confirmation ", i), d.claim(ref), want)
		d.report(ref, desk.OutSent)
	}
	d.assertEqual("staff reply", d.claim(d.reply(d.receive("Open today?"))), desk.OutClaimed)
}
