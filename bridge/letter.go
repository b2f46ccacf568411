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
	"refdesk/bridge/mailserver"
	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
)

// Send sends a letter at once, from any node, and stores nothing: it may hold a secret, such as a one-time link. The error
// says whether a server accepted it. Without a server the error is ErrCaptured, and the caller must show the letter to its writer.
func (b *Bridge) Send(ctx context.Context, l desk.Letter) error {
	if b.Captured() {
		return ErrCaptured
	}
	m, err := b.letter(ctx, l)
	if err != nil {
		return err
	}
	ctx, done := context.WithTimeout(ctx, letterTime)
	defer done()
	by := b.accounts.from(m.From)
	if by == b.accounts.none { // removed while the letter was composed
		return ErrCaptured
	}
	if by.Off {
		return fmt.Errorf("send a letter: the mail account of %s is off", by.Name())
	}
	transport := by.connection()
	defer func() { _ = transport.Close() }()
	r, err := transport.Send(ctx, outbox.Mail{From: m.From, To: []string{l.To}, Body: m.Body}, outbox.Hooks{})
	if err == nil && len(r.Later) > 0 {
		err = errors.New(r.Later[0].Why)
	}
	if err != nil {
		return fmt.Errorf("send a letter: %w", err)
	}
	return nil
}

// Queue puts a letter into the outbox and returns when that is committed. It is then sent like every other mail; on a desk
// without a mail server it stays queued until it expires.
func (b *Bridge) Queue(ctx context.Context, l desk.Letter) error {
	m, err := b.letter(ctx, l)
	if err != nil {
		return err
	}
	key := desk.Key{Kind: desk.KeyAdmin, Principal: "letter", ID: m.MessageID[:min(len(m.MessageID), 64)]}
	_, err = b.store.Do(ctx, desk.Request{Actor: b.node(), Key: key, Command: m})
	return err
}

// letter composes a letter from the desk's usual department.
func (b *Bridge) letter(ctx context.Context, l desk.Letter) (*desk.QueueNotice, error) {
	var from, library string
	err := b.view(ctx, func(r desk.Reader) error {
		from = b.writesFrom(r, b.defaultDepartment(r))
		library = cmp.Or(b.local.Load().FromName, r.Setting(desk.NameSetting))
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("write a letter: %w", err)
	}
	now := b.cfg.Now()
	id := cmp.Or(l.ID, strings.ToLower(rand.Text()))
	m := &desk.QueueNotice{Chat: l.Chat, To: l.To, From: from, MessageID: "<" + id + "@" + b.cfg.Domain + ">", Date: desk.At(now)}
	m.Deadline = l.Deadline
	m.Body, err = mail.Compose(mail.Draft{
		From: mail.Address{Name: library, Addr: from}, To: []mail.Address{{Name: l.Name, Addr: l.To}}, Subject: l.Subject,
		Date: now, MessageID: m.MessageID, Text: l.Text, Purpose: mail.Notification, Instance: b.instance,
	})
	if err != nil {
		return nil, &desk.Error{Code: desk.Invalid, Field: "email"}
	}
	return m, nil
}

// MailProblem says what keeps mail from leaving at the moment, in one line; "" = nothing, as far as anybody knows. Where no mail leaves the desk,
// captured is true.
func (b *Bridge) MailProblem(ctx context.Context) (why string, captured bool, err error) {
	if b.Captured() {
		return "", true, nil
	}
	var by *mailAccount
	err = b.view(ctx, func(r desk.Reader) error {
		by = b.accounts.from(b.writesFrom(r, b.defaultDepartment(r)))
		why = r.MailAccountStatus(by.ID).Problem
		return nil
	})
	if err != nil {
		return "", false, fmt.Errorf("look how letters leave: %w", err)
	}
	if by.Off {
		return "all mail accounts are switched off", false, nil
	}

	by.mu.Lock()
	defer by.mu.Unlock()
	return cmp.Or(why, mailserver.OneLine(by.sending.why)), false, nil // the record tells only of what lasts
}

// letterTime is how long a server may take for a letter that somebody waits for.
const letterTime = time.Minute

// ErrCaptured is a letter on a desk that has no mail server.
var ErrCaptured = errors.New("no mail server is configured (mail.server)")

// defaultDepartment is the department that letters come from; help if the desk has none yet.
func (b *Bridge) defaultDepartment(r desk.Reader) string {
	for _, v := range r.Departments(desk.At(b.cfg.Now())) {
		if v.Default {
			return v.ID
		}
	}
	return "help"
}
