// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	// sweepBatchSize is how many emails are downloaded before the removed ones among them are deleted. It
	// also limits the UIDs in one command.
	sweepBatchSize = 200

	// gmailDailyDownload is how many bytes the sweeper downloads from Gmail in a day. At 2,500 MB, Gmail
	// would suspend the account, and with it new mail.
	gmailDailyDownload = 1 << 30

	// Exchange answers a bulk download by throttling the mailbox for five minutes, which would delay new
	// mail. Microsoft publishes no limit. This is half the rate that imapsync uses there
	// (github.com/imapsync/imapsync/issues/272).
	exchangeDownloadPause = 500 * time.Millisecond
	unpacedDownloads      = 20 // at the start of each pass
)

var (
	errDownload      = errors.New("download a filed email")
	errDownloadLimit = errors.New("paused for up to a day, to stay within Gmail's download limit")

	// errNewGoal abandons a pass, so that a new erasure need not wait for its downloads.
	errNewGoal = errors.New("the sweep must start again")
)

// sweepPass is the state of one connection.
type sweepPass struct {
	*sweeper
	goal     uint64 // see readGoal
	conn     *imapConn
	trash    string // see gmailTrash
	sentPath string // "" = there is none, or it must be left alone

	sentChecked time.Time // when the pass began, or sweepNewSent last ran
	unindexed   int       // downloads of emails that the index lacked
	failures    lifetime.ItemErrors
}

// connect starts a pass. The caller closes its connection.
func (s *sweeper) connect(ctx context.Context, goal uint64) (*sweepPass, error) {
	c, err := s.box.dial(ctx)
	if err != nil {
		return nil, err
	}

	p := &sweepPass{sweeper: s, goal: goal, conn: c, sentChecked: time.Now()}
	err = c.withTimeout(func() (err error) {
		p.trash, err = c.gmailTrash()
		if err == nil {
			p.sentPath, err = s.findSent(c)
		}
		return err
	})
	if err == nil && !c.hasUIDPlus {
		err = lifetime.Permanent(errors.New("the IMAP server lacks UID EXPUNGE (UIDPLUS), so nothing is deleted"))
	}

	if err != nil {
		c.close()
		return nil, err
	}
	return p, nil
}

// downloads is a list of emails to inspect in one folder.
type downloads struct {
	folder   string
	validity uint32
	emails   []messageInfo
	paced    bool
}

// verdict is what the records say about some emails. The rest of them are kept.
type verdict struct {
	removed   []messageInfo // must be deleted
	unmatched int           // match no record
}

// sweepFolders deletes what the index shows as removed in any folder, and only then downloads what the
// index lacks. It carries on after a failure in one folder, and returns how many emails match no record.
func (p *sweepPass) sweepFolders(ctx context.Context) (unmatched int, err error) {
	paths := p.conn.ownPaths(folderDone, folderTooLarge)
	if p.sentPath != "" {
		paths = slices.Insert(paths, 0, p.sentPath)
	}

	var backlog []downloads
	for _, path := range paths {
		unknown, n, err := p.sweepIndexed(ctx, path)
		if err := p.tolerate(err); err != nil {
			return 0, err
		}

		backlog = append(backlog, unknown)
		unmatched += n
	}

	for _, unknown := range backlog {
		n, err := p.sweepAll(ctx, unknown)
		if err := p.tolerate(err); err != nil {
			return 0, err
		}
		unmatched += n
	}

	if err := p.tolerate(p.purgeTrash(ctx)); err != nil { // in case an earlier attempt failed
		return 0, err
	}
	return unmatched, p.failures.Err()
}

// tolerate records an error that concerns only one folder, and returns any other.
func (p *sweepPass) tolerate(err error) error {
	refused := isServerError(err) && !errors.Is(err, errDownload) && diagnose(err).reason == ""
	if refused || errors.Is(err, errIgnored) || errors.Is(err, errUnreadable) || errors.Is(err, errDownloadLimit) {
		p.failures.Add(err)
		return nil
	}
	return err
}

