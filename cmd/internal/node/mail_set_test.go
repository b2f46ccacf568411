// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
)

func TestMailSetAndRemove(t *testing.T) {
	cfg := config.Default()
	cfg.HTTP.DemoPage = true // does not make a desk the demo
	newest(t, cfg, func(ctx context.Context, n *Node, cfg config.Config) {
		call := func(command string, args, result any) {
			t.Helper()
			if err := ctl.Call(ctx, cfg.Desk.Dir, command, args, result); err != nil {
				t.Fatalf("%s: %v", command, err)
			}
		}
		oldServer := testenv.FreeAddr(t)
		newServer := testenv.FreeAddr(t)
		password := desk.MailSecrets{Password: "new"}
		call("mail add", MailArgs{Password: "old", MailAccount: desk.MailAccount{
			ID: "help", Address: "help@library.example", SignIn: desk.MailPassword,
			Server: oldServer, Typed: []string{oldServer},
		}}, nil)

		for _, c := range []struct {
			change      MailChange
			err, server string
			restricted  bool
		}{
			{MailChange{ID: "other", Secrets: password}, "no such mail account", oldServer, true},
			{MailChange{ID: "help", Server: newServer}, "--password-file", oldServer, true},
			{MailChange{ID: "help", Secrets: desk.MailSecrets{Client: "x"}}, "with a password", oldServer, true},
			{MailChange{ID: "help", Secrets: password}, "", oldServer, true},
			{MailChange{ID: "help", Server: newServer, Secrets: password}, "", newServer, false},
		} {
			err := ctl.Call(ctx, cfg.Desk.Dir, "mail set", c.change, nil)
			if (err == nil) != (c.err == "") || (err != nil && !strings.Contains(err.Error(), c.err)) {
				t.Errorf("%+v: got error %v, want %q", c.change, err, c.err)
			}

			all, err := desk.Get(ctx, n.store, adminActor(), desk.Reader.MailAccounts)
			if err != nil {
				t.Fatal(err)
			}
			if a := all[0]; a.Server != c.server || slices.Contains(a.Typed, a.Server) != c.restricted {
				t.Errorf("%+v: got %+v, want server %s, restricted %v", c.change, a, c.server, c.restricted)
			}
		}

		var removed MailRemoved
		call("mail remove", ByID{ID: "help"}, &removed)
		if !removed.Stalled {
			t.Errorf("mail remove: got %+v, want Stalled", removed)
		}

		call("department add", desk.Department{ID: "maps", Name: "Maps"}, nil)
		question := &desk.AskQuestion{ID: "q", Department: "maps", Question: "Where?", Email: "ada@patron.example"}
		if _, err := n.store.Do(ctx, desk.Request{Actor: adminActor(), Command: question}); err != nil {
			t.Fatal(err)
		}
		testenv.Eventually(t, "status reports the queued acknowledgement", func() bool {
			var s StatusResult
			call("status", nil, &s)
			reported := strings.Contains(strings.Join(s.Problems, " "), "No mail account can send")
			return reported && s.Mail != nil && s.Mail.Queued == 1
		})
	})
}

func TestTLSAfterMove(t *testing.T) {
	for _, c := range []struct{ mode, from, to, want string }{
		{"tls", "a.test:465", "", "tls"},
		{"tls", "a.test:465", "a.test:587", ""},
		{"tls", "a.test:993", "a.test:1993", "tls"},
		{"none", "127.0.0.1:25", "127.0.0.1:587", "none"},
		{"none", "127.0.0.1:25", "a.test:2525", ""},
	} {
		if got := tlsAfterMove(c.mode, c.from, c.to); got != c.want {
			t.Errorf("%s from %s to %s: got %q, want %q", c.mode, c.from, c.to, got, c.want)
		}
	}
}
