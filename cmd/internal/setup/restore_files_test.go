// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/nodetest"
)

func TestRestoreKeepsCertificate(t *testing.T) {
	campus := testenv.NewCertificate(t, "localhost")
	cert := filepath.Join(t.TempDir(), "campus.pem")
	key := filepath.Join(t.TempDir(), "campus.key")
	nodetest.WriteFile(t, cert, campus.PEM)
	nodetest.WriteFile(t, key, campus.KeyPEM)

	o := options(filepath.Join(t.TempDir(), "old"))
	o.Set = []string{"tls.cert=" + cert, "tls.key=" + key, "http.tls_listen=" + testenv.FreeAddr(t)}
	_, file, err := Init(t.Context(), o)
	nodetest.MustSucceed(t, err)

	old, stop := serve(t, file)
	saved := filepath.Join(t.TempDir(), "saved")
	_, err = backups.Create(t.Context(), old.Desk.Dir, saved, "", quiet)
	nodetest.MustSucceed(t, err)
	stop()

	restore := func(home string, trial bool) (r Restored, certPath string) {
		t.Helper()
		o := RestoreOptions{Backup: saved, Dir: filepath.Join(home, dataDir), Key: filepath.Join(old.Desk.Dir, keyring.File), Trial: trial}
		r, err := Restore(t.Context(), o, quiet)
		nodetest.MustSucceed(t, err)
		c, err := config.Load(r.File)
		nodetest.MustSucceed(t, err)
		return r, c.TLS.Cert
	}

	if r, got := restore(t.TempDir(), false); got != cert || len(r.Missing) > 0 || r.SelfSigned {
		t.Errorf("with the files: got %s and %+v, want %s and no warning", got, r, cert)
	}

	nodetest.MustSucceed(t, os.Remove(key))
	if r, got := restore(t.TempDir(), false); got != cert || len(r.Missing) != 1 || r.Missing[0].Path != key {
		t.Errorf("without the key: got %s and missing files %v, want %s and %s", got, r.Missing, cert, key)
	}
	if r, got := restore(t.TempDir(), true); !r.SelfSigned || !r.Trial || len(r.Missing) > 0 {
		t.Errorf("trial without the key: got %s and %+v, want a self-signed certificate", got, r)
	}

	home := t.TempDir()
	nodetest.WriteFile(t, filepath.Join(home, serverCertFile), campus.PEM)
	restore(home, false)
	if got, err := os.ReadFile(filepath.Join(home, serverCertFile)); !bytes.Equal(got, campus.PEM) {
		t.Errorf("certificate copied to %s = %s, %v, want it unchanged", serverCertFile, got, err)
	}
}
