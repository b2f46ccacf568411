// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/emersion/go-imap/v2"
)

// SaveSent puts a copy of a mail that the desk sent into the folder for sent mail, as one that was read.
func (b *Mailbox) SaveSent(ctx context.Context, mail []byte, sent time.Time) error {
	_, err := b.ask(ctx, request{mail: mail, sent: sent})
	return err
}

// ask has the connection do something between two looks at the mailbox.
func (b *Mailbox) ask(ctx context.Context, q request) (bool, error) {
	answer := make(chan response, 1)
	q.answer = answer
	busy := time.NewTimer(b.cfg.Watchdog)
	defer busy.Stop()
	select {
	case b.requests <- q:
	case <-ctx.Done():
		return false, ctx.Err()
	case <-busy.C:
		return false, errNotReading
	}
	select {
	case f := <-answer:
		return f.yes, f.err
	case <-ctx.Done():
		return false, ctx.Err()
	}
}

// respond does what was asked. The second error is one that ends the connection.
func (b *Mailbox) respond(l *imapConn, q *request) (response, error) {
	if q.mail == nil {
		yes, err := b.sent(l, q.id)
		return response{yes, err}, err
	}
	err := b.appendSent(l, q.mail, q.sent)
	var said *imap.Error
	if errors.As(err, &said) { // such as a full mailbox
		return response{err: err}, nil
	}
	return response{err == nil, err}, err
}

// blockSize is how much of a mail is written before the watchdog is told that it still goes on.
const blockSize = 64 << 10

func (b *Mailbox) appendSent(l *imapConn, mail []byte, sent time.Time) error {
	_, err := l.guarded(func(alive func()) error {
		folder := l.sentFolder()
		if folder == "" {
			folder = "Sent"
			if err := l.c.Create(folder, nil).Wait(); err != nil && !exists(err) {
				return err
			}
		}
		w := l.c.Append(folder, int64(len(mail)), &imap.AppendOptions{Flags: []imap.Flag{imap.FlagSeen}, Time: sent})
		for len(mail) > 0 {
			n := min(len(mail), blockSize)
			if _, err := w.Write(mail[:n]); err != nil {
				return err
			}
			mail = mail[n:]
			alive()
		}
		if err := w.Close(); err != nil {
			return err
		}
		_, err := w.Wait()
		return err
	})
	if err != nil {
		return fmt.Errorf("keep a copy of a sent mail: %w", err)
	}
	return nil
}
