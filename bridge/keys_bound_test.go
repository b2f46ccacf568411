// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"crypto/rand"
	"net"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// keysOf returns the keys that sign a ticket's tokens.
func (r *rig) keysOf(ticket uint64) (keys mail.Keyring) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) error {
		t, err := rd.UnmergedTicket(ticket)
		if err == nil {
			keys = r.b.keys.BoundTo(t.Opened)
		}
		return err
	})
	return keys
}

// sendAnswer returns the email for a new reply to a ticket.
func (r *rig) sendAnswer(ticket uint64) *mail.Message {
	r.t.Helper()
	n := r.answer(ticket, "Shelf 4.")
	r.b.composePending(r.t.Context())
	m, _ := r.parsed(ticket, n)
	return m
}

func (r *rig) receiveRaw(header, body string) desk.Result {
	r.t.Helper()
	raw := header + "\nMessage-ID: <" + rand.Text() + "@patron.test>\n\n" + body
	result, err := r.b.inbox.Receive(r.t.Context(), envelope(), strings.NewReader(raw))
	if err != nil {
		r.t.Fatal(err)
	}
	return result
}

// assertThreads checks for each token in sent whether a reply with only that token reaches a ticket.
func (r *rig) assertThreads(from string, sent *mail.Message, ticket uint64, want bool) {
	r.t.Helper()
	for token, reply := range map[string]struct{ header, quote string }{
		"reply address": {"To: " + sent.ReplyTo[0].Addr, ""},
		"Message-ID":    {"In-Reply-To: " + sent.MessageID, ""},
		"footer":        {"To: help@desk.test", sent.Text},
	} {
		got := r.receiveRaw("From: "+from+"\nSubject: "+token+"\n"+reply.header, rand.Text()+"\n\n"+reply.quote)
		if (got.Ticket == ticket) != want {
			r.t.Errorf("by %s: got ticket %d, want it to be %d: %t", token, got.Ticket, ticket, want)
		}
	}
}

// newRevertedRigs returns two desks with the same key, on which ticket 1 belongs to different patrons.
func newRevertedRigs(t *testing.T) (lost, reverted *rig) {
	lost = newRig(t)
	lost.desk.Ask("Ann", "ann@patron.test", "May Ann renew?")

	reverted = newRig(t)
	reverted.desk.Advance(time.Minute)
	reverted.desk.Ask("Bob", "bob@patron.test", "May Bob renew?")
	return lost, reverted
}

func TestRevertedDeskRejectsLostTokens(t *testing.T) {
	lost, reverted := newRevertedRigs(t)
	toAnn := lost.sendAnswer(1)
	toBob := reverted.sendAnswer(1)
	if toAnn.MessageID == toBob.MessageID {
		t.Errorf("Message-ID %s was used again", toAnn.MessageID)
	}

	reverted.assertThreads("ann@patron.test", toAnn, 1, false)
	reverted.assertThreads("bob@patron.test", toBob, 1, true)
}

func TestRevertedDeskRepeatsNoMessageIDInSurvivingTicket(t *testing.T) {
	now := time.Now()
	synctest.Test(t, func(t *testing.T) { // the clock stands still, so both desks open the same ticket
		time.Sleep(time.Until(now)) // the fake clock starts before the store's first timestamp

		lost := newRig(t)
		reverted := newRig(t)
		for _, r := range []*rig{lost, reverted} {
			r.desk.Ask("Ann", "ann@patron.test", "May Ann renew?")
		}

		before := lost.sendAnswer(1)
		reverted.desk.Advance(time.Minute)
		after := reverted.sendAnswer(1)
		if before.MessageID == after.MessageID {
			t.Errorf("Message-ID %s was used again", before.MessageID)
		}

		reverted.assertThreads("ann@patron.test", before, 1, true)
		reverted.assertThreads("ann@patron.test", after, 1, true)
	})
}

func TestRevertedDeskRejectsLostStaffTokens(t *testing.T) {
	lost, reverted := newRevertedRigs(t)
	notify := func(r *rig) (d mail.Draft) {
		r.staffByMail("ana@staff.example")
		r.desk.Admin(&desk.AssignTicket{Ticket: 1, To: "ana"})
		r.desk.Read(func(rd desk.Reader) (err error) {
			d, _, err = r.b.staffDraft(rd, &desk.StaffNotice{Kind: desk.StaffAssigned, Ticket: 1, Account: "ana"})
			return err
		})
		return d
	}

	for r, want := range map[*rig]bool{lost: false, reverted: true} {
		reverted.staffByMail("ana@staff.example")
		d := notify(r)
		for _, header := range []string{"To: " + d.ReplyTo.Addr, "In-Reply-To: " + d.MessageID} {
			got := reverted.receiveRaw("From: ana@staff.example\n"+header, rand.Text())
			if (got.Ticket == 1) != want {
				t.Errorf("%s: got ticket %d, want it to be 1: %t", header, got.Ticket, want)
			}
		}
	}
}

