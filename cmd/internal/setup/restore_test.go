// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/peers"
)

func quiet(string, int64, int64) {}

// A restored desk starts with the configuration that restore wrote and takes another node in,
// without a hand. The old desk's certificates open nothing there, even where its configuration is
// kept.
func TestJoinRestoredDesk(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "old"))
	o.Cluster = testenv.FreeAddr(t)
	o.Name = "Willowmere Library"
	o.Set = []string{"mail.server=smtp.library.example:587", "mail.user=refdesk", "mail.password_file=password", "clocks.transfer=7s"}
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(o.Dir, "password"), []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	old, stop := serve(t, file)
	saved := filepath.Join(t.TempDir(), "saved")
	if _, err := backups.Create(t.Context(), old.Desk.Dir, saved, "", quiet); err != nil {
		t.Fatal(err)
	}
	before := caOf(t, old.Desk.Dir)
	stop()

	key := filepath.Join(old.Desk.Dir, keyring.File)
	for name, prepare := range map[string]func(dir string) error{
		"with a configuration of its own": func(string) error { return nil },
		"with the old one and its certificates": func(dir string) error {
			err := os.MkdirAll(dir, 0o700)
			for _, name := range []string{configFile, "password", caFile, certFile, keyFile, serverCertFile, serverKeyFile} {
				data, errRead := os.ReadFile(filepath.Join(o.Dir, name))
				err = errors.Join(err, errRead, os.WriteFile(filepath.Join(dir, name), data, 0o600))
			}
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "new")
			if err := prepare(dir); err != nil {
				t.Fatal(err)
			}

			r, err := Restore(t.Context(), RestoreOptions{
				Backup: saved,
				Dir:    filepath.Join(dir, "data"),
				Key:    key,
			}, quiet)
			if err != nil {
				t.Fatal(err)
			}
			if r.File != filepath.Join(dir, "refdesk.toml") {
				t.Errorf("the configuration: %s", r.File)
			}

			cfg, stop := serve(t, r.File)
			defer stop()

			if cfg.Desk.Name != o.Name || cfg.Clocks["transfer"].Seconds() != 7 || cfg.Cluster.Listen != o.Cluster || cfg.Mail.User != "refdesk" {
				t.Errorf("the configuration: %+v", cfg)
			}

			after := caOf(t, cfg.Desk.Dir)
			if after == before {
				t.Error("nodes of the old desk could talk to the new one")
			}

			var token peers.TokenResult
			if err := ctl.Call(t.Context(), cfg.Desk.Dir, "join token", nil, &token); err != nil {
				t.Fatal(err)
			}

			at := testenv.FreeAddr(t)
			j, err := Join(t.Context(), JoinOptions{
				Token:   token.Token,
				Dir:     filepath.Join(t.TempDir(), "n1"),
				ID:      "n1",
				Cluster: at,
				HTTP:    "127.0.0.1:0",
				Tell:    io.Discard,
			})
			if err != nil || j.Nodes != 2 {
				t.Errorf("another node: %+v, %v", j, err)
			}
		})
	}
}

// caOf is by what machines that join know the desk that runs on a directory.
func caOf(t *testing.T, dir string) string {
	t.Helper()
	var r peers.TokenResult
	if err := ctl.Call(t.Context(), dir, "join token", nil, &r); err != nil {
		t.Fatal(err)
	}

	token, err := peers.ParseToken(r.Token)
	if err != nil {
		t.Fatal(err)
	}
	return token.Fingerprint
}

func TestConfigFor(t *testing.T) {
	for dir, want := range map[string]string{"/srv/desk/data": "/srv/desk/refdesk.toml", "/srv/desk": "/srv/desk/refdesk.toml"} {
		if got := ConfigFor(dir); got != want {
			t.Errorf("ConfigFor(%q) = %q, want %q", dir, got, want)
		}
	}
}

