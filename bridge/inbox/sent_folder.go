// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"
)

// HasSentCopy reports whether a message is in the Sent folder or, as a copy to ourselves, in the inbox.
func (b *Mailbox) HasSentCopy(ctx context.Context, messageID string) (bool, error) {
	yes := false
	err := b.withConn(ctx, "search for sent message", func(c *imapConn) error {
		for _, name := range slices.Compact([]string{b.cfg.Folder, c.sentFolder()}) {
			found, err := c.find(name, []string{messageID})
			if err != nil {
				return err
			}
			yes = yes || len(found) > 0
		}
		return b.reselect(c)
	})

	return err == nil && yes, err
}

// SaveSent appends a message to the Sent folder with the \Seen flag.
func (b *Mailbox) SaveSent(ctx context.Context, mail []byte, sent time.Time) error {
	const what = "save a copy of a sent message"
	var refusal error // such as a full mailbox, which is no reason to end the connection
	err := b.withConn(ctx, what, func(c *imapConn) error {
		err := c.appendSent(mail, sent)
		if isServerError(err) {
			refusal = fmt.Errorf("%s: %w", what, err)
			err = nil
		}
		return err
	})
	if err != nil {
		return err
	}

	return refusal
}

// request is an operation to run on the IMAP connection. An error closes the connection.
type request struct {
	what   string
	do     func(*imapConn) error
	result chan error
}

// withConn runs f on the reader's connection between polls.
func (b *Mailbox) withConn(ctx context.Context, what string, f func(*imapConn) error) error {
	q := request{what, f, make(chan error, 1)}
	select {
	case b.requests <- q:
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(b.cfg.Watchdog):
		return errNotReading
	}

	select {
	case err := <-q.result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// blockSize is how many bytes APPEND writes between watchdog resets.
const blockSize = 64 << 10

func (c *imapConn) appendSent(mail []byte, sent time.Time) error {
	folder := c.sentFolder()
	if folder == "" {
		folder = "Sent"
		if err := c.create(folder); err != nil {
			return err
		}
	}

	w := c.client.Append(folder, int64(len(mail)), &imap.AppendOptions{Flags: []imap.Flag{imap.FlagSeen}, Time: sent})
	for block := range slices.Chunk(mail, blockSize) {
		if _, err := w.Write(block); err != nil {
			return err
		}
		c.resetWatchdog()
	}

	if err := w.Close(); err != nil {
		return err
	}

	_, err := w.Wait()
	return err
}
