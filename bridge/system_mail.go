// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/maildial"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// Send sends a system email immediately, from any node. It stores nothing, because the email may contain
// a secret such as a one-time link. It returns nil once the server has accepted the email. Without
// a server it returns ErrCaptured, and the caller must display the email instead.
func (b *Bridge) Send(ctx context.Context, l desk.SystemMail) error { return b.sendFrom(ctx, "", l) }

// sendFrom implements Send. An empty from stands for the default department's address.
func (b *Bridge) sendFrom(ctx context.Context, from string, l desk.SystemMail) error {
	if b.Captured() {
		return ErrCaptured
	}

	m, err := b.composeSystemMailFrom(ctx, from, l)
	if err != nil {
		return err
	}

	ctx, done := context.WithTimeout(ctx, systemMailTimeout)
	defer done()

	acct := b.accounts.forAddress(m.From)
	if acct == b.accounts.none { // removed while the email was composed
		return ErrCaptured
	}
	if acct.Off {
		return fmt.Errorf("send email: the mail account of %s is disabled", acct.Name())
	}

	transport := acct.connection()
	defer func() { _ = transport.Close() }()

	r, err := transport.Send(ctx, smtpclient.Mail{From: m.From, To: []string{l.To}, Body: m.Body}, smtpclient.Hooks{})
	if err == nil && len(r.Later) > 0 {
		err = errors.New(r.Later[0].Why)
	}
	if err != nil {
		return fmt.Errorf("send email: %w", err)
	}
	return nil
}

// Queue puts a system email into the outbox and returns when that is committed. It is then sent like
// every other mail; on a desk without a mail server it stays queued until it expires.
func (b *Bridge) Queue(ctx context.Context, l desk.SystemMail) error {
	m, err := b.composeSystemMail(ctx, l)
	if err != nil {
		return err
	}
	key := desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "letter", ID: m.MessageID[:min(len(m.MessageID), 64)]}
	_, err = b.store.Do(ctx, desk.Request{Actor: b.node(), Key: key, Command: m})
	return err
}

// chatDepartment returns the department that sends the system emails about a chat, or "" for the
// default one. In a consortium, patrons must hear from their own library.
func chatDepartment(r desk.Reader, number uint64) string {
	chat, err := r.Chat(number)
	if err != nil || r.MailScope(chat.Department) == nil {
		return ""
	}
	return chat.Department
}

// composeSystemMail composes a system email from its chatDepartment.
func (b *Bridge) composeSystemMail(ctx context.Context, l desk.SystemMail) (*desk.QueueSystemMail, error) {
	return b.composeSystemMailFrom(ctx, "", l)
}

func (b *Bridge) composeSystemMailFrom(ctx context.Context, from string, l desk.SystemMail) (*desk.QueueSystemMail, error) {
	var library string
	err := b.view(ctx, func(r desk.Reader) error {
		library = cmp.Or(b.local.Load().FromName, r.Setting(desk.NameSetting))
		if department := chatDepartment(r, l.Chat); department != "" {
			from = b.fromAddressIn(r, r.MailScope(department), department)
			library = b.libraryName(r, department)
		}

		from = cmp.Or(from, b.fromAddress(r, b.defaultDepartment(r)))
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("compose email: %w", err)
	}

	now := b.cfg.Now()
	id := cmp.Or(l.ID, strings.ToLower(rand.Text()))
	m := &desk.QueueSystemMail{
		Chat:      l.Chat,
		To:        l.To,
		From:      from,
		MessageID: "<" + id + "@" + b.cfg.Domain + ">",
		Date:      desk.TimeOf(now),
	}

	m.Deadline = l.Deadline
	m.Body, err = mail.Compose(mail.Draft{
		From:      mimeparse.Address{Name: library, Addr: from},
		To:        []mimeparse.Address{{Name: l.Name, Addr: l.To}},
		Subject:   l.Subject,
		Date:      now,
		MessageID: m.MessageID,
		Text:      l.Text,
		Purpose:   mail.Notification,
		Instance:  b.instance,
	})
	if err != nil {
		return nil, &desk.Error{Code: desk.Invalid, Field: desk.FieldEmail}
	}

	return m, nil
}

// MailProblem returns a one-line reason why email cannot be sent, or "" if no problem is known.
// captured is true if the desk has no mail server.
func (b *Bridge) MailProblem(ctx context.Context) (why string, captured bool, err error) {
	if b.Captured() {
		return "", true, nil
	}
	var acct *mailAccount
	err = b.view(ctx, func(r desk.Reader) error {
		acct = b.accounts.forAddress(b.fromAddress(r, b.defaultDepartment(r)))
		why = r.MailAccountStatus(acct.ID).Problem
		return nil
	})
	if err != nil {
		return "", false, fmt.Errorf("look up outgoing mail account: %w", err)
	}
	if acct.Off {
		return "all mail accounts are switched off", false, nil
	}

	acct.mu.Lock()
	defer acct.mu.Unlock()
	return cmp.Or(why, maildial.OneLine(acct.sendProblem.reason)), false, nil // the stored status omits brief failures
}

// systemMailTimeout limits Send, for which a user is waiting.
const systemMailTimeout = time.Minute

// ErrCaptured means that a system email was not sent because the desk has no mail server.
var ErrCaptured = errors.New("no mail server is configured (mail.server)")

// defaultDepartment returns the default department's ID, or "help" if there is none yet.
func (b *Bridge) defaultDepartment(r desk.Reader) string {
	for _, v := range r.Departments(desk.TimeOf(b.cfg.Now())) {
		if v.Default {
			return v.ID
		}
	}
	return "help"
}