// sweepIndexed inspects the emails of a folder that the index shows as removed. It returns those that the
// index lacks, and how many of the others match no record.
func (p *sweepPass) sweepIndexed(ctx context.Context, path string) (unknown downloads, unmatched int, err error) {
	box, err := p.conn.selectExisting(path, nil)
	if err != nil {
		return downloads{}, 0, err
	}

	var all []messageInfo
	if box != nil && box.NumMessages > 0 {
		all, err = p.conn.listMessages(1)
		if err != nil {
			return downloads{}, 0, err
		}
	}

	indexed, lacking := p.index.retain(p.conn, path, all)
	if box == nil {
		return downloads{}, 0, nil
	}
	if path == p.sentPath {
		p.sent.open(box)
		slices.Reverse(lacking) // the newest notices have links that still work
	}

	unknown = downloads{folder: path, validity: box.UIDValidity, emails: lacking, paced: isExchange(box)}
	v, err := p.judge(ctx, indexed)
	if err == nil {
		_, err = p.sweepAll(ctx, downloads{folder: path, validity: box.UIDValidity, emails: v.removed})
	}
	return unknown, v.unmatched, err
}

// isExchange recognises Exchange by its flags: it stores $MDNSent, and no other keyword (MS-STANXIMAP
// §2.2.4). It announces no capability of its own.
func isExchange(box *imap.SelectData) bool {
	return hasFlag(box.Flags, imap.FlagMDNSent) && !slices.Contains(box.PermanentFlags, imap.FlagWildcard)
}

// sweepAll inspects emails in batches, and returns how many match no record. That can take hours, so it
// attends to new notices and erasures between batches.
//
// Judging the emails of linked tickets can scan all tickets, so they wait for the last batch. If the pass
// ends before that, the next one finds them in the index.
func (p *sweepPass) sweepAll(ctx context.Context, d downloads) (unmatched int, err error) {
	var postponed []messageInfo
	for len(d.emails) > 0 {
		if err := p.reopen(d); err != nil {
			return 0, err
		}

		identified, stopped := p.downloadBatch(ctx, &d)
		if stopped != nil && !errors.Is(stopped, errDownloadLimit) {
			return 0, stopped
		}

		if len(d.emails) == 0 || stopped != nil {
			identified = append(identified, postponed...)
		} else {
			var linked []messageInfo
			identified, linked, err = p.separateLinked(ctx, identified)
			if err != nil {
				return 0, err
			}
			postponed = append(postponed, linked...)
		}

		n, err := p.deleteRemoved(ctx, identified)
		if err = cmp.Or(err, stopped); err != nil {
			return 0, err
		}
		unmatched += n

		if err := p.attendToNews(ctx); err != nil {
			return 0, err
		}
	}
	return unmatched, nil
}

// reopen selects the folder of d again, and checks that its UIDs are still valid.
func (p *sweepPass) reopen(d downloads) error {
	box, err := p.conn.selectExisting(d.folder, nil)
	if err == nil && (box == nil || box.UIDValidity != d.validity) {
		err = fmt.Errorf("open the folder %s: %w", d.folder, errUIDValidity)
	}
	return err
}

// attendToNews sweeps the new emails in Sent if that is due, and returns errNewGoal after a new erasure.
func (p *sweepPass) attendToNews(ctx context.Context) error {
	if p.isSentDue() {
		err := p.sweepNewSent(ctx)
		p.sentJob().Report(ctx, p.box.inbox.cfg.Log, withDiagnosis(err))
		if err := p.tolerate(err); err != nil {
			return err
		}
	}

	goal, err := p.readGoal(ctx)
	if err == nil && goal != p.goal {
		err = errNewGoal
	}
	return err
}

func (p *sweepPass) isSentDue() bool { return time.Since(p.sentChecked) >= p.sentInterval }

// downloadBatch takes at least one email from d, and returns those that it has indexed.
func (p *sweepPass) downloadBatch(ctx context.Context, d *downloads) (identified []messageInfo, err error) {
	for range min(len(d.emails), sweepBatchSize) {
		x := d.emails[0]
		d.emails = d.emails[1:]

		if d.paced {
			p.unindexed++
			if p.unindexed > unpacedDownloads && !p.sleep(ctx, exchangeDownloadPause) {
				return nil, ctx.Err()
			}
		}

		found, err := p.download(ctx, x)
		switch {
		case errors.Is(err, errUnreadable):
			p.failures.Add(fmt.Errorf("the email of %s in %s: %w", x.received.Format(time.RFC1123Z), d.folder, errUnreadable))
		case err != nil:
			return identified, err
		case found:
			identified = append(identified, x)
		}

		if p.isSentDue() {
			break
		}
	}
	return identified, nil
}

