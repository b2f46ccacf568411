// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/test/demotest"
)

// The desk's CA ended a year ago, and its nodes' certificates end while they run. Both have the
// lifetimes that every release gave them: ten and five years.
func TestClusterOutlivesItsCertificates(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	ca, err := clusterca.NewCA("old desk", time.Now().AddDate(-11, 0, 0))
	if err != nil {
		t.Fatal(err)
	}

	dir := filepath.Join(t.TempDir(), "desk")
	demotest.ChoosePeers(t, dir, 1)
	savePair(t, filepath.Join(dir, "ca"), ca.KeyPair)
	r := start(t, 1, "--dir", dir)
	r.mustRun("dept", "add", "maps", "--name", "Map room", "--dir", r.DataDir(0))
	backup := filepath.Join(t.TempDir(), "first")
	r.mustRun("backup", backup, "--dir", r.DataDir(0))

	r.Stop()
	r.Flags = append(r.Flags, "--set", "cluster.listen="+testenv.FreeAddr(t))
	r.Launch()
	r.join("n1")
	r.join("n2")

	end := r.restartWithExpiringCertificates(ca)
	r.Until("the certificates have ended", func() error {
		if time.Now().Before(end) {
			return errors.New("not yet")
		}
		return nil
	})
	r.voters(0, "n0", "n1", "n2")

	leader := r.Leader()
	r.Kill(leader)
	r.Restart(leader)
	r.voters(0, "n0", "n1", "n2")
	r.join("n3")

	removed := r.Nodes[1]
	r.removeDead(1)
	r.voters(0, "n0", "n2", "n3")

	// Restart the leader to cancel its last attempt to replicate to the removed node. If that
	// attempt succeeded, the node would stop cleanly before its peers could refuse it.
	leader = r.Leader()
	r.Kill(leader)
	r.Restart(leader)
	r.voters(0, "n0", "n2", "n3")
	if code, _, errs := demotest.Run(t, removed.Start[1:]...); code != 1 || !strings.Contains(errs, "was removed from the cluster") {
		t.Errorf("starting a removed node: got exit %d, %s; want a refusal", code, errs)
	}

	_, restoredData := demotest.Restore(t, r.Demo, backup, filepath.Join(r.DataDir(0), "desk.key"))
	for _, data := range []string{r.DataDir(2), restoredData} {
		r.mustRun("dept", "add", "music", "--name", "Music", "--dir", data)
		if got := r.mustRun("dept", "list", "--dir", data); !strings.Contains(got, "Map room") {
			t.Errorf("departments in %s: got %q, want Map room among them", data, got)
		}
	}
}

// restartWithExpiringCertificates restarts three nodes with certificates that expire soon, and
// returns when they do. A node that starts with an expired certificate replaces it, which would
// leave expiry untested, so a start that takes too long is repeated with more time.
func (r *runningDemo) restartWithExpiringCertificates(ca *clusterca.CA) time.Time {
	r.T.Helper()
	for validity := 10 * time.Second; validity < timeout; validity *= 2 {
		r.Stop()
		end := time.Now().UTC().Add(validity).Truncate(time.Second) // as in the certificate
		for i, n := range r.Nodes {
			path := filepath.Join(filepath.Dir(r.DataDir(i)), "aged")
			savePair(r.T, path, func() (clusterca.KeyPair, error) { return ca.Node(n.ID, end.AddDate(-5, 0, 0)) })
			useNodeCertificate(r.T, n.Start[3], path)
			r.serve(i)
		}

		for i := range r.Nodes {
			r.WaitReady(i)
		}
		if time.Now().Before(end) {
			return end
		}
	}

	r.T.Fatal("the nodes never started before their certificates expired")
	return time.Time{}
}

// useNodeCertificate points a configuration file at the pair that savePair wrote to path.
func useNodeCertificate(t testing.TB, file, path string) {
	t.Helper()
	text, errRead := os.ReadFile(file)
	cfg, errParse := config.Parse("", text, "cluster.cert="+path+".pem", "cluster.key="+path+".key")
	if err := errors.Join(errRead, errParse, os.WriteFile(file, cfg.Encode(), 0o600)); err != nil {
		t.Fatal(err)
	}
}

// savePair writes a certificate and its key to path, with the extensions .pem and .key.
func savePair(t testing.TB, path string, issue func() (clusterca.KeyPair, error)) {
	t.Helper()
	pair, err := issue()
	err = errors.Join(err, os.WriteFile(path+".pem", pair.Cert, 0o600), os.WriteFile(path+".key", pair.Key, 0o600))
	if err != nil {
		t.Fatal(err)
	}
}
