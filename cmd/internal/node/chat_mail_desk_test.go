// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// chatMailDesk is a desk on which chats continue by email. Ana is on duty, and the admin uses the pages.
type chatMailDesk struct {
	*emailDesk
	client *xmpptest.Client // Ana's, once she has used it
}

func newChatMailDesk(t *testing.T) *chatMailDesk {
	testenv.SkipIfShort(t)
	d := awayDesk{newAgingDesk(t, "xmpp.listen="+testenv.FreeAddr(t))}
	d.setUpAna()
	d.connect("ana")
	return &chatMailDesk{emailDesk: &emailDesk{agingDesk: d.agingDesk, lastRead: map[desk.MailPurpose]uint64{}}}
}

// ask starts a chat through the patrons' API.
func (d *chatMailDesk) ask(email, question string, more ...string) *patron {
	d.t.Helper()
	p := d.newPatron(retained)
	p.call("/chats", map[string]any{"id": d.newID(), "token": p.token, "department": department, "question": question, "email": email})
	for _, text := range more {
		p.write(text)
	}
	return p
}

func (p *patron) write(text string) {
	p.t.Helper()
	p.inChat("messages", map[string]any{"id": p.newID(), "text": text})
}

// greet has an account claim the chat and send a greeting, which the patron sees.
func (p *patron) greet(account string) {
	p.t.Helper()
	p.as(account, &desk.ClaimChat{Chat: p.chat})
	seq := p.as(account, &desk.PostChatMessage{Chat: p.chat, Text: "Hello"}).Seq
	p.inChat("seen", map[string]any{"seq": seq, "visible": true})
	testenv.Eventually(p.t, "the receipt is stored", func() bool { return p.storedChat().Shown == seq })
}

func (p *patron) storedChat() *desk.Chat {
	p.t.Helper()
	store := p.node.ReplicatedStore()
	chat, err := desk.Read(p.t.Context(), store, store.Actor(), func(r desk.Reader) (*desk.Chat, error) { return r.Chat(p.chat) })
	p.must(err)
	return chat
}

// chatStatus returns what the widget is told about the chat.
func (p *patron) chatStatus() string {
	p.t.Helper()
	r := p.newRequest(fmt.Sprint("/api/v1/chats/", p.chat), "", nil)
	r.Header.Set("Authorization", "Bearer "+p.token)
	status, _ := p.send(r)
	return status
}

// submitChatForm submits the form of a command as the chat's page renders it, and returns the chat's page.
func (p *patron) submitChatForm(command string, changes url.Values) string {
	p.t.Helper()
	p.saveForm(fmt.Sprintf("/chats/%d/do/%s", p.chat, command), changes)
	return p.staffPage(fmt.Sprint("/chats/", p.chat), nil)
}

// typeInClient sends a message from Ana's XMPP client, and reads until one contains each of want in turn.
// It returns the last. An empty body sends nothing.
func (d *chatMailDesk) typeInClient(to, body string, want ...string) (got string) {
	d.t.Helper()
	if d.client == nil {
		d.client = xmpptest.Dial(d.t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
		d.t.Cleanup(func() { d.client.Conn.Close() })
		d.client.Login(&tls.Config{InsecureSkipVerify: true}, "ana", adminPassword, "pc")
		d.client.Send("<presence/>")
	}
	if body != "" {
		d.client.Send("<message type='chat' to='" + to + "@chat." + d.cfg.Desk.Domain + "'><body>" + body + "</body></message>")
	}

	for _, part := range want {
		for !strings.Contains(got, part) {
			got = xmpp.Body(d.client.Skip(xmpp.NSClient, "message"))
			d.t.Logf("%s: got %q, want %q", body, got, part)
		}
	}
	return got
}

func (d *agingDesk) assertOmits(got string, unwanted ...string) {
	d.t.Helper()
	for _, part := range unwanted {
		if strings.Contains(got, part) {
			d.t.Errorf("want no %q in:\n%s", part, got)
		}
	}
}

// assertNoMailRequested fails if an email to a patron exists or is scheduled.
func (d *agingDesk) assertNoMailRequested() {
	d.t.Helper()
	for _, e := range recordsOf[desk.TicketEntry](d) {
		if e.Mail != desk.OutNone {
			d.t.Errorf("got an email (%s) to %v, want none", e.Purpose, e.Recipients)
		}
	}
	for _, timer := range recordsOf[desk.Timer](d) {
		if timer.Kind == desk.TimerAnswer {
			d.t.Errorf("got a scheduled email for chat %d, want none", timer.Chat)
		}
	}
}
