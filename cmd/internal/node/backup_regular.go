// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"log/slog"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/wording"
)

// RegularBackup is the result of BackupRegularly.
type RegularBackup struct {
	BackupResult
	Dir     string // its own
	Problem string // what somebody has to look after though it is made; "" = nothing
}

// BackupRegularly makes a backup for a timer as the desk makes its nightly ones: it writes it under a dated name in a directory, reads it
// back, and keeps so many there. The desk watches from then on that there is a new one every night.
func BackupRegularly(ctx context.Context, data, dir, keyFile string, keep int, report Progress) (b RegularBackup, err error) {
	job := newNightlyJob(config.Backup{Dir: dir, Keep: keep}, data, keyFile, 0, config.Default().Cluster.Reserve, slog.New(slog.DiscardHandler), report)
	r, err := job.run(ctx)
	if ctx.Err() != nil || errors.Is(err, ctl.ErrNotRunning) {
		return b, err
	}
	b = RegularBackup{job.made, r.Place, r.Problem}
	made := MadeBackup{Place: r.Place, Size: r.Size, Problem: r.Problem, Regular: true}
	if err != nil {
		made.Problem = wording.FirstWords(err.Error(), 900)
	}
	return b, errors.Join(err, RecordBackup(ctx, data, made))
}

// MadeBackup reports a backup that was made by another process than the node, or that has failed.
type MadeBackup struct {
	Place   string // its directory; "" = there is none
	Size    uint64
	Problem string `json:"Trouble"` // "" = it is good
	Regular bool   // there is to be one every night
}

// RecordBackup reports a backup to the node that runs on a data directory. A node of an earlier release counts none.
func RecordBackup(ctx context.Context, data string, b MadeBackup) error {
	err := ctl.Call(ctx, data, "backup made", b, nil)
	if ctl.Code(err) == ctl.UnknownCommand {
		return nil
	}
	return err
}

// recordBackup records a backup as the last one. Where the desk makes its own, those count alone: one by hand would take the place of
// tonight's.
func (n *Node) recordBackup(ctx context.Context, b MadeBackup) (any, error) {
	members, err := n.store.Members.List(ctx)
	if err != nil || n.file().Backup.Dir != "" || n.awaits(members, &desk.BeginBackup{}) != "" {
		return nil, err
	}
	for {
		last, watched, err := n.backups(ctx)
		if err == nil && !watched && b.Regular {
			_, err = n.setSetting(ctx, desk.Setting{Name: desk.BackupWatchSetting, Value: desk.SettingOn})
		}
		if err != nil || !watched && !b.Regular {
			return nil, err
		}
		begun, err := n.do(ctx, &desk.BeginBackup{Node: n.cfg.Cluster.ID, Last: last.Begun})
		if err == nil {
			_, err = n.do(ctx, &desk.ReportBackup{Begun: begun.At, Place: b.Place, Size: b.Size, Problem: b.Problem})
		}
		if !errors.Is(err, &desk.Error{Code: desk.Conflict}) { // another node has noted one meanwhile
			return nil, err
		}
	}
}
