// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"encoding/hex"
	"os"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/cmd/internal/node/jobs"
)

// startBackup starts a job that snapshots the desk into the data directory. The client then
// encrypts the snapshot into a backup.
func (s *Server) startBackup(context.Context, struct{}) (jobs.State, error) {
	return s.jobs.Start(func(ctx context.Context, report jobs.Reporter) (any, func(), error) {
		saved, err := s.Store.Save(ctx, report)
		if err != nil {
			return nil, nil, err
		}

		r := backups.Snapshot{
			Node:     s.Store.NodeID,
			Desk:     saved.Desk,
			Dir:      saved.Dir,
			Database: saved.Database,
			Epoch:    saved.Epoch,
			Seq:      saved.Seq,
			Digest:   hex.EncodeToString(saved.Digest),
			Files:    len(saved.Files),
			Missing:  saved.Missing,
		}

		cfg, err := s.Sites.ExportConfig()
		alone := configsync.Standalone(cfg)
		r.Config = string(alone.Encode())
		return r, func() { _ = os.RemoveAll(saved.Dir) }, err // the next start removes any leftovers
	})
}

func (s *Server) recordExternalBackup(ctx context.Context, report backups.Report) (any, error) {
	return nil, s.Backups.Record(ctx, report, func() error {
		_, err := s.setSetting(ctx, desk.Setting{Name: desk.BackupWatchSetting, Value: desk.SettingOn})
		return err
	})
}
