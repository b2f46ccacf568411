// SPDX-License-Identifier: Apache-2.0

package auditcount

import (
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/console"
)

func TestFailedAuditWriteIsReportedAndRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}

		var jobs lifetime.Jobs
		c := New(s, "n0", slog.New(slog.DiscardHandler))
		go func() { _ = c.Run(lifetime.WithJobs(t.Context(), &jobs)) }()

		s.Refuse(errors.New("disk error"))
		front := console.New(s, s.Now, console.Options{RetryAudit: c.Retry})
		if err := front.RecordExport(t.Context(), desk.StaffActor("lena", "ended"), "chats"); err == nil {
			t.Fatal("the first attempt succeeded")
		}
		time.Sleep(2 * desk.AuditCountInterval)
		testenv.WaitJobFails(t, &jobs, "audit log", "entry for lena: disk error")

		s.Refuse(nil)
		time.Sleep(2 * desk.AuditCountInterval)
		testenv.WaitJobSucceeds(t, &jobs, "audit log")

		entries, err := desk.Get(t.Context(), s, desk.Actor{Kind: desk.AdminKind, ID: "test"}, func(r desk.Reader) []*desk.AuditEntry {
			return r.AuditLog(desk.AuditFilter{By: "lena"}, desk.PageRequest{Limit: 10}).Rows
		})
		if err != nil || len(entries) != 1 || entries[0].What != desk.AuditExported {
			t.Errorf("got %+v, %v, want one export", entries, err)
		}
	})
}
