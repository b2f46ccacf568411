// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

// auditTimeout limits the wait for an audit entry to commit, so that reads still work without a
// quorum.
const auditTimeout = time.Second

// maxAuditedReads is the capacity of Console.auditedReads.
const maxAuditedReads = 4096

// NoteRead records a read access in the audit log. kind is desk.AuditChat, desk.AuditTicket or
// desk.AuditDirectory. The desk ignores reads of the actor's own chats and tickets.
func (c *Console) NoteRead(ctx context.Context, actor desk.Actor, kind string, number uint64) error {
	key := fmt.Sprint(actor.ID, " ", kind, " ", number)
	now := c.clock()
	if at, ok := c.auditedReads.Get(key); ok && now.Sub(at) < desk.ReadAgain {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, auditTimeout)
	defer cancel()

	access := &desk.NoteAccess{What: desk.AuditRead, Of: kind, Ref: number}
	_, err := c.store.Do(ctx, desk.Request{Actor: actor, Command: access})
	if err == nil {
		c.auditedReads.Add(key, now)
	}

	return err
}