// download indexes an email of the selected folder. It returns false if it is gone.
func (p *sweepPass) download(ctx context.Context, x messageInfo) (bool, error) {
	if p.conn.folder == p.sentPath {
		return p.identifySent(ctx, x)
	}
	if err := p.checkDownloadLimit(); err != nil {
		return false, err
	}
	return p.identify(ctx, x)
}

// judge compares indexed emails of the selected folder with the records.
func (p *sweepPass) judge(ctx context.Context, emails []messageInfo) (verdict, error) {
	if p.conn.folder == p.sentPath {
		return p.judgeSent(ctx, emails)
	}
	return p.judgeFiled(ctx, emails)
}

// separateLinked divides indexed emails of the selected folder by whether they belong to a linked ticket.
func (p *sweepPass) separateLinked(ctx context.Context, emails []messageInfo) (others, linked []messageInfo, err error) {
	records := p.box.inbox.newTokenRecords(ctx)
	keys := p.box.inbox.cfg.Keys.WithRecords(records)

	tickets := make([][]uint64, len(emails))
	for i, x := range emails {
		if id, ok := keys.ParseMessageID(p.index.get(p.conn, x).Sent.MessageID); ok {
			tickets[i] = append(tickets[i], id.Ticket)
		}
	}

	err = p.view(ctx, func(r desk.Reader) {
		hasLinks := func(number uint64) bool {
			t, err := r.UnmergedTicket(number)
			return err == nil && len(t.Links) > 0
		}

		for i, x := range emails {
			for _, k := range p.index.get(p.conn, x).Keys {
				if record, err := r.MailIn(k.Group, k.Dedupe); err == nil {
					tickets[i] = append(tickets[i], record.Ticket)
				}
			}

			if slices.ContainsFunc(tickets[i], hasLinks) {
				linked = append(linked, x)
			} else {
				others = append(others, x)
			}
		}
	})
	return others, linked, cmp.Or(records.err, err)
}

func (p *sweepPass) checkDownloadLimit() error {
	if now := p.box.inbox.cfg.Now(); now.Sub(p.day).Abs() >= 24*time.Hour {
		p.day = now
		p.downloaded = 0
	}

	if p.trash != "" && p.downloaded >= gmailDailyDownload {
		return errDownloadLimit
	}
	return nil
}

// deleteRemoved deletes the removed ones among emails that this pass has downloaded from the selected
// folder. It returns how many match no record.
func (p *sweepPass) deleteRemoved(ctx context.Context, emails []messageInfo) (unmatched int, err error) {
	v, err := p.judge(ctx, emails)
	if err != nil || len(v.removed) == 0 {
		return v.unmatched, err
	}

	if p.conn.folder != p.sentPath {
		p.reader.filed.Lock()
		defer p.reader.filed.Unlock()
		return v.unmatched, p.delete(v.removed, p.trash)
	}

	if err := p.rememberTrashed(v.removed); err != nil {
		return 0, err
	}
	if err := p.delete(v.removed, p.trash); err != nil {
		return 0, err
	}
	return v.unmatched, p.purgeTrash(ctx)
}

// errIgnored means that emails are still there after their deletion. Without the permission to expunge,
// Dovecot ignores the command and answers OK.
var errIgnored = errors.New("the IMAP server ignored the command")

// delete deletes emails from the selected folder as discard does, and checks that they are gone.
func (p *sweepPass) delete(emails []messageInfo, trash string) error {
	for batch := range slices.Chunk(emails, sweepBatchSize) {
		if err := p.deleteBatch(batch, trash); err != nil {
			return err
		}
	}
	return nil
}

func (p *sweepPass) deleteBatch(emails []messageInfo, trash string) error {
	var set imap.UIDSet
	for _, x := range emails {
		set.AddNum(x.uid)
	}

	what := "delete emails from " + p.conn.folder
	if err := p.conn.do(what, func() error { return p.conn.discard(set, trash) }); err != nil {
		return err
	}

	left, err := p.conn.fetchInfo(what, set, &imap.FetchOptions{UID: true})
	if err != nil {
		return err
	}
	if slices.ContainsFunc(left, func(x messageInfo) bool { return set.Contains(x.uid) }) {
		return fmt.Errorf("%s: %w", what, errIgnored)
	}

	p.box.inbox.cfg.Log.Info("emails deleted from the mailbox",
		"account", p.box.cfg.AccountID, "folder", p.conn.folder, "count", len(emails))
	return nil
}
