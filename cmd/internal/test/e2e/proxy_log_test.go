// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

const (
	proxyPatronIP = "127.0.0.77"
	proxyQuestion = "/api/v1/faqs?q=where+can+I+get+an+HIV+test%3F"
)

// No shipped proxy configuration logs a patron's address or question, even while the desk is down.
func TestProxiesLogNoPatronData(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	files, err := os.ReadDir(filepath.Join(moduleRoot, "docs/proxy"))
	if tested := len(proxies()) + len(balancers()); err != nil || len(files) != tested {
		t.Errorf("docs/proxy has %d files (%v), want the %d that are tested", len(files), err, tested)
	}

	dir := filepath.Join(t.TempDir(), "desk")
	if code, _, errs := demotest.Run(t, "init", dir, "--url", "https://desk.example"); code != 0 {
		t.Fatal(errs)
	}

	for _, p := range proxies() {
		t.Run(p.file, func(t *testing.T) {
			mailtest.Need(t, p.program)
			backend := startProxyBackend(t)
			to := proxied{
				https: testenv.FreeAddr(t), http: testenv.FreeAddr(t), desk: backend.Listener.Addr().String(),
				cert: filepath.Join(dir, "door.pem"), key: filepath.Join(dir, "door.key"),
			}
			stop := p.serve(t, to)

			const target = "staff.desk.example/two%20words" + proxyQuestion
			location := getThroughProxy(t, to.http, "http://"+target, 3).Get("Location")
			if want := "https://" + target; location != want {
				t.Errorf("redirect = %q, want %q", location, want)
			}
			askUntilBackendIsDown(t, backend, to.https, "https://desk.example")
			assertNoPatronData(t, stop())
		})
	}

	for _, b := range balancers() {
		t.Run(b.file, func(t *testing.T) {
			mailtest.Need(t, b.program)
			backend := startProxyBackend(t)
			at, stop := b.serve(t, backend.Listener.Addr().String(), testenv.FreeAddr(t))
			askUntilBackendIsDown(t, backend, at, "http://"+at)
			assertNoPatronData(t, stop())
		})
	}
}

// startProxyBackend starts a fake desk, which drops the connection of a request that asks for it.
func startProxyBackend(t *testing.T) *httptest.Server {
	backend := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("crash") {
			panic(http.ErrAbortHandler)
		}
	}))
	t.Cleanup(backend.Close)
	return backend
}

func askUntilBackendIsDown(t *testing.T, backend *httptest.Server, address, origin string) {
	t.Helper()
	getThroughProxy(t, address, origin+proxyQuestion, 2)
	getThroughProxy(t, address, origin+"/metrics", 4)
	getThroughProxy(t, address, origin+"/%6detrics", 4)
	getThroughProxy(t, address, origin+proxyQuestion+"&crash", 5)

	backend.Close()
	getThroughProxy(t, address, origin+proxyQuestion, 5)
}

// getThroughProxy requests url from proxyPatronIP until the status has the given first digit.
func getThroughProxy(t *testing.T, address, url string, statusClass int) (header http.Header) {
	t.Helper()
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(proxyPatronIP)}}
	transport := &http.Transport{
		DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return dialer.DialContext(ctx, network, address)
		},
		TLSClientConfig:   &tls.Config{InsecureSkipVerify: true},
		DisableKeepAlives: true,
	}
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}

	err = poll(func() error {
		response, err := transport.RoundTrip(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()

		if response.StatusCode/100 != statusClass {
			return fmt.Errorf("got %s, want %dxx", response.Status, statusClass)
		}
		header = response.Header
		_, err = io.Copy(io.Discard, response.Body)
		return err
	})
	if err != nil {
		t.Fatalf("GET %s: %v", url, err)
	}
	return header
}

func assertNoPatronData(t *testing.T, log string) {
	t.Helper()
	for _, private := range []string{proxyPatronIP, "HIV"} {
		if strings.Contains(log, private) {
			t.Errorf("the proxy logged %q", private)
		}
	}
}
