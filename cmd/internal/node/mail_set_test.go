// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/replica"
)

func TestMailSetAndRemove(t *testing.T) {
	cfg := config.Default()
	cfg.HTTP.DemoPage = true // does not make a desk the demo
	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, cfg config.Config) {
		call := func(command string, args, result any) {
			t.Helper()
			if err := ctl.Call(ctx, cfg.Desk.Dir, command, args, result); err != nil {
				t.Fatalf("admin command %s failed: %v", command, err)
			}
		}
		oldServer := testenv.FreeAddr(t)
		newServer := testenv.FreeAddr(t)
		password := desk.MailSecrets{Password: "new"}
		call("mail add", adminapi.MailArgs{Password: "old", MailAccount: desk.MailAccount{
			ID: "help", Address: "help@library.example", SignIn: desk.MailPassword,
			Server: oldServer, UntrustedServers: []string{oldServer},
		}}, nil)

		for _, c := range []struct {
			change      adminapi.MailChange
			err, server string
			restricted  bool
		}{
			{adminapi.MailChange{ID: "other", Secrets: password}, "no such mail account", oldServer, true},
			{adminapi.MailChange{ID: "help", Server: newServer}, "--password-file", oldServer, true},
			{adminapi.MailChange{ID: "help", Secrets: desk.MailSecrets{Client: "x"}}, "with a password", oldServer, true},
			{adminapi.MailChange{ID: "help", Secrets: password}, "", oldServer, true},
			{adminapi.MailChange{ID: "help", Server: newServer, Secrets: password}, "", newServer, false},
		} {
			err := ctl.Call(ctx, cfg.Desk.Dir, "mail set", c.change, nil)
			if (err == nil) != (c.err == "") || (err != nil && !strings.Contains(err.Error(), c.err)) {
				t.Errorf("%+v: got error %v, want %q", c.change, err, c.err)
			}

			all, err := desk.Get(ctx, n.store, replica.Admin(), desk.Reader.MailAccounts)
			if err != nil {
				t.Fatal(err)
			}
			if a := all[0]; a.Server != c.server || slices.Contains(a.UntrustedServers, a.Server) != c.restricted {
				t.Errorf("%+v: got %+v, want server %s, restricted %v", c.change, a, c.server, c.restricted)
			}
		}

		var removed adminapi.MailRemoved
		call("mail remove", adminapi.ByID{ID: "help"}, &removed)
		if !removed.Stalled {
			t.Errorf("mail remove: got %+v, want Stalled", removed)
		}

		call("department add", desk.Department{ID: "maps", Name: "Maps"}, nil)
		question := &desk.AskQuestion{ID: "q", Department: "maps", Question: "Where?", Email: "ada@patron.example"}
		if _, err := n.store.Do(ctx, desk.Request{Actor: replica.Admin(), Command: question}); err != nil {
			t.Fatal(err)
		}
		testenv.Eventually(t, "status reports the queued acknowledgement", func() bool {
			var s health.Status
			call("status", nil, &s)
			reported := strings.Contains(strings.Join(s.Problems, " "), "No mail account can send")
			return reported && s.Mail != nil && s.Mail.Queued == 1
		})
	})
}

func TestQueuedMailAdviceWithAccountsDisabled(t *testing.T) {
	cfg := config.Default()
	cfg.Mail.Accounts = false
	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, cfg config.Config) {
		call := func(command string, args, result any) {
			t.Helper()
			if err := ctl.Call(ctx, cfg.Desk.Dir, command, args, result); err != nil {
				t.Fatalf("admin command %s failed: %v", command, err)
			}
		}
		call("mail add", adminapi.MailArgs{Password: "secret", MailAccount: desk.MailAccount{
			ID: "help", Address: "help@library.example", SignIn: desk.MailPassword, Server: testenv.FreeAddr(t),
		}}, nil)
		call("department add", desk.Department{ID: "maps", Name: "Maps"}, nil)
		question := &desk.AskQuestion{ID: "q", Department: "maps", Question: "Where?", Email: "ada@patron.example"}
		if _, err := n.store.Do(ctx, desk.Request{Actor: replica.Admin(), Command: question}); err != nil {
			t.Fatal(err)
		}

		var problems string
		testenv.Eventually(t, "status reports the queued acknowledgement", func() bool {
			var s health.Status
			call("status", nil, &s)
			problems = strings.Join(s.Problems, " ")
			return strings.Contains(problems, "No mail account can send")
		})
		if !strings.Contains(problems, "mail.accounts") || strings.Contains(problems, "mail add") {
			t.Errorf("got problems %q, want them to name mail.accounts instead of mail add", problems)
		}
	})
}
