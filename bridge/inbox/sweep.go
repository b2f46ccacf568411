// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	sweepInterval = time.Hour
	sweepRetry    = 5 * time.Minute

	// erasureCheckInterval is how often the sweeper looks for a new erasure.
	erasureCheckInterval = 2 * time.Second

	// sweepBatchSize is how many emails are downloaded before the removed ones among them are deleted.
	sweepBatchSize = 200

	// gmailDailyDownload is how many bytes the sweeper downloads from Gmail in a day. At 2,500 MB, Gmail
	// would suspend the account, and with it new mail.
	gmailDailyDownload = 1 << 30
)

var (
	errDownload      = errors.New("download a filed email")
	errDownloadLimit = errors.New("paused for up to a day, to stay within Gmail's download limit")
)

// sweeper deletes the emails that the desk has erased or anonymised from Done and Too large. It has a
// goroutine and a connection of its own, so that it cannot hold up new mail.
type sweeper struct {
	reader *Mailbox
	box    *Mailbox // for connecting and fetching; it shares no state with reader, and has no size limit
	index  sweepIndex

	day        time.Time // when the counting of downloaded began
	downloaded int64
}

func newSweeper(reader *Mailbox) *sweeper {
	unlimited := *reader.inbox
	unlimited.cfg.MaxSize = math.MaxInt64

	s := &sweeper{reader: reader, box: NewMailbox(reader.cfg, &unlimited)}
	s.box.opened = true
	return s
}

func (s *sweeper) job() lifetime.Job {
	return lifetime.Job{
		Name: "mailbox sweep for " + cmp.Or(s.box.cfg.AccountAddress, s.box.cfg.User),
		Impact: "Emails still become tickets, but erased and anonymised ones stay in the folders Refdesk/Done and Refdesk/Too large. " +
			"If this lasts, check the folders' permissions, or delete those emails yourself.",
	}
}

// run sweeps at once, hourly and after each erasure, until ctx ends. It waits while the reader fails,
// because more logins could lock the account.
func (s *sweeper) run(ctx context.Context) {
	cfg := s.box.inbox.cfg
	var last time.Time
	var wait time.Duration
	var tried uint64

	for lifetime.Sleep(ctx, min(s.box.cfg.Poll, erasureCheckInterval)) {
		var erasure uint64
		err := s.view(ctx, func(r desk.Reader) {
			erasure = r.LastErasure()
		})

		due := erasure != tried || cfg.Now().Sub(last).Abs() >= wait // the clock may be set back
		if err != nil || !due || !s.reader.Health().Reading {
			continue
		}

		last = cfg.Now()
		tried = erasure
		err = s.sweep(ctx)
		s.job().Report(ctx, cfg.Log, withDiagnosis(err))

		wait = sweepInterval
		if err != nil && !lifetime.IsPermanent(err) {
			last = cfg.Now()
			wait = max(sweepRetry, diagnose(err).pause)
		}
	}
}

func (s *sweeper) view(ctx context.Context, f func(desk.Reader)) error {
	return s.box.inbox.store.View(ctx, desk.NodeActor(s.box.inbox.cfg.Node), func(r desk.Reader) error {
		f(r)
		return nil
	})
}

// sweep makes one pass. If that is complete, it records which erasures it has covered.
func (s *sweeper) sweep(ctx context.Context) error {
	var erasure, swept uint64
	var hasRecords bool
	err := s.view(ctx, func(r desk.Reader) {
		erasure = r.LastErasure()
		swept = r.SweptErasure(s.box.cfg.AccountID)
		hasRecords = len(r.MailGroups()) > 0
	})

	if err == nil && hasRecords {
		err = s.sweepMailbox(ctx)
	}
	if err == nil && erasure > swept {
		_, err = s.box.inbox.propose(ctx, desk.SaveSweptErasure(s.box.cfg.AccountID, erasure))
	}
	return err
}

