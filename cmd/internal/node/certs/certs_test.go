// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/nodetest"
)

func TestCheckCertificate(t *testing.T) {
	now := time.Now()
	hosts := []string{"desk.example", "staff.desk.example", "files.desk.example"}
	from := now.Add(-time.Hour)
	later := now.AddDate(0, 3, 0)
	day := 24 * time.Hour
	var nobody *nodetest.Cert
	root := nobody.Sign(t, "Root", from, later)
	middle := root.Sign(t, "Middle", from, later)

	for name, tc := range map[string]struct {
		leaf    *nodetest.Cert
		below   []byte // in the same file
		beside  []byte // in a file beside it
		warning string // what check says and goes on
		refused string // what it ends with
	}{
		"sound": {leaf: middle.Sign(t, "a", from, later, hosts...), below: middle.PEM()},
		"for all names": {
			leaf:  middle.Sign(t, "a", from, later, "desk.example", "*.desk.example"),
			below: middle.PEM(),
		},
		"of an authority":  {leaf: root.Sign(t, "a", from, later, hosts...), beside: root.PEM()},
		"signed by itself": {leaf: nobody.Sign(t, "a", from, later, hosts...)},
		"soon over": {
			leaf:    middle.Sign(t, "a", now.Add(-300*day), now.Add(20*day+time.Hour), hosts...),
			below:   middle.PEM(),
			warning: "in 20 days. Renew it",
		},
		"of 45 days, not due yet": {
			leaf:  middle.Sign(t, "a", now.Add(-30*day), now.Add(15*day), hosts...),
			below: middle.PEM(),
		},
		"of 45 days, overdue": {
			leaf:    middle.Sign(t, "a", now.Add(-35*day), now.Add(10*day+time.Hour), hosts...),
			below:   middle.PEM(),
			warning: "in 10 days. Renew it",
		},
		"over": {
			leaf:    middle.Sign(t, "a", from, now.Add(-time.Minute), hosts...),
			below:   middle.PEM(),
			refused: "expired on",
		},
		"not valid yet": {
			leaf:    middle.Sign(t, "a", now.Add(day), later, hosts...),
			below:   middle.PEM(),
			refused: "isn't valid before",
		},
		"for another name": {
			leaf:    middle.Sign(t, "a", from, later, "desk.example", "www.example"),
			below:   middle.PEM(),
			refused: "doesn't cover staff.desk.example and files.desk.example",
		},
		"without its chain": {leaf: middle.Sign(t, "a", from, later, hosts...), refused: "issuer's certificate (CN=Middle)"},
		"its chain lies beside": {
			leaf:    middle.Sign(t, "a", from, later, hosts...),
			beside:  middle.PEM(),
			refused: "Append the contents of ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := config.Default()
			cfg.Desk.Dir = t.TempDir()
			cfg.Desk.Domain = "desk.example"
			cfg.HTTP.TLSListen = ":443"
			cfg.HTTP.PublicURL = "https://desk.example"
			cfg.HTTP.StaffHost = "staff.desk.example"
			cfg.HTTP.FilesHost = "files.desk.example"
			cfg.TLS = config.TLS{
				Cert: filepath.Join(cfg.Desk.Dir, "cert.pem"),
				Key:  filepath.Join(cfg.Desk.Dir, "cert.key"),
			}
			nodetest.WriteFile(t, cfg.TLS.Cert, tc.leaf.PEM(), tc.below)
			nodetest.WriteFile(t, cfg.TLS.Key, tc.leaf.KeyPEM(t))
			nodetest.WriteFile(t, filepath.Join(cfg.Desk.Dir, "chain.pem"), tc.beside)
			warning, err := Check(cfg)
			if (tc.refused == "" && err != nil) || (tc.refused != "" && (err == nil || !strings.Contains(err.Error(), tc.refused))) {
				t.Errorf("refused with %v, want %q", err, tc.refused)
			}

			if !strings.Contains(warning, tc.warning) || (tc.warning == "" && warning != "") {
				t.Errorf("warns %q, want %q", warning, tc.warning)
			}
		})
	}
}

// A new certificate counts from the next connections on; one that is half written doesn't, and is
// reported as a failing job.
func TestChangedFilesAreReloaded(t *testing.T) {
	dir := t.TempDir()
	cfg := config.Default()
	cfg.Desk.Domain = "a.example"
	cfg.Desk.Dir = dir
	cfg.TLS = config.TLS{Cert: filepath.Join(dir, "cert.pem"), Key: filepath.Join(dir, "cert.key")}
	var nobody *nodetest.Cert
	old := nobody.Sign(t, "old", time.Now(), time.Now().Add(time.Hour), "a.example")
	renewed := nobody.Sign(t, "new", time.Now(), time.Now().Add(time.Hour), "a.example")
	nodetest.WriteFile(t, cfg.TLS.Cert, old.PEM())
	nodetest.WriteFile(t, cfg.TLS.Key, old.KeyPEM(t))
	var log strings.Builder
	c, err := Load(cfg, slog.New(slog.NewTextHandler(&log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	shows := func(want *nodetest.Cert) {
		t.Helper()
		for range 2 {
			c.refresh(time.Now())
			if got := c.pair.Load().Leaf; !got.Equal(want.X509) {
				t.Errorf("it shows that of %s, want %s", got.Subject, want.X509.Subject)
			}
		}
	}
	shows(old)
	nodetest.WriteFile(t, cfg.TLS.Cert, renewed.PEM()[:100])
	shows(old)
	nodetest.WriteFile(t, cfg.TLS.Cert, renewed.PEM())
	shows(old)
	if err := os.Remove(cfg.TLS.Key); err != nil {
		t.Fatal(err)
	}
	shows(old)

	var jobs lifetime.Jobs
	ctx, stop := context.WithCancel(lifetime.WithJobs(t.Context(), &jobs))
	done := make(chan error, 1)
	go func() { done <- c.Run(ctx) }()
	testenv.WaitJobFails(t, &jobs, "certificate loading", "cert.key")
	stop()
	<-done

	nodetest.WriteFile(t, cfg.TLS.Key, renewed.KeyPEM(t))
	shows(renewed)
	if n := strings.Count(log.String(), "new TLS certificate"); n != 1 {
		t.Errorf("the log says it %d times:\n%s", n, log.String())
	}

	log.Reset()
	for hour := range 49 { // the certificate is good for an hour
		c.refresh(time.Now().Add(time.Duration(hour) * time.Hour))
	}
	if n := strings.Count(log.String(), "expired on"); n != 2 || !c.state.Load().Refused {
		t.Errorf("in two days the log says %d times that the certificate is over:\n%s", n, log.String())
	}
}
