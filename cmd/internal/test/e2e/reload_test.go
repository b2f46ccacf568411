// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/renameio/v2"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/clusterca"
)

// renew gives node i another certificate for web and XMPP, as a program does that renews them, and returns the old one.
func (r *runningDemo) renew(i int) *x509.Certificate {
	r.T.Helper()
	file := filepath.Join(filepath.Dir(r.DataDir(i)), "server")
	old, err := tls.LoadX509KeyPair(file+".pem", file+".key")
	if err != nil {
		r.T.Fatal(err)
	}
	cert, err1 := os.ReadFile(r.CA)
	key, err2 := os.ReadFile(strings.TrimSuffix(r.CA, "pem") + "key")
	ca, err := clusterca.LoadCA(clusterca.KeyPair{Cert: cert, Key: key})
	if err := errors.Join(err1, err2, err); err != nil {
		r.T.Fatal(err)
	}
	hosts := old.Leaf.DNSNames
	for _, ip := range old.Leaf.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	pair, err := ca.Server(hosts, time.Now())
	if err != nil {
		r.T.Fatal(err)
	}
	if err := errors.Join(renameio.WriteFile(file+".pem", pair.Cert, 0o644), renameio.WriteFile(file+".key", pair.Key, 0o600)); err != nil {
		r.T.Fatal(err)
	}
	return old.Leaf
}

// shown returns the certificate that an address shows; it has to be of the desk's CA.
func (r *runningDemo) shown(w *writer, addr string) (*x509.Certificate, error) {
	conn, err := tls.DialWithDialer(&net.Dialer{Timeout: timeout}, "tcp", addr, &tls.Config{ServerName: r.Domain, RootCAs: w.roots})
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	return conn.ConnectionState().PeerCertificates[0], nil
}

// hangUp rewrites the configuration of node i, and has the node read it again.
func (r *runningDemo) hangUp(i int, old, replacement string) {
	r.T.Helper()
	file := r.Nodes[i].Start[3]
	text, err := os.ReadFile(file)
	if err != nil || !strings.Contains(string(text), old) {
		r.T.Fatalf("%s has no %q, %v", file, old, err)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(string(text), old, replacement, 1)), 0o600); err != nil {
		r.T.Fatal(err)
	}
	if err := r.Own[r.Nodes[i].ID].Process.Signal(syscall.SIGHUP); err != nil {
		r.T.Fatal(err)
	}
}

// A node picks up a renewed certificate automatically and reloads its configuration on SIGHUP, without
// dropping connections.
func TestReloadWithoutDowntime(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	r.Stop()
	r.serve(0)
	r.WaitReady(0)
	w := newWriter(t, r.Desk, "ana", "0", 0)
	w.signIn(t)
	session := w.conn
	client := &http.Client{Timeout: timeout, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: w.roots}}}
	defer client.CloseIdleConnections()
	const site = "https://www.library.example"
	get := func() (status int, same bool) { // as a page of the site does
		t.Helper()
		ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{GotConn: func(i httptrace.GotConnInfo) { same = i.Reused }})
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, r.HTTPS+"/api/v1/departments", nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Origin", site)
		res, err := client.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_, err = io.Copy(io.Discard, res.Body)
		if err := errors.Join(err, res.Body.Close()); err != nil {
			t.Fatal(err)
		}
		return res.StatusCode, same
	}
	if status, _ := get(); status != http.StatusForbidden {
		t.Errorf("a site that isn't listed gets %d", status)
	}

	old := r.renew(0)
	u, err := url.Parse(r.HTTPS)
	if err != nil {
		t.Fatal(err)
	}
	for _, addr := range []string{u.Host, r.XMPPS} {
		r.Until(addr+" shows the new certificate", func() error {
			c, err := r.shown(w, addr)
			if err == nil && c.Equal(old) {
				err = fmt.Errorf("it is that of %s", c.NotBefore)
			}
			return err
		})
	}

	r.hangUp(0, "sites = []", "sites = ['"+site+"']")
	r.Until("the site is let in", func() error {
		if status, _ := get(); status != http.StatusOK {
			return fmt.Errorf("status %d", status)
		}
		return nil
	})
	r.hangUp(0, "sites = ['"+site+"']", "sites = 3")
	r.Until("the log names the mistake", func() error {
		if !strings.Contains(r.Log.Tail(), "http.sites: write a list") {
			return errors.New("not yet")
		}
		return nil
	})

	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	if err := w.post(ctx, "desk@"+r.ChatDomain, "help"); err != nil || w.conn != session {
		t.Errorf("the XMPP session is another one; %v", err)
	}
	if status, same := get(); !same || status != http.StatusOK {
		t.Errorf("status %d; on the same web connection: %v", status, same)
	}
}
