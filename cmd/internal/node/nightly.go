// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"refdesk/bridge"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/wording"
)

// When the nightly backup is made.
const (
	nightlyLook    = 5 * time.Second  // how often a node looks whether it is its turn
	nightlyApart   = 30 * time.Second // how long each node leaves it to the one before it
	nightlyRetry   = time.Hour        // after a failure
	nightlyTimeout = 12 * time.Hour   // for one backup; then another node may begin
	nightlySlack   = time.Hour        // between this machine's clock and the desk's
	nightlyStale   = 36 * time.Hour   // a last good backup older than this is a trouble
)

// backUpNightly makes a backup every night, if the configuration says where. One node does it: the first by id that doesn't lead, since all
// chats pass through the one that leads. A night that was missed is made up for.
func (n *Node) backUpNightly(ctx context.Context) error {
	opened := time.Now()
	var tried *config.Config // with which this node has made a backup last, or failed to
	for lifetime.Every(ctx, nightlyLook) {
		file := n.newest.Load()
		wanted := file.Backup
		if n.lookAtBackupDir(wanted.Dir) {
			tried = nil
		}
		b, watched, err := n.backups(ctx)
		if err == nil && !watched {
			continue
		}
		members, errMembers := n.store.Members.List(ctx)
		if err = errors.Join(err, errMembers); err != nil {
			n.log.Warn("look whether the desk is to be backed up", "err", err)
			continue
		}
		now := time.Now()
		due := wanted.LastDue(now)
		if wanted.Dir != "" && nightlyTurn(b, n.cfg.Cluster.ID, members, due, opened, now, tried != file) {
			tried = file
			n.backUpNow(ctx, wanted, b)
			continue
		}
		if old := staleBackup(b, n.started, now); old != "" && b.Problem == "" {
			_, _ = n.do(ctx, &desk.ReportBackup{Begun: b.Begun, Problem: old}) // another node may have said it
		}
	}
	return nil
}

// lookAtBackupDir notes whether this node can write its backups, long before the night shows it. It reports whether that has just been mended.
func (n *Node) lookAtBackupDir(dir string) (mended bool) {
	closed := closedBackupDir(dir)
	was, _ := n.backupsClosed.Swap(closed).(string)
	return was != "" && closed == ""
}

// backupDirProblems lists a directory in which the next backup would fail.
func (n *Node) backupDirProblems() []problem {
	closed, _ := n.backupsClosed.Load().(string)
	if closed == "" {
		return nil
	}
	return []problem{{topic: admin.TopicBackup, own: true, head: n.cfg.Cluster.ID + " can't write backups", text: bridge.BackupTrouble(closed)}}
}

// backupProblems lists what is wrong with the last nightly backup.
func (n *Node) backupProblems(ctx context.Context, members []membership.Member, now time.Time) []problem {
	b, _ := n.nightlyStatus(ctx, members, now) // mailProblems tells of records that can't be read
	if b == nil || b.Problem == "" {
		return nil
	}
	return []problem{{topic: admin.TopicBackup, text: bridge.BackupTrouble(b.Problem)}}
}

// backups returns the state of the desk's backups, and whether there should be one every night: the desk makes them, or somebody's timer
// does.
func (n *Node) backups(ctx context.Context) (b desk.BackupStatus, watched bool, err error) {
	err = n.store.View(ctx, n.actor(), func(r desk.Reader) (err error) {
		if b, err = r.BackupStatus(); err != nil {
			return err
		}
		watched = r.Setting(desk.BackupWatchSetting) != "" || n.file().Backup.Dir != ""
		return nil
	})
	return b, watched, err
}

// nightlyTurn reports whether a node has to make the backup that was last due. Opened is when the node began to serve. After a failure it
// waits, unless the node or its configuration has been renewed since.
func nightlyTurn(b desk.BackupStatus, me string, members []membership.Member, due, opened, now time.Time, renewed bool) bool {
	night := due.Add(-nightlySlack)
	if b.Made.Std().After(night) {
		return false
	}
	from := due
	if opened.After(from) {
		from = opened
	}
	busy := func(m membership.Member) bool { return m.ID == b.Node && m.ID != me && m.Up }
	switch {
	case b.Begun == 0:
	case b.Ended == 0 && slices.ContainsFunc(members, busy) && now.Sub(b.Begun.Std()) < nightlyTimeout:
		return false
	case b.Ended != 0 && b.Begun.Std().After(night) && !renewed:
		from = b.Ended.Std().Add(nightlyRetry)
	}
	return !now.Before(from.Add(time.Duration(nodesBefore(me, members)) * nightlyApart))
}

