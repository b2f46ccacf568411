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

// mark says which mails of a folder the desk has dealt with. It is a setting, which is replicated, so that a new leader goes on where the
// last one stopped; the mail server keeps nothing for the desk.
type mark struct {
	Validity uint32
	// From is the first mail that may be new. Those below were there before the desk, or are dealt with.
	From    imap.UID
	Since   time.Time // when the account was added
	Renewed bool      // the server has renumbered the folder since, so that older mails may have new UIDs
	// Stay are the mails from From on that are dealt with and still lie in the folder, because the server can't move them.
	Stay imap.UIDSet
}

// matches reports whether the cursor's UIDs are valid in a folder. A UIDNEXT below the cursor means
// that the mailbox was replaced by one with the same UIDVALIDITY.
func (m *mark) matches(box *imap.SelectData) bool {
	return m.Validity == box.UIDValidity && (box.UIDNext == 0 || box.UIDNext >= m.From)
}

// skipAllBut marks all UIDs up to last as handled, except wanted, which must be in ascending order.
func (m *mark) skipAllBut(wanted []imap.UID, last imap.UID) {
	open := append(slices.Clone(wanted), last+1)
	m.From = open[0]
	m.Stay = nil

	for i, uid := range wanted {
		if next := open[i+1]; next > uid+1 {
			m.Stay.AddRange(uid+1, next-1)
		}
	}
}

// markSetting is the name of the setting that holds the mark. It includes the server, because
// unrelated servers can use the same UIDVALIDITY.
func (b *Mailbox) markSetting() string {
	sum := sha256.Sum256([]byte(b.cfg.Address + "\n" + b.cfg.User + "\n" + b.cfg.Folder))
	return desk.MailboxSetting + hex.EncodeToString(sum[:12])
}

func (b *Mailbox) readMark(ctx context.Context) (m *mark, err error) {
	text, err := desk.Get(ctx, b.inbox.store, desk.NodeActor(b.inbox.cfg.Node), func(r desk.Reader) string { return r.Setting(b.markSetting()) })
	if err != nil || text == "" {
		return nil, err
	}
	return parseMark(text)
}

func parseMark(text string) (*mark, error) {
	m := &mark{}
	var since int64
	var stay string
	// Earlier programs wrote four words, and read no more than these.
	if n, err := fmt.Sscanf(text, "%d %d %d %t %s", &m.Validity, &m.From, &since, &m.Renewed, &stay); n < 4 {
		return nil, fmt.Errorf("read where the mailbox stood: %w", err)
	}
	m.Since, m.Stay = time.UnixMilli(since), parseUIDs(stay)
	return m, nil
}

// String is how the mark is kept. A setting is short: of very many single mails the later ones are left out, and known by their content.
func (m *mark) String() string {
	const most = 900
	text := fmt.Sprintf("%d %d %d %t", m.Validity, m.From, m.Since.UnixMilli(), m.Renewed)
	stay := m.Stay
	for len(stay) > 0 && len(stay.String()) > most {
		stay = stay[:len(stay)-1]
	}
	if len(stay) > 0 {
		text += " " + stay.String()
	}
	return text
}

// parseUIDs reads what UIDSet.String wrote: 57:60,63.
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

func (b *Mailbox) writeMark(ctx context.Context, m *mark) error {
	if _, err := b.inbox.propose(ctx, &desk.SetSetting{Setting: desk.Setting{Name: b.markSetting(), Value: m.String()}}); err != nil {
		return fmt.Errorf("note where the mailbox stands: %w", err)
	}
	return nil
}

// waiting returns those of the folder's mails that aren't dealt with, and moves From up to the first of them. The caller gives all mails
// that lie there from From on, in their order.
func (m *mark) waiting(there []imap.UID) []imap.UID {
	var left []imap.UID
	for _, uid := range there {
		if !m.Stay.Contains(uid) {
			left = append(left, uid)
		}
	}
	switch {
	case len(left) > 0:
		m.From = left[0]
	case len(there) > 0:
		m.From = there[len(there)-1] + 1
	}
	var stay imap.UIDSet
	for _, uid := range there {
		if uid > m.From && m.Stay.Contains(uid) {
			stay.AddNum(uid)
		}
	}
	m.Stay = stay
	return left
}
