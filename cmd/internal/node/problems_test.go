// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/cmd/internal/node/replica"
)

// A server that is only away counts as much as a password that is refused.
func TestUnreachableMailServerIsReported(t *testing.T) {
	cfg := newConfig(t)
	cfg.Mail.Server, cfg.Mail.TLS = "127.0.0.1:1", "none" // nothing is sent
	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, _ config.Config) {
		testenv.Eventually(t, "it is on the list", func() bool {
			_, err := n.store.Do(ctx, desk.Request{
				Actor: n.store.Actor(),
				Command: &desk.ReportMailAccount{
					Account: desk.ConfiguredMail,
					Problem: "the mail server can't be reached",
				},
			})
			return err == nil && strings.Contains(problemsOf(ctx, n), "has stopped: the mail server can't be reached. Emails stay queued")
		})
	})
}

// A place for backups that can't be written is on the list once, and after the cure the backup is
// made without waiting for the next hour.
func TestUnwritableBackupDirectory(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	cfg := newConfig(t)
	cfg.Backup.Dir = filepath.Join(t.TempDir(), "share")
	nodetest.WriteFile(t, cfg.Backup.Dir, nil) // a file is closed even to root

	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, _ config.Config) {
		testenv.Eventually(t, "a backup has failed", func() bool {
			b, _ := desk.Read(ctx, n.store, n.store.Actor(), desk.Reader.BackupStatus)
			return b.Problem != ""
		})

		if got := problemsOf(ctx, n); strings.Count(got, "share can't be written") != 1 || n.backups.DirProblem() == "" {
			t.Errorf("the problems are %q", got)
		}
		if err := os.Remove(cfg.Backup.Dir); err != nil {
			t.Fatal(err)
		}
		testenv.Eventually(t, "it is forgotten", func() bool { return !strings.Contains(problemsOf(ctx, n), "backup") })
		testenv.WaitJobSucceeds(t, n.store.Jobs(), "backup scheduling")
	})
}

// A trial restore inherits the last status of the real desk's accounts, but never uses them.
func TestUnusedMailAccountIsNotReported(t *testing.T) {
	cfg := newConfig(t)
	cfg.Mail.Accounts = false
	account := desk.MailAccount{ID: "help", Address: "help@desk.test", Server: testenv.FreeAddr(t), SignIn: desk.MailPassword}

	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, _ config.Config) {
		nodetest.MustSucceed(t, n.mail.SetAccount(ctx, replica.Admin(), account, desk.MailSecrets{Password: "secret"}))
		_, err := n.store.DoAsNode(ctx, &desk.ReportMailAccount{Account: "help", Problem: "wrong password"})
		nodetest.MustSucceed(t, err)

		if got := problemsOf(ctx, n); strings.Contains(got, "has stopped") {
			t.Errorf("got %q, want no problem with the account", got)
		}
	})
}
