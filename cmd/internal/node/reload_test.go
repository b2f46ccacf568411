// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/cmd/internal/node/replica"
)

// What the pages change stays when a node starts again, whatever its file says, until somebody
// changes the file.
func TestStoredSettingsSurviveRestart(t *testing.T) {
	testenv.SkipIfShort(t)
	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen, cfg.Desk.Name = t.TempDir(), "127.0.0.1:0", "127.0.0.1:0", "Willowmere"
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var nobody *nodetest.Cert
	own := nobody.Sign(t, "desk", time.Now(), time.Now().AddDate(1, 0, 0), "localhost")
	cfg.TLS.Cert, cfg.TLS.Key = filepath.Join(cfg.Desk.Dir, "door.pem"), filepath.Join(cfg.Desk.Dir, "door.key")
	nodetest.WriteFile(t, cfg.TLS.Cert, own.PEM())
	nodetest.WriteFile(t, cfg.TLS.Key, own.KeyPEM(t))
	set := func(name string, d time.Duration) {
		cfg = cfg.Clone()
		cfg.Clocks[name] = config.Duration{Duration: d}
	}

	holds := func(ctx context.Context, n *Node, when, name string, deadline, transfer time.Duration) {
		t.Helper()
		err := n.store.View(ctx, replica.Admin(), func(r desk.Reader) error {
			is := r.Setting(desk.NameSetting)
			a := r.Timeout(desk.TimeoutClaimDeadline)
			b := r.Timeout(desk.TimeoutTransfer)
			if is != name || a != deadline || b != transfer {
				t.Errorf("%s: %s, %s, %s; want %s, %s, %s", when, is, a, b, name, deadline, transfer)
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	}

	var log logBuffer
	set("transfer", 50*time.Second)
	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		holds(ctx, n, "a new desk", "Willowmere", time.Minute, 50*time.Second)
		if err := n.store.DoAsAdmin(ctx, &desk.SetSetting{Setting: desk.Setting{Name: "clock.claim_deadline", Value: "90s"}}); err != nil {
			t.Fatal(err)
		}
	})

	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		holds(ctx, n, "started again", "Willowmere", 90*time.Second, 50*time.Second)
	})

	if err := os.Remove(filepath.Join(cfg.Desk.Dir, "configured.json")); err != nil { // as after a release that didn't keep it
		t.Fatal(err)
	}

	set("transfer", 40*time.Second)
	servers := [2]net.Listener{listenLocal(t), listenLocal(t)}
	cfg.XMPP.Component = config.Component{
		Server:      servers[0].Addr().String(),
		Secret:      "one",
		StaffDomain: "library.test",
	}

	withNode(t, cfg, &log, func(ctx context.Context, n *Node, reread chan<- config.Config) {
		holds(ctx, n, "upgraded", "Willowmere", 90*time.Second, 40*time.Second)
		set("claim_deadline", 45*time.Second)
		cfg.HTTP.Sites = []string{"https://www.library.example"}
		cfg.HTTP.FilesHost = "f.localhost"
		cfg.Limits.BodyBytes = 65000
		cfg.Mail.Server = "127.0.0.1:1"
		cfg.Mail.Domain = "mail.example"
		link, err := servers[0].Accept()
		if err != nil {
			t.Fatal(err)
		}

		cfg.XMPP.Component.Server = servers[1].Addr().String()
		cfg.XMPP.Component.Secret = "another"
		cfg.TLS.ACME = config.ACME{Email: "it@library.test", Directory: "https://127.0.0.1:1/dir"} // where nobody is
		cfg.OIDC.Issuer = "http://127.0.0.1:1"
		cfg.OIDC.Name = "town account"
		cfg.OIDC.ClientID = "desk"
		cfg.Groups.Others = "trainee"
		reread <- cfg
		reread <- cfg // when it takes the second one it is done with the first
		holds(ctx, n, "changed while it runs", "Willowmere", 45*time.Second, 40*time.Second)
		if got := n.web.Sites(); !slices.Equal(got, []string{"https://www.library.example"}) {
			t.Errorf("the sites are %q", got)
		}

		if n.sso.OIDC().Name() != "town account" || n.sso.Rules().Default != desk.RoleTrainee {
			t.Error("staff still sign in as before")
		}
		if n.mail.Captured() {
			t.Error("no mail leaves, though the file names a server")
		}

		for !strings.Contains(n.certs.State().Problem, "127.0.0.1:1 did not issue a certificate") {
			if !lifetime.Sleep(ctx, 50*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatalf("no certificate was ordered, and the node says %q", n.certs.State().Problem)
			}
		}

		_ = link.Close()
		link, err = servers[1].Accept()
		if err != nil {
			t.Fatal(err)
		}

		_ = link.Close()
		cfg.TLS.ACME = config.ACME{}
		reread <- cfg
		reread <- cfg
		if s := n.certs.State(); s.Problem != "" {
			t.Errorf("nobody is to sign any more, and the node says %q", s.Problem)
		}
	})

	if want := "These settings take effect at the next start: http.files_host, limits.body_bytes and mail.domain."; !strings.Contains(log.String(), want) {
		t.Errorf("the log doesn't say %q:\n%s", want, log.String())
	}
}

// Whoever has the node read its file again learns what came of it, also that nothing did.
func TestReloadResult(t *testing.T) {
	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", ""
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var log logBuffer
	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		var broken error
		file := cfg.Clone()
		n.opts.Read = func() (config.Config, config.Problems, error) {
			return file, config.Problems{{Key: "desk.nam", Text: "unknown key", Unknown: true}}, broken
		}

		file.HTTP.Sites = []string{"https://www.library.example"}
		file.HTTP.FilesHost = "f.localhost"
		var r adminapi.Reloaded
		if err := ctl.Call(ctx, cfg.Desk.Dir, "reload", nil, &r); err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(r.Changed, []string{"http.files_host", "http.sites"}) || !slices.Equal(r.Waiting, []string{"http.files_host"}) || len(r.Unknown) != 1 {
			t.Errorf("it says %+v", r)
		}
		if got := n.currentConfig().HTTP.Sites; !slices.Equal(got, file.HTTP.Sites) {
			t.Errorf("the node has answered before it took the file over: it has %q", got)
		}

		if s, _ := n.monitor.Status(ctx); !slices.Equal(s.Waiting, r.Waiting) {
			t.Errorf("status says that %q wait for a restart", s.Waiting)
		}

		broken = errors.New("refdesk.toml:3: write a quoted string")
		if err := ctl.Call(ctx, cfg.Desk.Dir, "reload", nil, &r); err == nil || err.Error() != broken.Error() {
			t.Errorf("with a broken file: %v", err)
		}
		if got := problemsOf(ctx, n); !strings.Contains(got, "reload failed") || !strings.Contains(got, broken.Error()) {
			t.Errorf("after a refusal, the problems are %q", got)
		}

		broken = nil
		if err := ctl.Call(ctx, cfg.Desk.Dir, "reload", nil, &r); err != nil || strings.Contains(problemsOf(ctx, n), "reload") {
			t.Errorf("with the file mended: %v, and the problems are %q", err, problemsOf(ctx, n))
		}

		file.HTTP.FilesHost = cfg.HTTP.FilesHost
		err := ctl.Call(ctx, cfg.Desk.Dir, "reload", nil, &r)
		if s, _ := n.monitor.Status(ctx); err != nil || len(s.Waiting) > 0 {
			t.Errorf("with the key changed back: %v, and %q wait", err, s.Waiting)
		}
	})
}
