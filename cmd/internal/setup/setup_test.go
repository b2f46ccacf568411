// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/peers"
)

func options(dir string) InitOptions {
	o := InitDefaults()
	o.Dir = dir
	o.Name = "Willowmere Library"
	o.XMPP = ""
	o.HTTP = "127.0.0.1:0"
	return o
}

func TestInit(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "desk")
	o := options(dir)
	o.Domain = "desk.example"
	o.URL = "https://desk.example"
	link, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if file != filepath.Join(dir, configFile) || !strings.HasPrefix(link, "https://staff.desk.example/link/") {
		t.Errorf("file %s, link %s", file, link)
	}

	cfg, err := config.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	if cfg.Desk.Name != o.Name || cfg.HTTP.StaffHost != "staff.desk.example" || !slices.Equal(cfg.HTTP.TrustedProxies, []string{"127.0.0.1"}) {
		t.Errorf("configuration: %+v", cfg)
	}

	for name, mode := range map[string]os.FileMode{"data/desk.key": 0o600, "node.key": 0o600, "door.key": 0o600, "refdesk.toml": 0o600} {
		if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Mode().Perm() != mode {
			t.Errorf("Stat(%s) = %v, %v; want mode %v", name, info, err, mode)
		}
	}

	text, _ := os.ReadFile(file)
	if !strings.Contains(string(text), "# this node's permanent ID") {
		t.Error("the configuration has no comments")
	}
	if _, _, err := Init(t.Context(), o); err == nil || !strings.Contains(err.Error(), "already contains a node") {
		t.Errorf("a second time: %v", err)
	}

	left, err := os.ReadDir(filepath.Dir(dir))
	if err != nil || len(left) != 1 {
		t.Errorf("beside the desk: %v, %v", left, err)
	}
}

func TestInitRefuses(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "thesis.odt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}

	file := filepath.Join(dir, "thesis.odt")
	for want, change := range map[string]func(*InitOptions){
		"is not empty (it contains thesis.odt)": func(o *InitOptions) { o.Dir = dir },
		"choose another":                        func(o *InitOptions) { o.Dir = filepath.Join(file, "desk") },
		"desk.domain":                           func(o *InitOptions) { o.Domain = "No Domain" },
		"cluster.id":                            func(o *InitOptions) { o.ID = "N 0" },
		"cluster.address":                       func(o *InitOptions) { o.Cluster = ":7400" },
		"unknown key":                           func(o *InitOptions) { o.Set = []string{"desk.nam=x"} },
		"the account":                           func(o *InitOptions) { o.Admin = "no account" },
	} {
		t.Run(want, func(t *testing.T) {
			o := options(filepath.Join(t.TempDir(), "desk"))
			change(&o)
			if _, _, err := Init(t.Context(), o); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v", err)
			}
			if _, err := os.Stat(o.Dir); err == nil && o.Dir != dir {
				t.Error("half a desk is left")
			}
		})
	}
}

// serve runs a node until stop is called or the test ends.
func serve(t *testing.T, file string) (cfg config.Config, stop func()) {
	t.Helper()
	cfg, err := config.Load(file)
	if err != nil {
		t.Fatal(err)
	}

	n, err := node.Open(cfg, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- n.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})

	t.Cleanup(stop)
	ready, done := context.WithTimeout(ctx, testenv.Timeout)
	defer done()

	if err := health.WaitReady(ready, cfg.Desk.Dir); err != nil {
		t.Fatal(err)
	}
	return cfg, stop
}

// The certificate that init makes follows the names of the configuration, since nobody else can renew it.
func TestOwnCertificateIsKept(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.Set = []string{"http.tls_listen=127.0.0.1:0"}
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}

	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(string(text), "staff.localhost", "help.localhost", 1)), 0o600); err != nil {
		t.Fatal(err)
	}

	cfg, err := config.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := certs.Check(cfg); err == nil || !strings.Contains(err.Error(), "doesn't cover help.localhost") {
		t.Fatalf("before the node runs: %v", err)
	}

	serve(t, file)
	until(t, "the node has a certificate", func() error {
		_, err := certs.Check(cfg)
		return err
	})
}