// nodesBefore counts the nodes that come before one: those that don't lead in the order of their ids, then the one that leads.
func nodesBefore(me string, members []membership.Member) int {
	var order []string
	for _, leads := range []bool{false, true} {
		for _, m := range members {
			if m.Up && m.Voter && m.Leads == leads {
				order = append(order, m.ID)
			}
		}
	}
	return max(slices.Index(order, me), 0)
}

// staleBackup says that the last good backup is too old; "" = it isn't. Started is when the node did: before it couldn't make any.
func staleBackup(b desk.BackupStatus, started, now time.Time) string {
	last := b.Made.Std()
	if b.Begun == 0 || now.Sub(last) < nightlyStale || now.Sub(started) < nightlyStale {
		return ""
	}
	if b.Made == 0 {
		return "there is no good one yet"
	}
	return "the last good one is from " + dayAndTime(last)
}

// NightlyStatus is the state of the nightly backups.
type NightlyStatus struct {
	Made    time.Time `json:"made,omitzero"` // when the last good one began; missing = there is none
	Node    string    `json:"node"`          // that has it
	Place   string    `json:"place"`         // its directory there
	Bytes   uint64    `json:"bytes"`
	Problem string    `json:"trouble,omitempty"`
	Summary string    `json:"words"` // the same in a sentence
}

const noBackup = "There is no backup yet."

// nightlyStatus returns the state of the nightly backups, or nil if there are none.
func (n *Node) nightlyStatus(ctx context.Context, members []membership.Member, now time.Time) (*NightlyStatus, error) {
	b, watched, err := n.backups(ctx)
	if err != nil || !watched {
		return nil, err
	}
	if b.Begun == 0 {
		if waits := n.awaits(members, &desk.BeginBackup{}); waits != "" {
			return &NightlyStatus{Problem: "none is made " + waits, Summary: noBackup}, nil
		}
		return nil, nil
	}
	s := &NightlyStatus{Node: b.MadeBy, Place: b.Place, Bytes: b.Size, Problem: cmp.Or(b.Problem, staleBackup(b, n.started, now))}
	switch {
	case b.Made != 0:
		s.Made = b.Made.Std()
		s.Summary = fmt.Sprintf("The last backup is from %s: %s on %s, in %s.", dayAndTime(s.Made), wording.SizeOnDisk(b.Size), b.MadeBy, b.Place)
	case b.Ended == 0:
		s.Summary = fmt.Sprintf("%s is making the first backup.", b.Node)
	default:
		s.Summary = noBackup
	}
	return s, nil
}

// dayAndTime formats a time for people, in this machine's time zone.
func dayAndTime(t time.Time) string { return t.Local().Format("2 January 2006, 15:04") }

// backUpNow makes a backup unless another node was first.
func (n *Node) backUpNow(ctx context.Context, wanted config.Backup, last desk.BackupStatus) {
	reply, err := n.do(ctx, &desk.BeginBackup{Node: n.cfg.Cluster.ID, Last: last.Begun})
	if err != nil {
		return // another node makes it, or there is no majority: it is tried again
	}
	job := newNightlyJob(wanted, n.cfg.Desk.Dir, "", last.Size, n.cfg.Cluster.Reserve, n.log, func(string, int64, int64) {})
	r, err := job.run(ctx)
	if ctx.Err() != nil {
		return // this node stops; it begins anew when it is back, or another one does
	}
	if err != nil {
		r.Problem = wording.FirstWords(sentence(err).Error(), 900)
	}
	if r.Problem != "" {
		n.log.Error("the nightly backup needs attention", "trouble", r.Problem)
	}
	r.Begun = reply.At
	for {
		_, err := n.do(ctx, &r)
		if err == nil || errors.Is(err, &desk.Error{Code: desk.Conflict}) || !lifetime.Sleep(ctx, nightlyLook) {
			return
		}
	}
}
