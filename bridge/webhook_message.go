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

// maxQuote is the maximum excerpt length in code points. It equals the limit for one chat message.
const maxQuote = desk.MaxText

// configuredID returns the ID of a configured target. It is the same on every node and does not
// reveal the URL.
func (b *Bridge) configuredID(t target.Target) string {
	text, _ := json.Marshal(t) // only strings
	mac := hmac.New(sha256.New, b.mailboxKey)
	fmt.Fprintf(mac, "webhook %q %s", t.Department, text)
	return fmt.Sprintf("%s-%x", t.Kind, mac.Sum(nil)[:4])
}

// webhookMessage builds the message for an event. It returns nil if none should be sent, for
// example for a practice chat or one that is no longer waiting.
func (b *Bridge) webhookMessage(
	r desk.Reader, hook *desk.Webhook, due *desk.WebhookMessage, e *desk.Event,
) (*webhook.Message, error) {
	id := fmt.Sprintf("refdesk-%s-%d", b.instance, due.Seq)
	// Retries to targets that people read are dropped once they are obsolete.
	late := due.Tries > 0 && (hook.Kind != desk.WebhookJSON || hook.Configured)
	switch {
	case due.Type == desk.WebhookTest:
		return &webhook.Message{
			ID:    id,
			Type:  string(due.Type),
			At:    e.At.Std(),
			Title: "A test from refdesk",
			Text:  "This is a test. Messages from your desk arrive here. " + b.pageURL("/webhooks"),
			Data:  webhook.Data{URL: b.pageURL("/webhooks")},
		}, nil
	case due.Type.IsAlert():
		a, err := b.alertOf(r, due.Type, e, late)
		if a == nil || err != nil {
			return nil, err
		}
		return new(a.Message(id, e.At.Std())), nil
	}

	m := &webhook.Message{ID: id, Type: string(due.Type), At: e.At.Std(), Data: webhook.Data{Department: e.Department}}
	if due.Type == desk.HelpRequestedType {
		return m, b.describeHelpRequest(r, m, e)
	}

	department := departmentName(r, e.Department)
	var send bool
	var err error

	if e.Ticket != 0 {
		send, err = b.describeTicket(r, m, hook, e, department)
	} else {
		send, err = b.describeChat(r, m, hook, e, department, late)
	}

	if !send || err != nil {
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

// describeChat fills in m for a chat event, and reports whether it should be sent.
func (b *Bridge) describeChat(
	r desk.Reader, m *webhook.Message, hook *desk.Webhook, e *desk.Event, department string, late bool,
) (bool, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil || chat.Practice() || (late && m.Type == string(desk.ChatWaitingType) && chat.State != desk.Waiting) {
		return false, err
	}

	m.Data.Chat = strconv.FormatUint(e.Chat, 10)
	m.Data.URL = b.pageURL("/chats/" + m.Data.Chat)
	switch desk.WebhookType(m.Type) {
	case desk.ChatMissedType:
		m.Title = fmt.Sprintf("Chat %d in %s was missed", e.Chat, department)
		m.Data.Waited = new(int(max(0, e.At.Sub(chat.Since)) / time.Second))

		// The type stays, because no other event tells a receiver that this chat has stopped waiting.
		m.Data.Helped = r.ChatStats(chat).Helped
		if m.Data.Helped {
			m.Title = fmt.Sprintf("The patron in chat %d in %s found the answer in the FAQs", e.Chat, department)
		}
	case desk.ChatClosedType:
		m.Title = fmt.Sprintf("Chat %d in %s has ended", e.Chat, department)
	default:
		m.Title = fmt.Sprintf("Chat %d is waiting in %s", e.Chat, department)
	}

	quote, err := mayQuote(r, hook, chat)
	if err != nil || !quote {
		return true, err
	}

	message, err := r.ChatMessage(e.Chat, 1)
	if err == nil {
		m.Data.Text = quotedText(hook, message.Text, message.Answers)
	}
	return true, err
}

// describeTicket fills in m for a ticket event, and reports whether it should be sent.
func (b *Bridge) describeTicket(
	r desk.Reader, m *webhook.Message, hook *desk.Webhook, e *desk.Event, department string,
) (bool, error) {
	t, err := r.Ticket(e.Ticket)
	if err != nil {
		return false, err
	}

	// Messages are built when they are sent, so the ticket may have become spam, or ceased to be, since.
	spam := t.Spam || e.Value == desk.ValueSpam
	closed := m.Type == string(desk.TicketClosedType)
	mayHaveArrivedAsSpam := e.Value == desk.ValueState && e.Staff == ""
	if spam && (!closed || mayHaveArrivedAsSpam) {
		return false, nil
	}

	own, err := r.UnmergedTicket(e.Ticket) // t is the target if it was merged
	if err != nil {
		return false, err
	}

	n := uint64(1)
	m.Data.Ticket = strconv.FormatUint(e.Ticket, 10)
	m.Data.Channel = string(r.TicketChannel(own))
	m.Data.URL = b.pageURL("/tickets/" + m.Data.Ticket)
	switch desk.WebhookType(m.Type) {
	case desk.TicketAnsweredType:
		m.Title = fmt.Sprintf("Ticket %d in %s was answered", e.Ticket, department)
		n = e.Entry
		if entry, err := r.Entry(e.Ticket, n); err != nil || entry.From != desk.FromStaff {
			return false, err
		}
	case desk.TicketClosedType:
		m.Title = fmt.Sprintf("Ticket %d in %s is closed", e.Ticket, department)
		n = 0
		if e.Value == desk.ValueMerged {
			m.Title = fmt.Sprintf("Ticket %d in %s was merged into ticket %d", e.Ticket, department, e.Ref)
			m.Data.MergedInto = strconv.FormatUint(e.Ref, 10)
		} else if spam {
			m.Title = fmt.Sprintf("Ticket %d in %s was marked as spam", e.Ticket, department)
			m.Data.Spam = true
		}
	default:
		m.Title = fmt.Sprintf("New ticket %d in %s", e.Ticket, department)
	}

	for _, ticket := range []*desk.Ticket{own, t} {
		if quote, err := mayQuoteTicket(r, hook, ticket); err != nil || !quote || spam {
			return true, err
		}
	}

	if !r.SubjectMayRepeat(own) {
		m.Data.Subject = own.Subject
	}
	if n == 0 {
		return true, nil
	}

	entry, err := r.Entry(e.Ticket, n)
	if err == nil {
		if !entry.MayRepeat {
			m.Data.Text = quotedText(hook, entry.Text, entry.Answers)
		}
	}
	return true, desk.IgnoreNotFound(err)
}

// mayQuoteTicket is mayQuote for a ticket, which may have come from a chat.
func mayQuoteTicket(r desk.Reader, hook *desk.Webhook, t *desk.Ticket) (bool, error) {
	if t.Chat == 0 {
		return mayQuote(r, hook, nil)
	}

	chat, err := r.Chat(t.Chat)
	if err != nil {
		return false, desk.IgnoreNotFound(err)
	}
	return mayQuote(r, hook, chat)
}

// mayQuote reports whether a webhook may receive message text. An admin must have enabled it, and
// the chat must not be off the record, masked or urgent.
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

// quotedText returns the part of a message that a webhook receives. No webhook gets the answers to
// pre-chat questions, and only JSON webhooks get the extra fields of a form or page.
func quotedText(hook *desk.Webhook, text string, fields desk.PreChatSpan) string {
	if hook.Kind != desk.WebhookJSON {
		fields.Extra = 0
	}
	return excerpt(fields.KeepExtraFields(text))
}

// excerpt truncates s to maxQuote code points.
func excerpt(s string) string {
	if all := []rune(s); len(all) > maxQuote {
		return string(all[:maxQuote-1]) + "…"
	}
	return s
}
