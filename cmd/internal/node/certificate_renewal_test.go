// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"path/filepath"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/nodetest"
)

func TestSelfIssuedCertificateIsRenewedBeforeWarning(t *testing.T) {
	t.Parallel()
	d := newAgingDesk(t, "http.tls_listen="+testenv.FreeAddr(t))
	key, err := os.ReadFile(filepath.Join(d.cfg.Desk.Dir, keyring.File))
	d.must(err)
	keeper := clusterca.Keeper{Store: d.node.ReplicatedStore(), DeskKey: key}
	ca, _, err := keeper.Load(t.Context())
	d.must(err)
	d.stop()

	// It has 30 days left. The status would warn at 21.
	hosts := append(clusterca.ServerHosts(d.cfg, ""), "n1.desk.test", "127.0.0.1")
	old, err := ca.Server(hosts, time.Now().AddDate(-2, 0, 30))
	d.must(err)
	nodetest.WriteFile(t, d.cfg.TLS.Cert, old.Cert)
	nodetest.WriteFile(t, d.cfg.TLS.Key, old.Key)
	d.start()

	var served *x509.Certificate
	testenv.Eventually(t, "a renewed certificate is served", func() bool {
		conn, err := tls.Dial("tcp", d.cfg.HTTP.TLSListen, &tls.Config{InsecureSkipVerify: true})
		if err != nil {
			return false
		}
		defer conn.Close()
		served = conn.ConnectionState().PeerCertificates[0]
		return time.Until(served.NotAfter) > 700*day
	})

	if got := served.NotAfter.Sub(served.NotBefore); got > 825*day {
		t.Errorf("the certificate is valid for %d days, want at most 825", got/day)
	}
	for _, host := range hosts {
		d.must(served.VerifyHostname(host))
	}
}
