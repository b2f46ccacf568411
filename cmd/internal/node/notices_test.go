// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// awayDesk is a desk on which Ana is signed out while her colleagues work.
type awayDesk struct{ *agingDesk }

func newAwayDesk(t *testing.T) awayDesk {
	d := awayDesk{newAgingDesk(t, "xmpp.listen="+testenv.FreeAddr(t), "clocks.mail_hold=1s")}
	d.setUpAna()
	return d
}

// setUpAna sets up the library, and lets Ana sign in.
func (d awayDesk) setUpAna() {
	d.setUpLibrary()
	d.admin("staff password", adminapi.PasswordArgs{Account: "ana", Password: adminPassword})
	d.admin("staff device", adminapi.DeviceArgs{Account: "ana", Password: adminPassword})
}

// wantedNotice is part of a notice's text in the bell and, if it differs, in an XMPP client.
type wantedNotice struct{ bell, xmpp string }

func (d awayDesk) sendEachKind() []wantedNotice {
	d.as("ben", &desk.SendDirectMessage{To: "ana", Body: "The key is in the drawer."})
	return slices.Concat([]wantedNotice{{bell: "The key is in the drawer."}}, d.changeChats(), d.changeTickets(), d.swapShifts())
}

func (d awayDesk) changeChats() []wantedNotice {
	d.connect("ben")
	claim := func() uint64 {
		p := d.newPatron(openWork)
		p.openChat()
		d.as("ana", &desk.ClaimChat{Chat: p.chat})
		d.as("ana", &desk.PostChatMessage{Chat: p.chat, ID: d.newID(), Kind: desk.TextMessage, Text: "It is on the second floor."})
		return p.chat
	}

	closed := claim()
	d.staffPage(fmt.Sprintf("/chats/%d/say", closed), url.Values{"key": {d.newID()}, "text": {"!note @ana please check"}})
	d.as("ana", &desk.AskStillThere{Chat: closed})
	d.advance(time.Hour)
	d.connect("ben")

	accepted := claim()
	d.as("ana", &desk.TransferChat{Chat: accepted, To: "ben"})
	d.as("ben", &desk.AcceptTransfer{Chat: accepted})

	declined := claim()
	d.as("ana", &desk.TransferChat{Chat: declined, To: "ben"})
	d.as("ben", &desk.DeclineTransfer{Chat: declined})

	return []wantedNotice{
		{bell: "I mentioned you in a note"},
		{bell: fmt.Sprintf("Chat %d ended", closed)},
		{bell: fmt.Sprint("has accepted chat ", accepted)},
		{bell: fmt.Sprint("has declined chat ", declined)},
	}
}

func (d awayDesk) changeTickets() []wantedNotice {
	receive := func(from, text string, about ...desk.MailCandidate) uint64 {
		return d.do(d.node.ReplicatedStore().Actor(), &desk.IngestMail{
			Group: "help", Department: department, DedupeKey: d.newID(), Kind: desk.MailHuman, Auth: desk.AuthPass,
			Silent: true, Subject: "Loans", From: from, Text: text, Candidates: about,
		}).Ticket
	}
	own := func(from string) uint64 {
		n := receive(from, "Can I renew?")
		d.as("ana", &desk.AssignTicket{Ticket: n, To: "ana"})
		return n
	}

	assigned := receive("bea@patron.test", "Do you lend telescopes?")
	d.as("ben", &desk.AssignTicket{Ticket: assigned, To: "ana"})

	taken := own("cy@patron.test")
	d.as("admin", &desk.AssignTicket{Ticket: taken, To: "ben"})

	answered := own("dee@patron.test")
	receive("dee@patron.test", "It is due on Friday.", desk.MailCandidate{Kind: desk.ByToken, Ticket: answered})

	bounced := own("eli@" + unknownDomain)
	d.as("ana", &desk.ReplyTicket{Ticket: bounced, Text: "Yes."})
	testenv.Eventually(d.t, "the reply fails", func() bool {
		return slices.ContainsFunc(recordsOf[desk.TicketEntry](d.agingDesk), func(e *desk.TicketEntry) bool { return e.Mail == desk.OutFailed })
	})

	return []wantedNotice{
		{bell: fmt.Sprint("has assigned you ticket ", assigned)},
		{fmt.Sprint("has assigned you ticket ", assigned), "Do you lend telescopes?"},
		{bell: fmt.Sprintf("Ticket %d is now assigned to", taken)},
		{fmt.Sprint("New email in ticket ", answered), "It is due on Friday."},
		{bell: fmt.Sprint("Your email in ticket ", bounced)},
	}
}

