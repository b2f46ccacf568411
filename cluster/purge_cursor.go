// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
)

// purgeCursorFile holds the event cursor at which this node's last successful purge began.
const purgeCursorFile = "purged.json"

// purgeScanBatchSize is how many events missedPurge reads in one transaction.
const purgeScanBatchSize = 1000

// needsPurge reports whether an event removed text that must leave the disk promptly.
func needsPurge(e desk.Event) bool {
	switch e.Kind {
	case desk.ChatMessageRedacted, desk.ContentRemoved, desk.ErasureDone:
		return e.Value != desk.Corrected // a corrected typo does not justify a purge
	}
	return false
}

// purge removes redacted and erased text from the search index, the database and the log.
func (c *Cluster) purge(ctx context.Context) error {
	cursor, err := desk.Get(ctx, c, c.Consensus.Self(), desk.Reader.Cursor)
	if err != nil {
		return err
	}
	if err := c.cfg.Forget(ctx); err != nil {
		return err
	}
	if err := c.Consensus.Purge(ctx); err != nil {
		return err
	}

	data, err := json.Marshal(cursor)
	if err == nil {
		err = disk.WriteFile(filepath.Join(c.cfg.Dir, purgeCursorFile), data, 0o600)
	}
	if err != nil { // the next start purges again
		c.log.Debug("save the purge cursor", "err", err)
	}
	return nil
}

// missedPurge reports whether an event since the last purge needs one. In doubt, for example if
// those events have expired, it returns true.
func (c *Cluster) missedPurge(ctx context.Context) bool {
	var cursor desk.Cursor // without a file, all events count
	if data, err := os.ReadFile(filepath.Join(c.cfg.Dir, purgeCursorFile)); err == nil && json.Unmarshal(data, &cursor) != nil {
		return true
	}

	for {
		var batch desk.Batch
		err := c.store.View(ctx, func(src desk.ReadTx) (err error) {
			batch, err = desk.EventsAfter(src, c.Consensus.Self(), desk.TopicAll(), cursor, purgeScanBatchSize)
			return err
		})
		if err != nil || slices.ContainsFunc(batch.Events, needsPurge) {
			return true
		}
		if len(batch.Events) < purgeScanBatchSize {
			return false
		}
		cursor = batch.Cursor
	}
}