func TestRevertedDeskRejectsLostBounces(t *testing.T) {
	lost, reverted := newRevertedRigs(t)
	lost.sendAnswer(1)
	reverted.sendAnswer(1)

	for r, want := range map[*rig]bool{lost: false, reverted: true} {
		sent := r.desk.Mails(1)[1]
		r.b.cfg.Listen = &net.TCPListener{} // enables VERP
		var verp string
		r.desk.Read(func(rd desk.Reader) error {
			verp = r.b.envelope(rd, r.b.accounts.forAddress(sent.From), sent).From
			return nil
		})

		const report = "From: MAILER-DAEMON@patron.test\nContent-Type: multipart/report; report-type=delivery-status; boundary=b\n"
		status := "--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; patron.test\n\n" +
			"Final-Recipient: rfc822; " + sent.To[0] + "\nAction: failed\nStatus: 5.1.1\n\n"
		returned := "--b\nContent-Type: text/rfc822-headers\n\nMessage-ID: " + sent.MessageID + "\n\n"
		for by, got := range map[string]desk.Result{
			"VERP":       reverted.receiveRaw(report+"To: "+verp, status+"--b--\n"),
			"Message-ID": reverted.receiveRaw(report+"To: help@desk.test", status+returned+"--b--\n"),
		} {
			if (got.Ticket == 1) != want {
				t.Errorf("bounce from %s by %s: got %+v, want it in ticket 1: %t", sent.To[0], by, got, want)
			}
		}
	}
}

func TestBoundTokensOutliveChanges(t *testing.T) {
	const ann = "ann@patron.test"
	for name, change := range map[string]func(r *rig){
		"merge": func(r *rig) {
			r.desk.Staff("ana", &desk.MergeTickets{Ticket: 1, Into: r.desk.Ask("Bob", "bob@patron.test", "May Bob renew?")})
		},
		"key rotation": func(r *rig) {
			r.cfg.DeskKeys = append([]mail.Key{{ID: 'b', Secret: []byte("the second key of the desk")}}, r.cfg.DeskKeys...)
			r.newBridge()
		},
		"restore": func(r *rig) {
			r.cfg.Forks = func() []desk.Fork { return []desk.Fork{{ID: "A", Number: 1, Mail: 2}} }
			r.newBridge()
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			sent := r.sendAnswer(r.desk.Ask("Ann", ann, "May Ann renew?"))
			r.desk.Advance(time.Minute)
			change(r)
			r.assertThreads(ann, sent, 1, true)
		})
	}
}

func TestSplitAndForwardHaveTheirOwnBoundTokens(t *testing.T) {
	const ann = "ann@patron.test"
	r := newRig(t)
	sent := r.sendAnswer(r.desk.Ask("Ann", ann, "May Ann renew?"))
	other := r.receiveRaw("From: "+ann+"\nTo: "+sent.ReplyTo[0].Addr, "Another matter.")

	r.desk.Advance(time.Minute)
	split := r.desk.Staff("ana", &desk.SplitTicket{Ticket: 1, Entry: other.Entry}).Ticket
	r.desk.Advance(time.Minute)
	forward := r.desk.Staff("ana", &desk.ForwardTicket{Ticket: 1, To: []string{expertAddress}, Text: "Can you check?"}).Ticket

	r.assertThreads(ann, r.sendAnswer(split), split, true)
	r.assertThreads(expertAddress, r.sendAnswer(forward), forward, true)
	r.assertThreads(ann, sent, 1, true)
}

func TestBoundTokensOfErasedAndMissingTickets(t *testing.T) {
	const ann = "ann@patron.test"
	r := newRig(t)
	sent := r.sendAnswer(r.desk.Ask("Ann", ann, "May Ann renew?"))
	r.desk.Admin(&desk.Erase{Ticket: 1})
	r.desk.Admin(&desk.ContinueErasure{})

	r.assertThreads(ann, sent, 1, false)
	own, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader("From: help@desk.test\nMessage-ID: "+sent.MessageID+"\n\nShelf 4."))
	if err != nil || own.Value != desk.ResultOwn {
		t.Errorf("copy of an erased ticket's email: got %+v, %v, want it recognised", own, err)
	}

	if got := newRig(t).receiveRaw("From: "+ann+"\nTo: "+sent.ReplyTo[0].Addr, "Thanks."); got.Value != desk.ResultNew {
		t.Errorf("reply to a missing ticket: got %+v, want a new ticket", got)
	}
}

// Emails from before feature level 14 have unbound tokens.
func TestUnboundTokensStillThread(t *testing.T) {
	const ann = "ann@patron.test"
	r := newRig(t)
	r.desk.Ask("Ann", ann, "May Ann renew?")
	n := r.answer(1, "Shelf 4.")
	r.b.composePending(t.Context())
	entry := r.entry(1, n)

	var drafts []mail.Draft
	r.desk.Read(func(rd desk.Reader) error {
		drafts = r.b.redraft(rd, entry)
		return nil
	})

	i := slices.IndexFunc(drafts, func(d mail.Draft) bool { return strings.Contains(d.Text, r.b.keys.RefTag(1)) })
	if i < 0 {
		t.Fatal("no redrafted email has the unbound footer")
	}

	old := drafts[i]
	old.MessageID = r.b.keys.MessageID(1, n, r.b.cfg.Domain)
	r.assertThreads(ann, &mail.Message{ReplyTo: []mimeparse.Address{old.ReplyTo}, MessageID: old.MessageID, Text: old.Text}, 1, true)
}