func (d awayDesk) swapShifts() []wantedNotice {
	day := desk.DayOf(d.now().Add(48 * time.Hour).Std())
	cmd := &desk.SetRota{Department: department}
	for i, account := range []string{"ana", "ana", "ben", "ben"} {
		from := uint16(480 + 120*i)
		cmd.Shifts = append(cmd.Shifts, desk.Shift{Staff: account, Every: 1, First: day, Last: day, From: from, To: from + 60})
	}
	store := d.node.ReplicatedStore()
	d.must(rota.Refresh(d.t.Context(), store, store.Actor(), department, d.as("admin", cmd).Seq, d.now().Std()))
	planned := slices.DeleteFunc(recordsOf[desk.Calendar](d.agingDesk)[0].Shifts, func(s desk.ShiftInterval) bool { return s.Staff == "" })

	offer := func(i int, to string) desk.DatedShift {
		shift := desk.DatedShift{Staff: planned[i].Staff, Day: day, From: cmd.Shifts[i].From, Interval: planned[i].Interval}
		d.as(shift.Staff, &desk.OfferShift{Offer: desk.ShiftOffer{Department: department, Give: shift, To: to}})
		return shift
	}
	d.as("ben", &desk.AnswerShiftOffer{Department: department, Give: offer(0, "ben")})
	d.as("ben", &desk.AnswerShiftOffer{Department: department, Give: offer(1, "ben"), Take: true})
	d.as("ben", &desk.AnswerShiftOffer{Department: department, Give: offer(2, "ana")})
	offer(3, "ana")

	return []wantedNotice{{bell: "can't take your shift"}, {bell: "has agreed to take"}, {bell: "no longer needs you"}, {bell: "14:00"}}
}

type bellFrame struct {
	Type, Text, Link string
	Seq              uint64
	Unread, Older    bool
	Notices          []bellFrame
}

// openPage signs Ana in and connects a page. fields are added to its hello frame.
func (d awayDesk) openPage(ctx context.Context, fields map[string]any) (*websocket.Conn, func(kind string) bellFrame) {
	d.cookies = nil
	d.staffPage("/sign-in", url.Values{"username": {"ana"}, "password": {adminPassword}})
	r := &http.Request{Header: http.Header{"Origin": {"http://" + d.cfg.HTTP.StaffHost}}}
	for _, cookie := range d.cookies {
		r.AddCookie(cookie)
	}

	conn, _, err := websocket.Dial(ctx, "ws://"+d.cfg.HTTP.Listen+"/board/socket", &websocket.DialOptions{
		Host: d.cfg.HTTP.StaffHost, HTTPHeader: r.Header, Subprotocols: []string{"refdesk.board.v1"},
	})
	d.must(err)

	await := func(kind string) bellFrame {
		for {
			var f bellFrame
			d.must(wsjson.Read(ctx, conn, &f))
			if f.Type == kind {
				return f
			}
		}
	}

	hello := map[string]any{"type": "hello", "page": d.newID(), "account": "ana"}
	maps.Copy(hello, fields)
	d.must(wsjson.Write(ctx, conn, hello))
	return conn, await
}

// visitInBrowser signs Ana in and returns her unread notices. She then opens the bell, or else her page
// only acknowledges a later event.
func (d awayDesk) visitInBrowser(opensBell bool) (unread string) {
	ctx, cancel := context.WithTimeout(d.t.Context(), testenv.Timeout)
	defer cancel()

	conn, await := d.openPage(ctx, nil)
	defer conn.CloseNow()

	var newest uint64
	for _, n := range await("bell").Notices {
		newest = n.Seq
		if n.Unread {
			unread += n.Text + "\n"
		}
	}

	if opensBell {
		d.must(wsjson.Write(ctx, conn, map[string]any{"type": "mark", "id": d.newID(), "seq": newest}))
		await("answer")
		return unread
	}

	d.as("ben", &desk.SendDirectMessage{To: "ana", Body: "Good morning."})
	seq := await("message").Seq
	d.must(wsjson.Write(ctx, conn, map[string]any{"type": "moved", "seq": seq}))
	d.waitForPosition(seq)
	return unread
}