// sweepMailbox reconnects if a download ends the connection.
func (s *sweeper) sweepMailbox(ctx context.Context) (err error) {
	if err := s.loadIndex(ctx); err != nil {
		return err
	}
	defer s.saveIndex()

	for range maxDisconnects + 1 { // by then, the email counts as unreadable
		err = s.sweepFolders(ctx)
		if !errors.Is(err, errDownload) || diagnose(err).reason != "" {
			break
		}
	}
	return err
}

// sweepFolders connects and sweeps each folder. It carries on after an unreadable email.
func (s *sweeper) sweepFolders(ctx context.Context) error {
	c, err := s.box.dial(ctx)
	if err != nil {
		return err
	}
	defer c.close()

	p := &sweepPass{sweeper: s, conn: c}
	err = c.withTimeout(func() (err error) {
		p.trash, err = c.gmailTrash()
		return err
	})
	if err != nil {
		return err
	}
	if !c.hasUIDPlus {
		return lifetime.Permanent(errors.New("the IMAP server lacks UID EXPUNGE (UIDPLUS), so nothing is deleted"))
	}

	for _, path := range c.ownPaths(folderDone, folderTooLarge) {
		if err := p.sweepFolder(ctx, path); err != nil {
			return err
		}
	}
	return p.unreadable.Err()
}

// sweepPass is the state of one connection.
type sweepPass struct {
	*sweeper
	conn       *imapConn
	trash      string // see gmailTrash
	unreadable lifetime.ItemErrors
}

// sweepFolder inspects the emails that the index shows as removed, and then those that it lacks.
func (p *sweepPass) sweepFolder(ctx context.Context, path string) error {
	box, err := p.conn.selectExisting(path, nil)
	if err != nil {
		return err
	}

	var all []messageInfo
	if box != nil && box.NumMessages > 0 {
		all, err = p.conn.listMessages(1)
		if err != nil {
			return err
		}
	}

	indexed, unknown := p.index.retain(p.conn, path, all)
	removed, err := p.removed(ctx, indexed)
	if err != nil {
		return err
	}

	for batch := range slices.Chunk(slices.Concat(removed, unknown), sweepBatchSize) {
		if err := p.sweepBatch(ctx, batch); err != nil {
			return err
		}
	}
	return nil
}

// sweepBatch downloads some emails of the selected folder, and deletes the removed ones.
func (p *sweepPass) sweepBatch(ctx context.Context, batch []messageInfo) error {
	var identified []messageInfo
	var limited error
	for _, x := range batch {
		if limited = p.checkDownloadLimit(); limited != nil {
			break
		}

		found, err := p.identify(ctx, x)
		switch {
		case errors.Is(err, errUnreadable):
			p.unreadable.Add(fmt.Errorf("the email of %s in %s: %w", x.received.Format(time.RFC1123Z), p.conn.folder, errUnreadable))
		case err != nil:
			return err
		case found:
			identified = append(identified, x)
		}
	}

	removed, err := p.removed(ctx, identified)
	if err == nil && len(removed) > 0 {
		err = p.delete(removed)
	}
	return cmp.Or(err, limited)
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

// delete deletes emails from the selected folder, and checks that they are gone. Without the permission
// to expunge, Dovecot ignores the command and answers OK.
func (p *sweepPass) delete(emails []messageInfo) error {
	var set imap.UIDSet
	for _, x := range emails {
		set.AddNum(x.uid)
	}

	p.reader.filed.Lock()
	defer p.reader.filed.Unlock()

	what := "delete emails from " + p.conn.folder
	if err := p.conn.do(what, func() error { return p.conn.discard(set, p.trash) }); err != nil {
		return err
	}

	left, err := p.conn.fetchInfo(what, set, &imap.FetchOptions{UID: true})
	if err != nil {
		return err
	}
	if slices.ContainsFunc(left, func(x messageInfo) bool { return set.Contains(x.uid) }) {
		return fmt.Errorf("%s: the IMAP server ignored the command", what)
	}

	p.box.inbox.cfg.Log.Info("erased and anonymised emails deleted from the mailbox",
		"account", p.box.cfg.AccountID, "folder", p.conn.folder, "count", len(emails))
	return nil
}