// A configuration that can't be written is a sentence, and the restore is done again once it can.
func TestRestoreIsRepeatedAfterAMistake(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "old"))
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}

	old, stop := serve(t, file)
	saved := filepath.Join(t.TempDir(), "saved")
	if _, err := backups.Create(t.Context(), old.Desk.Dir, saved, "", quiet); err != nil {
		t.Fatal(err)
	}

	stop()
	dir := filepath.Join(t.TempDir(), "all in one")
	r := RestoreOptions{
		Backup: saved,
		Dir:    dir,
		Key:    filepath.Join(old.Desk.Dir, keyring.File),
		Set:    []string{"http.listen=8080"},
	}

	if _, err := Restore(t.Context(), r, quiet); err == nil || !strings.Contains(err.Error(), "http.listen") {
		t.Fatalf("a wrong address: %v", err)
	}

	r.Set = nil
	got, err := Restore(t.Context(), r, quiet)
	if err != nil {
		t.Fatal(err)
	}
	if c, err := config.Load(got.File); err != nil || c.Desk.Dir != dir || !got.Written {
		t.Errorf("result = %+v with data directory %q, %v; want a newly written file with %q", got, c.Desk.Dir, err, dir)
	}

	serve(t, got.File)
}

// A desk that is restored to be tried neither sends nor reads by any account of the old one, and
// renews no sign-in.
func TestTrialRestore(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	var calls atomic.Int32
	called := make(chan struct{}, 1)
	over := make(chan struct{})
	go func() {
		defer close(over)
		for {
			c, err := server.Accept()
			if err != nil {
				return
			}

			calls.Add(1)
			select {
			case called <- struct{}{}:
			default:
			}
			_ = c.Close()
		}
	}()
	defer func() { _ = server.Close(); <-over }()

	at := server.Addr().String()
	o := options(filepath.Join(t.TempDir(), "old"))
	o.Set = []string{"mail.server=" + at, "mail.user=refdesk", "mail.password_file=password", "mail.tls=none", "backup.dir=" + t.TempDir()}
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(o.Dir, "password"), []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}

	old, stop := serve(t, file)
	account := adminapi.MailArgs{MailAccount: desk.MailAccount{
		ID: "help", Address: "help@library.example", Server: at, IMAP: at, TLS: "none", IMAPTLS: "none", SignIn: desk.MailApp, Client: "x", TokenURL: "http://" + at + "/token",
	}, ClientSecret: "x"}

	again := time.NewTicker(20 * time.Millisecond)
	defer again.Stop()

	for err = errors.New("not yet"); err != nil; <-again.C { // the desk has to reach the level of this program first
		err = ctl.Call(t.Context(), old.Desk.Dir, "mail add", account, nil)
	}

	<-called // it does what it is to do
	saved := filepath.Join(t.TempDir(), "saved")
	if _, err := backups.Create(t.Context(), old.Desk.Dir, saved, "", quiet); err != nil {
		t.Fatal(err)
	}

	stop()
	calls.Store(0)
	r, err := Restore(t.Context(), RestoreOptions{
		Backup: saved,
		Dir:    filepath.Join(t.TempDir(), "new", "data"),
		Key:    filepath.Join(old.Desk.Dir, keyring.File),
		Set:    []string{"mail.server="},
	}, quiet)
	if err != nil {
		t.Fatal(err)
	}

	tried, stop := serve(t, r.File)
	if tried.Backup.Dir != "" {
		t.Errorf("it makes backups into %s", tried.Backup.Dir)
	}

	var all []adminapi.MailResult
	if err := ctl.Call(t.Context(), tried.Desk.Dir, "mail list", nil, &all); err != nil || len(all) != 1 {
		t.Errorf("the accounts are %+v, %v", all, err)
	}
	if err := ctl.Call(t.Context(), tried.Desk.Dir, "mail test", adminapi.ByID{ID: "help"}, nil); err == nil || !strings.Contains(err.Error(), "Mail accounts are disabled") {
		t.Errorf("a test: %v", err)
	}

	stop()
	if n := calls.Load(); n != 0 {
		t.Errorf("the mail server was called %d times", n)
	}
}

func TestTrialRestoreDisablesOutboundServices(t *testing.T) {
	const live = `
alarm.targets = ["slack https://hooks.example/real"]
backup.dir = "/backups"
mail = {server = "mail.example:587", dkim_keys = ["a.pem"]}
tls.acme = {email = "it@library.example", directory = "https://ca.example"}
xmpp.component = {server = "127.0.0.1:5347", secret = "s", staff_domain = "library.example", allow_archive = true}
`
	for _, o := range []RestoreOptions{{Trial: true}, {Set: []string{"mail.server="}}} {
		cfg, err := config.Parse("backup", []byte(live), o.overrides()...)
		if err != nil {
			t.Fatal(err)
		}
		if got := config.Differences(&cfg, new(config.Default())); strings.Join(got, " ") != "desk.trial mail.accounts" {
			t.Errorf("%+v: got non-default keys %v, want only desk.trial and mail.accounts", o, got)
		}
	}
}