func TestJoin(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.Cluster = testenv.FreeAddr(t)
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}

	cfg, _ := serve(t, file)
	ctx := t.Context()
	var token peers.TokenResult
	if err := ctl.Call(ctx, cfg.Desk.Dir, "join token", nil, &token); err != nil {
		t.Fatal(err)
	}

	// The second node has a volume of its own.
	if err := os.MkdirAll(filepath.Join(filepath.Dir(o.Dir), "second", "lost+found"), 0o700); err != nil {
		t.Fatal(err)
	}

	join := func(change func(*JoinOptions)) (Joined, error) {
		j := JoinOptions{
			Token:   token.Token,
			Dir:     filepath.Join(filepath.Dir(o.Dir), "second"),
			ID:      "n1",
			Cluster: "127.0.0.1:0",
			Address: "127.0.0.1:1",
			HTTP:    "127.0.0.1:0",
			Tell:    io.Discard,
		}

		j.Cluster = testenv.FreeAddr(t)
		j.Address = j.Cluster
		change(&j)
		return Join(ctx, j)
	}

	broken, err := peers.ParseToken(token.Token)
	if err != nil {
		t.Fatal(err)
	}

	broken.Secret = "guessed"
	for want, change := range map[string]func(*JoinOptions){
		"incomplete":               func(j *JoinOptions) { j.Token = token.Token[1:] },
		"unknown token":            func(j *JoinOptions) { j.Token = broken.String() },
		"node n0 already exists":   func(j *JoinOptions) { j.ID = "n0" },
		"is already running there": func(j *JoinOptions) { j.Dir = o.Dir },
		"cluster.id":               func(j *JoinOptions) { j.ID = "N1" },
		"could not reach any node": func(j *JoinOptions) {
			x := broken
			x.Addresses = []string{"127.0.0.1:1"}
			j.Token, j.Dir = x.String(), filepath.Join(t.TempDir(), "x")
		},
		"not part of the cluster that issued the": func(j *JoinOptions) {
			x := broken
			x.Fingerprint = strings.Repeat("0", 64)
			j.Token, j.Dir = x.String(), filepath.Join(t.TempDir(), "x")
		},
	} {
		if _, err := join(change); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v", want, err)
		}
	}

	var address string
	r, err := join(func(j *JoinOptions) { address = j.Cluster })
	if err != nil {
		t.Fatal(err)
	}

	got, err := config.Load(r.File)
	if err != nil || got.Desk.Name != o.Name || got.Cluster.ID != "n1" || r.Nodes != 2 {
		t.Errorf("joined: %+v, %v, %+v", r, err, got.Cluster)
	}

	// The configuration was not written any more: the same words go on, and the token is taken from
	// the same machine.
	if err := os.Remove(r.File); err != nil {
		t.Fatal(err)
	}
	if _, err := join(func(j *JoinOptions) { j.Cluster, j.Address = address, address }); err != nil {
		t.Errorf("after a crash: %v", err)
	}
	if _, err := join(func(j *JoinOptions) { j.Cluster, j.Address = address, address }); err != nil {
		t.Errorf("when all is done: %v", err)
	}

	if _, err := join(func(j *JoinOptions) { j.Dir, j.ID = filepath.Join(t.TempDir(), "x"), "n2" }); err == nil || !strings.Contains(err.Error(), "used by another machine") {
		t.Errorf("another machine with the token: %v", err)
	}

	// An ID never comes back, so the next one is another, and who has left isn't counted.
	if err := ctl.Call(ctx, cfg.Desk.Dir, "leave", peers.LeaveArgs{Node: "n1"}, nil); err != nil {
		t.Fatal(err)
	}
	if err := ctl.Call(ctx, cfg.Desk.Dir, "join token", nil, &token); err != nil || token.Next != "n2" {
		t.Fatalf("the next node is to be %q, %v", token.Next, err)
	}

	r, err = join(func(j *JoinOptions) { j.Dir, j.ID = filepath.Join(t.TempDir(), "third"), token.Next })
	if err != nil || r.Nodes != 2 {
		t.Errorf("joined after another one left: %+v, %v", r, err)
	}
}

// A directory that was there before stays the same one, whatever an interrupted attempt has left in it.
func TestInitInExistingDirectory(t *testing.T) {
	dir := t.TempDir()
	was, err := os.Stat(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Join(dir, stagingName, dataDir), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, configFile), []byte("half"), 0o600); err != nil {
		t.Fatal(err)
	}

	if _, _, err := Init(t.Context(), options(dir)); err != nil {
		t.Fatal(err)
	}
	if is, err := os.Stat(dir); err != nil || !os.SameFile(was, is) {
		t.Errorf("the directory is another one (%v)", err)
	}
	if exists(dir, stagingName) || DataDirIn(dir) != filepath.Join(dir, dataDir) {
		t.Error("the desk isn't in its place")
	}
	if _, _, err := Init(t.Context(), options(dir)); err == nil || !strings.Contains(err.Error(), "already contains a node") {
		t.Errorf("a second time: %v", err)
	}
}

// Without an address for patrons, links lead to the port at which the desk listens.
func TestAddressForPatrons(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ listen, url, want string }{
		{"127.0.0.1:8080", "", "http://localhost:8080"},
		{"127.0.0.1:9500", "", "http://localhost:9500"},
		{"[::1]:9500", "", "http://localhost:9500"},
		{"127.0.0.1:9500", "https://desk.example", "https://desk.example"},
	} {
		o := InitDefaults()
		o.HTTP = tc.listen
		o.URL = tc.url
		if c, _, err := o.config(); err != nil || c.HTTP.PublicURL != tc.want {
			t.Errorf("%q and %q make %q, %v; want %q", tc.listen, tc.url, c.HTTP.PublicURL, err, tc.want)
		}
	}
}
