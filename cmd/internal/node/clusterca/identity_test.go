// SPDX-License-Identifier: Apache-2.0

package clusterca_test

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/keyring"
)

func TestOnlyAnOperatorsCAExpires(t *testing.T) {
	a, err := clusterca.NewCA("old", time.Now().AddDate(-11, 0, 0))
	if err != nil {
		t.Fatal(err)
	}
	ca, errCA := a.KeyPair()
	node, errNode := a.Node("n1", time.Now())
	if err := errors.Join(errCA, errNode); err != nil {
		t.Fatal(err)
	}

	cfg := config.Default()
	cfg.Desk.Dir = t.TempDir()
	save := func(name string, data []byte) string {
		path := filepath.Join(cfg.Desk.Dir, name)
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	cfg.Cluster.ID = "n1"
	cfg.Cluster.CA = save("ca.pem", ca.Cert)
	cfg.Cluster.Cert = save("node.pem", node.Cert)
	cfg.Cluster.Key = save("node.key", node.Key)

	log := slog.New(slog.DiscardHandler)
	if _, err := clusterca.Identity(cfg, keyring.Ring{}, log); err == nil || !strings.Contains(err.Error(), "expired") {
		t.Errorf("a CA that is only configured: got %v, want it rejected as expired", err)
	}

	if err := datadir.WriteJoined(cfg.Desk.Dir, map[string]string{"n0": "127.0.0.1:7000"}); err != nil {
		t.Fatal(err)
	}
	if _, err := clusterca.Identity(cfg, keyring.Ring{}, log); err != nil {
		t.Errorf("the CA of the desk that the node joined: got %v, want it accepted", err)
	}
}
