// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

// fileAt appends an email to Done as a migration does, and advances the clock by an hour.
func (h *hosted) fileAt(arrived time.Time, email string) {
	h.t.Helper()
	h.connect(donePath, func(_ *Mailbox, c *imapConn) error {
		cmd := c.client.Append(donePath, int64(len(email)), &imap.AppendOptions{Time: arrived, Flags: []imap.Flag{filedKeyword}})
		if _, err := cmd.Write([]byte(email)); err != nil {
			return err
		}
		if err := cmd.Close(); err != nil {
			return err
		}
		_, err := cmd.Wait()
		return err
	})
	h.desk.Advance(time.Hour)
}

// fileChecked has the desk check an email in Done that arrives now.
func (h *hosted) fileChecked(wantTickets, wantSkipped int) (arrived time.Time) {
	h.t.Helper()
	arrived = h.desk.Now()
	h.fileAt(arrived, patronEmail("test", "test", TestHeader+": us"))
	h.assertPass(wantTickets, wantSkipped)
	return arrived
}

// An unknown email from before the checkpoint stands for one that retention has made the desk forget.
func TestMigrationKeepsLostMailApartFromForgottenMail(t *testing.T) {
	for name, restore := range map[string]bool{"running": false, "restored": true} {
		t.Run(name, func(t *testing.T) {
			h := newHosted(t, mailtest.StartGmail)
			h.assertPass(0, 0)
			reportedAt := h.desk.Now()
			h.fileAt(reportedAt, questions("reported", 1)[0])
			forgottenAt := h.fileChecked(0, 1)

			// The desk connects before the migration has copied anything.
			h.site.RenameFolder(hostedAddress, donePath, "Old")
			h.assertPass(0, 0)

			h.fileAt(reportedAt, questions("reported", 1)[0])
			h.fileAt(forgottenAt, questions("forgotten", 1)[0])
			h.fileAt(h.desk.Now(), questions("lost", 1)[0])
			if restore {
				h.desk.Admin(&desk.RecoverDesk{Keep: "n0"})
			}
			h.assertPass(0, 2)
			h.assertPass(0, 2) // the report's period now includes the forgotten email

			h.decide(desk.ImportSkipped)
			h.assertPass(2, 0)
		})
	}
}

func TestNewLoginIsNoMigration(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.assertPass(0, 0)
	checked := h.fileChecked(0, 0)

	h.cfg.User = "DESK@desk.test"
	h.fileAt(checked, questions("lost", 1)[0])
	h.assertPass(0, 1)
}

func TestFutureArrivalDoesNotHideLostMail(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.assertPass(0, 0)
	h.fileAt(h.desk.Now().AddDate(1, 0, 0), patronEmail("test", "test", TestHeader+": us"))
	h.fileChecked(0, 0)

	h.fileAt(h.desk.Now(), questions("lost", 1)[0])
	h.site.Renumber(hostedAddress, donePath)
	h.assertPass(0, 1)
}

func TestCheckpointIsWrittenOnlyWhenItChanges(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.assertPass(0, 0)
	m := NewMailbox(h.cfg, h.inbox)
	before := stateOf(t, m)

	checked := h.fileChecked(0, 0)
	if got := stateOf(t, m); got.Done.Checked != desk.TimeOf(checked.Truncate(time.Second)) || got.Revision != before.Revision {
		t.Errorf("got %+v, want a checkpoint at %s and revision %d", got, checked, before.Revision)
	}

	sweptAt(h).mustSweep() // records the unmatched probe, which the reader's sweeper might otherwise do below
	h.desk.Before(func(c desk.Command) error {
		t.Errorf("got %+v, want no write", c)
		return nil
	})
	h.assertPass(0, 0)
}
