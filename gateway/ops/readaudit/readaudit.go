// SPDX-License-Identifier: Apache-2.0

// Package readaudit records reads and exports in the audit log, without making them depend on a
// quorum.
package readaudit

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lru"
)

const (
	commitTimeout = time.Second // the longest that a read waits for its audit entry
	maxRecent     = 4096
)

// Log writes audit entries. Its methods may be called concurrently.
type Log struct {
	store desk.Store
	now   func() desk.Time
	retry func(desk.Actor, desk.RecordAccess)

	// recent caches when each read was last audited, to avoid proposing a command for every repeat.
	// It is only an optimisation: the desk deduplicates audit entries itself.
	recent lru.Cache[string, desk.Time]
}

// New returns a Log. retry takes the entries that could not be committed. It must not block, and may
// be nil.
func New(store desk.Store, now func() desk.Time, retry func(desk.Actor, desk.RecordAccess)) *Log {
	recent := lru.New[string, desk.Time](maxRecent)
	return &Log{store: store, now: now, retry: retry, recent: recent}
}

// Read records a read access. kind is desk.AuditChat, desk.AuditTicket or desk.AuditDirectory. The
// desk ignores reads of the actor's own chats and tickets.
func (l *Log) Read(ctx context.Context, actor desk.Actor, kind string, number uint64) error {
	key := fmt.Sprint(actor.ID, " ", kind, " ", number)
	now := l.now()
	if at, ok := l.recent.Get(key); ok && now.Sub(at) < desk.RepeatedReadWindow {
		return nil
	}

	err := l.commit(ctx, actor, desk.RecordAccess{What: desk.AuditRead, Of: kind, Ref: number})
	if err == nil {
		l.recent.Add(key, now)
	}
	return err
}

// Export records a data export.
func (l *Log) Export(ctx context.Context, actor desk.Actor, what string) error {
	return l.commit(ctx, actor, desk.RecordAccess{What: desk.AuditExported, Of: what})
}

func (l *Log) commit(ctx context.Context, actor desk.Actor, access desk.RecordAccess) error {
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()

	_, err := l.store.Do(ctx, desk.Request{Actor: actor, Command: &access})
	if err != nil && l.retry != nil {
		l.retry(actor, access)
	}
	return err
}
