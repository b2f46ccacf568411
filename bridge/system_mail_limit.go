// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// maxSystemMailsPerDay limits the system emails that anonymous users can trigger to one mailbox in
// 24 hours.
const maxSystemMailsPerDay = 3

// QueueOnce queues a system email to an unverified address. Emails are deduplicated by ID for as long as
// they are retained (a month). A mailbox gets at most three in 24 hours, cluster-wide. Beyond that
// the error is Busy, and for a malformed address it is Invalid, both with Field "email".
//
// Each mailbox has three idempotency keys, and an email takes the first free one, so the limit also
// holds for concurrent calls.
func (b *Bridge) QueueOnce(ctx context.Context, l desk.SystemMail) error {
	m, err := b.composeSystemMail(ctx, l)
	if err != nil {
		return err
	}

	box := b.mailboxID(l.To)
	if known, err := b.queued(ctx, m.MessageID, desk.IdempotencyKey{}); known || err != nil {
		return err
	}

	for n := range maxSystemMailsPerDay {
		key := desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "letters to " + box, ID: strconv.Itoa(n + 1)}
		_, err = b.store.Do(ctx, desk.Request{Actor: b.node(), Key: key, Command: m})
		if !errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldKey}) {
			return err
		}
		if known, err := b.queued(ctx, m.MessageID, key); known || err != nil {
			return err
		}
	}

	return &desk.Error{Code: desk.Busy, Field: desk.FieldEmail}
}

// queued reports whether a system email with the Message-ID exists. If key is set, it first waits until
// this node has applied the command that used the key, which may be the same email queued through
// another node.
func (b *Bridge) queued(ctx context.Context, messageID string, key desk.IdempotencyKey) (known bool, err error) {
	for {
		var at desk.Cursor
		var applied bool
		err := b.view(ctx, func(r desk.Reader) error {
			_, err := r.SystemMailByID(messageID)
			at = r.Cursor()
			applied = key == desk.IdempotencyKey{} || r.Applied(key)
			known = err == nil
			return desk.IgnoreNotFound(err)
		})
		if err != nil || applied {
			return known, err
		}

		if err := b.store.WaitApplied(ctx, at.Seq+1); err != nil {
			return false, err
		}
	}
}

// mailboxID returns an HMAC of the address, ignoring case and any +tag. It does not reveal the
// address without the desk key.
func (b *Bridge) mailboxID(address string) string {
	local, domain, _ := strings.Cut(strings.ToLower(address), "@")
	if base, _, tagged := strings.Cut(local, "+"); tagged && base != "" {
		local = base
	}
	h := hmac.New(sha256.New, b.mailboxKey)
	h.Write([]byte(local + "@" + domain))
	return hex.EncodeToString(h.Sum(nil)[:16])
}
