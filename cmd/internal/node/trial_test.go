// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/smtp"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/setup"
)

const trialPromise = "reach the real desk"

func (d *agingDesk) currentStatus() (s health.Status) {
	d.t.Helper()
	d.must(ctl.Call(d.t.Context(), d.cfg.Desk.Dir, "status", nil, &s))
	return s
}

// replaceWithRestore stops the desk, and starts one that is restored from its backup.
func (d *agingDesk) replaceWithRestore(trial bool) {
	d.t.Helper()
	quiet := func(string, int64, int64) {}
	saved := filepath.Join(d.t.TempDir(), "saved")
	_, err := backups.Create(d.t.Context(), d.cfg.Desk.Dir, saved, "", quiet)
	d.must(err)

	r, err := setup.Restore(d.t.Context(), setup.RestoreOptions{
		Backup: saved,
		Dir:    filepath.Join(d.t.TempDir(), "data"),
		Key:    filepath.Join(d.cfg.Desk.Dir, keyring.File),
		Trial:  trial,
	}, quiet)
	d.must(err)

	d.stop()
	d.cfg, err = config.Load(r.File)
	d.must(err)
	d.start()
	d.signIn()
}

func TestTrialCloneNamesWhatIsOn(t *testing.T) {
	d := newAgingDesk(t, "desk.trial=true", "alarm.targets=mail it@desk.test")
	d.setUpLibrary()

	status := d.currentStatus()
	if len(status.Problems) > 0 {
		t.Errorf("got problems %q, want none", status.Problems)
	}
	for name, text := range map[string]string{"status": status.Summary, "banner": d.staffPage("/tickets", nil)} {
		for want, present := range map[string]bool{
			"mail.accounts": true, "mail.server": true, "mail.listen": true,
			"alarm.targets": true, "backup.dir": false, trialPromise: false,
		} {
			if got := strings.Contains(text, want); got != present {
				t.Errorf("%s: contains %q = %t, want %t", name, want, got, present)
			}
		}
	}

	d.replaceWithRestore(true)
	d.assertText(d.staffPage("/tickets", nil), "Trial copy", trialPromise)
	if got := d.currentStatus().Summary; strings.Contains(got, "still") {
		t.Errorf("status of a trial restore = %q, want nothing that is still on", got)
	}
}

func TestOnlyTrialRestoreStopsListeningForEmail(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	listener := d.cfg.Mail.Listen

	for _, trial := range []bool{false, true} {
		d.replaceWithRestore(trial)

		message := "From: bea@patron.test\r\nSubject: Loans\r\n\r\nCan I renew " + d.newID() + "?\r\n"
		err := smtp.SendMail(listener, nil, "bea@patron.test", []string{"help@desk.test"}, []byte(message))
		if tickets := len(recordsOf[desk.Ticket](d)); (err != nil) != trial || tickets != 1 {
			t.Errorf("trial = %t: got error %v and %d tickets, want only the first email to make a ticket", trial, err, tickets)
		}
	}
}

func TestOnlyTrialRestoreDropsSharedURL(t *testing.T) {
	const production = "production.localhost"
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("setting set", desk.Setting{Name: desk.AddressSetting, Value: "http://" + production + d.cfg.HTTP.Listen[len("127.0.0.1"):]})

	for _, trial := range []bool{false, true} {
		d.replaceWithRestore(trial)

		var invitation adminapi.InviteResult
		args := adminapi.InviteArgs{Account: "admin", Reset: true, Show: true}
		d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "staff invite", args, &invitation))
		chat, _ := d.send(d.newRequest("/chat/"+department, "", nil))

		for name, text := range map[string]string{"link": invitation.Link, "embed code": d.staffPage("/widget", nil), "chat": chat} {
			if got := strings.Contains(text, production); got == trial {
				t.Errorf("trial = %t: the %s names production = %t, want %t", trial, name, got, !trial)
			}
		}
	}
}
