// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"

	"refdesk/cluster/desk"
)

// RecordRead records a read access in the audit log. kind is desk.AuditChat, desk.AuditTicket or
// desk.AuditDirectory. The desk ignores reads of the actor's own chats and tickets.
func (c *Console) RecordRead(ctx context.Context, actor desk.Actor, kind string, number uint64) error {
	return c.audit.Read(ctx, actor, kind, number)
}

// RecordExport records a data export in the audit log.
func (c *Console) RecordExport(ctx context.Context, actor desk.Actor, what string) error {
	return c.audit.Export(ctx, actor, what)
}
