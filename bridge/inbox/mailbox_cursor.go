// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
)

// cursor records which messages in a folder have been processed. It is stored as a replicated
// setting, not on the mail server, so that a new leader can resume from it.
type cursor struct {
	Validity uint32
	// From is the lowest UID that may be new. Lower UIDs are processed or predate the account.
	From       imap.UID
	Since      time.Time // when the account was added
	Renumbered bool      // UIDVALIDITY has changed, so old messages may have new UIDs
	// Handled holds the UIDs at or above From that were processed but remain in the folder.
	Handled imap.UIDSet
}

// matches reports whether the cursor's UIDs are valid in a folder. A UIDNEXT below the cursor means
// that the mailbox was replaced by one with the same UIDVALIDITY.
func (cur *cursor) matches(box *imap.SelectData) bool {
	return cur.Validity == box.UIDValidity && (box.UIDNext == 0 || box.UIDNext >= cur.From)
}

// skipAllBut marks all UIDs up to last as handled, except wanted, which must be in ascending order.
func (cur *cursor) skipAllBut(wanted []imap.UID, last imap.UID) {
	open := append(slices.Clone(wanted), last+1)
	cur.From = open[0]
	cur.Handled = nil

	for i, uid := range wanted {
		if next := open[i+1]; next > uid+1 {
			cur.Handled.AddRange(uid+1, next-1)
		}
	}
}

// cursorSetting returns the name of the cursor's setting. It includes the server, because unrelated
// servers can use the same UIDVALIDITY.
func (b *Mailbox) cursorSetting() string {
	sum := sha256.Sum256([]byte(b.cfg.Address + "\n" + b.cfg.User + "\n" + b.cfg.Folder))
	return desk.MailboxSetting + hex.EncodeToString(sum[:12])
}

func (b *Mailbox) readCursor(ctx context.Context) (*cursor, error) {
	return b.readCursorNamed(ctx, b.cursorSetting())
}

func (b *Mailbox) readCursorNamed(ctx context.Context, setting string) (*cursor, error) {
	text, err := desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), func(r desk.Reader) string {
		return r.Setting(setting)
	})
	if err != nil || text == "" {
		return nil, err
	}
	return parseCursor(text)
}

func parseCursor(text string) (*cursor, error) {
	cur := &cursor{}
	var since int64
	var handled string

	// The fifth field is optional.
	if n, err := fmt.Sscanf(text, "%d %d %d %t %s", &cur.Validity, &cur.From, &since, &cur.Renumbered, &handled); n < 4 {
		return nil, fmt.Errorf("read mailbox cursor: %w", err)
	}

	cur.Since = time.UnixMilli(since)
	cur.Handled = parseUIDs(handled)
	return cur, nil
}

// String returns the stored form. UID ranges that do not fit in a setting are dropped from the end,
// and deduplication catches those messages.
func (cur *cursor) String() string {
	const limit = 900
	text := fmt.Sprintf("%d %d %d %t", cur.Validity, cur.From, cur.Since.UnixMilli(), cur.Renumbered)
	handled := cur.Handled
	for len(handled) > 0 && len(handled.String()) > limit {
		handled = handled[:len(handled)-1]
	}

	if len(handled) > 0 {
		text += " " + handled.String()
	}
	return text
}

// parseUIDs parses the output of UIDSet.String, such as "57:60,63".
func parseUIDs(text string) (all imap.UIDSet) {
	for part := range strings.SplitSeq(text, ",") {
		var from, to imap.UID
		switch n, _ := fmt.Sscanf(part, "%d:%d", &from, &to); n {
		case 1:
			all.AddNum(from)
		case 2:
			all.AddRange(from, to)
		}
	}
	return all
}

func (b *Mailbox) writeCursor(ctx context.Context, cur *cursor) error {
	setting := desk.Setting{Name: b.cursorSetting(), Value: cur.String()}
	if _, err := b.inbox.propose(ctx, &desk.SetSetting{Setting: setting}); err != nil {
		return fmt.Errorf("save mailbox cursor: %w", err)
	}
	return nil
}

// advance moves From to the first unprocessed UID and returns all unprocessed UIDs. present must
// list the folder's UIDs starting at From, in ascending order.
func (cur *cursor) advance(present []imap.UID) []imap.UID {
	var left []imap.UID
	for _, uid := range present {
		if !cur.Handled.Contains(uid) {
			left = append(left, uid)
		}
	}

	switch {
	case len(left) > 0:
		cur.From = left[0]
	case len(present) > 0:
		cur.From = present[len(present)-1] + 1
	}

	var handled imap.UIDSet
	for _, uid := range present {
		if uid > cur.From && cur.Handled.Contains(uid) {
			handled.AddNum(uid)
		}
	}

	cur.Handled = handled
	return left
}