// visitInXMPP connects Ana's client, and returns the messages that it gets and acknowledges.
func (d awayDesk) visitInXMPP() (received string) {
	c := xmpptest.Dial(d.t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	defer c.Conn.Close()
	c.Login(&tls.Config{InsecureSkipVerify: true}, "ana", adminPassword, d.newID())
	c.Send("<enable xmlns='urn:xmpp:sm:3'/>")
	c.Skip("urn:xmpp:sm:3", "enabled")
	c.Send("<presence/>")

	last := d.newID()
	var lastSeq uint64
	stanzas := 0
	for !strings.Contains(received, last) {
		el := c.Next()
		if el.Space == xmpp.NSClient {
			stanzas++
		}
		if el.Local == "message" {
			received += xmpp.Body(el) + "\n"
		}
		if el.Local == "presence" && lastSeq == 0 {
			lastSeq = d.as("ben", &desk.SendDirectMessage{To: "ana", Body: last}).Seq
		}
	}

	c.Send(fmt.Sprintf("<a xmlns='urn:xmpp:sm:3' h='%d'/>", stanzas))
	d.waitForPosition(lastSeq)
	return received
}

func (d awayDesk) waitForPosition(seq uint64) {
	testenv.Eventually(d.t, "the acknowledgement is committed", func() bool {
		at, err := desk.Get(d.t.Context(), d.node.ReplicatedStore(), desk.StaffActor("ana", ""), func(r desk.Reader) uint64 {
			return r.ReadPosition("ana")
		})
		return err == nil && at >= seq
	})
}

func (d awayDesk) assertInBell(notices []wantedNotice, opensBell bool, times int) {
	d.t.Helper()
	unread := d.visitInBrowser(opensBell)
	for _, n := range notices {
		if got := strings.Count(unread, n.bell); got != times {
			d.t.Errorf("%q is unread in the bell %d times, want %d:\n%s", n.bell, got, times, unread)
		}
	}
}

func (d awayDesk) assertInXMPP(notices []wantedNotice, times int) {
	d.t.Helper()
	received := d.visitInXMPP()
	for _, n := range notices {
		text := cmp.Or(n.xmpp, n.bell)
		if got := strings.Count(received, text); got != times {
			d.t.Errorf("the XMPP client got %q %d times, want %d:\n%s", text, got, times, received)
		}
	}
}

func TestNoticesWaitForSignedOutColleague(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Run("read in the browser", func(t *testing.T) {
		d := newAwayDesk(t)
		notices := d.sendEachKind()
		d.assertInBell(notices, true, 1)
		d.assertInBell(notices, true, 0)
		d.assertInXMPP(notices, 0)
	})

	t.Run("left unread in the browser, then delivered over XMPP", func(t *testing.T) {
		d := newAwayDesk(t)
		notices := d.sendEachKind()
		d.assertInBell(notices, false, 1)
		d.assertInXMPP(notices, 1)
		d.assertInXMPP(notices, 0)
		d.assertInBell(notices, true, 0)
	})

	t.Run("a shift offer ends with the membership", func(t *testing.T) {
		d := newAwayDesk(t)
		d.swapShifts()
		d.as("admin", &desk.SetStaff{Staff: desk.Staff{Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleOperator}})
		d.assertInBell([]wantedNotice{{bell: "14:00"}}, true, 0)
	})

	t.Run("after the events have expired", func(t *testing.T) {
		d := newAwayDesk(t)
		d.visitInXMPP()
		d.as("ben", &desk.SendDirectMessage{To: "ana", Body: "Enjoy your leave."})
		d.advance(20 * 24 * time.Hour)

		notices := append(d.swapShifts(), wantedNotice{bell: "Enjoy your leave."})
		d.assertInXMPP(notices, 1)
		d.assertInBell(notices, true, 0)
	})
}

func TestTeamChatSharesRoomsWithXMPP(t *testing.T) {
	d := newAwayDesk(t)
	page := "/team?room=" + department
	d.staffPage(page, url.Values{"key": {d.newID()}, "text": {"The <printer> is down."}})

	c := xmpptest.Dial(t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	defer c.Conn.Close()
	await := func(body string) (stanzaID string) {
		for {
			if el := c.Skip(xmpp.NSClient, "message"); xmpp.Body(el) == body {
				return el.Child(xmpp.NSStanzaID, "stanza-id").Attr("id")
			}
		}
	}

	room := department + "@rooms." + d.cfg.Desk.Domain
	c.Login(&tls.Config{InsecureSkipVerify: true}, "ana", adminPassword, "pc")
	c.Send("<presence/><presence to='" + room + "/ana'><x xmlns='http://jabber.org/protocol/muc'/></presence>")
	await("The <printer> is down.")

	c.Send("<message type='groupchat' to='" + room + "'><body>It works again.</body></message>")
	await("It works again.")
	if got := d.staffPage(page, nil); !strings.Contains(got, "It works again.") {
		t.Errorf("the page lacks the XMPP client's message:\n%s", got)
	}

	c.Send("<message type='groupchat' id='m2' to='" + room + "'><body>@admin wrong window</body></message>")
	id := await("@admin wrong window")
	c.Send("<message type='groupchat' to='" + room + "'><body>fallback</body><retract xmlns='" + xmpp.NSRetract + "' id='" + id + "'/></message>")
	await("fallback")
	if got := d.staffPage(page, nil); strings.Contains(got, "wrong window") || !strings.Contains(got, "Retracted a message") {
		t.Errorf("the page did not apply the retraction:\n%s", got)
	}
	if got := d.staffPage("/team?with=ana", nil); !strings.Contains(got, "I mentioned you") {
		t.Errorf("the mention did not arrive:\n%s", got)
	}
}
