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

// lettersADay is how many letters a mailbox gets within 24 hours that anybody can have had sent there.
const lettersADay = 3

// QueueOnce queues a letter to an address that nobody has proved to be theirs. A letter with the ID of an earlier one is
// not queued again as long as that one is kept, which is a month. A mailbox gets three within 24 hours, whichever nodes are
// asked; one more is Busy (Field "email"). What can't be an address is Invalid (Field "email").
//
// Each of the three has a key in the log, which makes the number hold at any time. A key that another letter has taken
// is skipped.
func (b *Bridge) QueueOnce(ctx context.Context, l desk.Letter) error {
	m, err := b.letter(ctx, l)
	if err != nil {
		return err
	}
	box := b.mailboxID(l.To)
	if known, err := b.queued(ctx, m.MessageID, desk.Key{}); known || err != nil {
		return err
	}
	for n := range lettersADay {
		key := desk.Key{Kind: desk.KeyAdmin, Principal: "letters to " + box, ID: strconv.Itoa(n + 1)}
		_, err = b.store.Do(ctx, desk.Request{Actor: b.node(), Key: key, Command: m})
		if !errors.Is(err, &desk.Error{Code: desk.Conflict, Field: "key"}) {
			return err
		}
		if known, err := b.queued(ctx, m.MessageID, key); known || err != nil {
			return err
		}
	}
	return &desk.Error{Code: desk.Busy, Field: "email"}
}

// queued reports whether there is a letter with a Message-ID. With a key it waits until this node has what took the key: that
// may be the same letter, asked for at another node a moment ago.
func (b *Bridge) queued(ctx context.Context, messageID string, key desk.Key) (known bool, err error) {
	for {
		var at desk.Cursor
		var here bool
		err := b.view(ctx, func(r desk.Reader) error {
			_, err := r.Notice(messageID)
			at, here, known = r.Cursor(), key == desk.Key{} || r.Applied(key), err == nil
			return desk.IgnoreNotFound(err)
		})
		if err != nil || here {
			return known, err
		}
		if err := b.store.WaitApplied(ctx, at.Seq+1); err != nil {
			return false, err
		}
	}
}

// mailboxID is a name for the mailbox behind an address that gives the address away to nobody without the desk's key. Case
// and what follows a "+" don't make another mailbox.
func (b *Bridge) mailboxID(address string) string {
	local, domain, _ := strings.Cut(strings.ToLower(address), "@")
	if base, _, tagged := strings.Cut(local, "+"); tagged && base != "" {
		local = base
	}
	h := hmac.New(sha256.New, b.mailboxKey)
	h.Write([]byte(local + "@" + domain))
	return hex.EncodeToString(h.Sum(nil)[:16])
}
