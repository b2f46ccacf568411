// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
)

// RecordRead writes an audit entry for reading a chat or ticket, unless it is the user's own. kind is
// desk.AuditChat or desk.AuditTicket.
func (s *Service) RecordRead(ctx context.Context, who *Identity, kind string, number uint64) {
	s.logAuditError(ctx, who, s.Console.RecordRead(ctx, who.Actor, kind, number))
}

// RecordExport writes an audit entry for a data export.
func (s *Service) RecordExport(ctx context.Context, who *Identity, what string) {
	s.logAuditError(ctx, who, s.Console.RecordExport(ctx, who.Actor, what))
}

// logAuditError logs a failure to write an audit entry. It does nothing if err is nil.
func (s *Service) logAuditError(ctx context.Context, who *Identity, err error) {
	if err != nil {
		s.Log.WarnContext(ctx, "failed to write audit log entry", "staff", who.Account, "err", err)
	}
}
