// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

// noteWithin limits how long people wait for their entry in the audit log; without a majority they can still read.
const noteWithin = time.Second

// maxNoted is how many readings a node remembers.
const maxNoted = 4096

// NoteRead records in the audit log that a member of staff reads something: desk.AuditChat, desk.AuditTicket or desk.AuditDirectory. The desk
// leaves out what is their own.
func (c *Console) NoteRead(ctx context.Context, actor desk.Actor, kind string, number uint64) error {
	key, now := fmt.Sprint(actor.ID, " ", kind, " ", number), c.clock()
	if at, ok := c.noted.Get(key); ok && now.Sub(at) < desk.ReadAgain {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, noteWithin)
	defer cancel()
	_, err := c.store.Do(ctx, desk.Request{Actor: actor, Command: &desk.NoteAccess{What: desk.AuditRead, Of: kind, Ref: number}})
	if err == nil {
		c.noted.Add(key, now)
	}
	return err
}
