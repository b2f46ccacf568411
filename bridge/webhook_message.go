// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"refdesk/bridge/webhook"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
)

// maxQuote is how much of a text a webhook gets, in code points: as much as a patron can write at once.
const maxQuote = desk.MaxText

// configuredID names a target of the configuration. Each node gives it the same name, from which nobody can tell its address.
func (b *Bridge) configuredID(t target.Target) string {
	text, _ := json.Marshal(t) // only strings
	mac := hmac.New(sha256.New, b.mailboxKey)
	fmt.Fprintf(mac, "webhook %q %s", t.Department, text)
	return fmt.Sprintf("%s-%x", t.Kind, mac.Sum(nil)[:4])
}

// webhookMessage makes the message about an event; nil if there is nothing to tell: the patron was a pretend one, or nobody waits any more.
func (b *Bridge) webhookMessage(r desk.Reader, hook *desk.Webhook, due *desk.WebhookMessage, e *desk.Event) (*webhook.Message, error) {
	id := fmt.Sprintf("refdesk-%s-%d", b.instance, due.Seq)
	late := due.Tries > 0 && (hook.Kind != desk.WebhookProgram || hook.Configured) // people have no use for it any more
	switch {
	case due.Type == desk.WebhookTest:
		return &webhook.Message{
			ID: id, Type: string(due.Type), At: e.At.Std(), Title: "A test from refdesk", Text: "This is a test. Messages from your desk arrive here. " + b.page("/webhooks"),
			Data: webhook.Data{URL: b.page("/webhooks")},
		}, nil
	case due.Type.IsAlarm():
		a, err := b.alarmOf(r, due.Type, e, late)
		if a == nil || err != nil {
			return nil, err
		}
		return new(a.Message(id, e.At.Std())), nil
	}
	m := &webhook.Message{ID: id, Type: string(due.Type), At: e.At.Std(), Data: webhook.Data{Department: e.Department}}
	where := departmentName(r, e.Department)
	var told bool
	var err error
	if e.Ticket != 0 {
		told, err = b.tellOfTicket(r, m, hook, e, where)
	} else {
		told, err = b.tellOfChat(r, m, hook, e, where, late)
	}
	if !told || err != nil {
		return nil, err
	}
	m.Data.Summary = m.Title + "."
	m.Text = m.Data.Summary
	if m.Data.Text != "" {
		m.Text += " “" + m.Data.Text + "”"
	}
	if m.Data.URL != "" {
		m.Text += " " + m.Data.URL
	}
	return m, nil
}

func (b *Bridge) tellOfChat(r desk.Reader, m *webhook.Message, hook *desk.Webhook, e *desk.Event, where string, late bool) (bool, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil || chat.Practice() || late && m.Type == string(desk.ChatWaitingType) && chat.State != desk.Waiting {
		return false, err
	}
	m.Data.Chat, m.Data.URL = strconv.FormatUint(e.Chat, 10), b.page("/chats/"+strconv.FormatUint(e.Chat, 10))
	switch desk.WebhookType(m.Type) {
	case desk.ChatMissedType:
		m.Title = fmt.Sprintf("Chat %d in %s was missed", e.Chat, where)
		m.Data.Waited = new(int(max(0, e.At.Sub(chat.Since)) / time.Second))
	case desk.ChatClosedType:
		m.Title = fmt.Sprintf("Chat %d in %s is over", e.Chat, where)
	default:
		m.Title = fmt.Sprintf("Chat %d waits in %s", e.Chat, where)
	}
	quote, err := mayQuote(r, hook, chat)
	if err != nil || !quote {
		return true, err
	}
	line, err := r.Line(e.Chat, 1)
	if err == nil {
		m.Data.Text = excerpt(line.Text)
	}
	return true, err
}

func (b *Bridge) tellOfTicket(r desk.Reader, m *webhook.Message, hook *desk.Webhook, e *desk.Event, where string) (bool, error) {
	t, err := r.Ticket(e.Ticket)
	if err != nil || t.Spam {
		return false, err
	}
	n := uint64(1)
	m.Data.Ticket, m.Data.URL = strconv.FormatUint(e.Ticket, 10), b.page("/tickets/"+strconv.FormatUint(e.Ticket, 10))
	switch desk.WebhookType(m.Type) {
	case desk.TicketAnsweredType:
		m.Title, n = fmt.Sprintf("Ticket %d in %s was answered", e.Ticket, where), e.Entry
		if entry, err := r.Entry(e.Ticket, n); err != nil || entry.From != desk.FromStaff {
			return false, err
		}
	case desk.TicketClosedType:
		m.Title, n = fmt.Sprintf("Ticket %d in %s is closed", e.Ticket, where), 0
	default:
		m.Title = fmt.Sprintf("Ticket %d is new in %s", e.Ticket, where)
	}
	var chat *desk.Chat
	if t.Chat != 0 {
		if chat, err = r.Chat(t.Chat); err != nil {
			return true, desk.IgnoreNotFound(err)
		}
	}
	quote, err := mayQuote(r, hook, chat)
	if err != nil || !quote {
		return true, err
	}
	m.Data.Subject = t.Subject
	if n == 0 {
		return true, nil
	}
	entry, err := r.Entry(e.Ticket, n)
	if err == nil {
		m.Data.Text = excerpt(entry.Text)
	}
	return true, desk.IgnoreNotFound(err)
}

// mayQuote reports whether a webhook may get what was written: an admin has chosen it, the patron wants it kept, and nobody may be in danger.
func mayQuote(r desk.Reader, hook *desk.Webhook, chat *desk.Chat) (bool, error) {
	if !hook.Text || chat == nil {
		return hook.Text, nil
	}
	if chat.NoStore || chat.Masked {
		return false, nil
	}
	_, err := r.Urgent(chat.Number)
	return err != nil, desk.IgnoreNotFound(err)
}

// excerpt returns the beginning of a text.
func excerpt(s string) string {
	if all := []rune(s); len(all) > maxQuote {
		return string(all[:maxQuote-1]) + "…"
	}
	return s
}
