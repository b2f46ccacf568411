// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"encoding/base64"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/coder/websocket"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/test/demotest"
)

// webPushIP is a documentation address (RFC 5737), because Web Push never goes to private ones. It
// is assigned to the loopback interface of the test's network namespace.
var webPushIP = [4]byte{192, 0, 2, 1}

// serveWebPush runs a push service at https://web.push.test, and returns its count of notifications.
// It must run under isolateNetwork.
func serveWebPush(t *testing.T) *atomic.Int64 {
	ip := net.IP(webPushIP[:]).String()
	if out, err := testenv.Command("ip", "address", "add", ip+"/32", "dev", "lo").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	listener, err := net.Listen("tcp", ip+":443")
	if err != nil {
		t.Fatal(err)
	}

	var received atomic.Int64
	handler := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		received.Add(1)
		w.WriteHeader(http.StatusCreated)
	})

	cert := testenv.NewCertificate(t, "web.push.test")
	t.Setenv("SSL_CERT_FILE", writePushFile(t, "cert.pem", string(cert.PEM)))
	server := &httptest.Server{Listener: listener, TLS: cert.Server, Config: &http.Server{Handler: handler}}
	server.StartTLS()
	t.Cleanup(server.Close)
	servePushDNS(t)
	return &received
}

// visitChats opens Ana's Chats page with a status, and closes it once it has loaded.
func (s *webClient) visitChats(origin, show string) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), testenv.Timeout)
	defer cancel()

	conn, _, err := websocket.Dial(ctx, origin+"/board/socket", &websocket.DialOptions{
		HTTPClient: s.client, Subprotocols: []string{"refdesk.board.v1"}, HTTPHeader: http.Header{"Origin": {origin}},
	})
	if err != nil {
		s.t.Fatal(err)
	}
	defer conn.Close(websocket.StatusGoingAway, "")

	err = conn.Write(ctx, websocket.MessageText, []byte(`{"type":"hello","page":"page-of-phone","account":"ana","show":"`+show+`"}`))
	for frame := []byte(nil); err == nil && !strings.HasPrefix(string(frame), `{"type":"board"`); {
		_, frame, err = conn.Read(ctx)
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

const (
	webPushPatronURL = "http://localhost:8080"
	webPushStaffURL  = "http://staff.localhost:8080"
)

// newWebPushRig returns a desk made by refdesk init, and the subscribed browser of Ana, who is on shift.
func newWebPushRig(t *testing.T, program string) (*pushRig, *webClient) {
	const password = "seven herons on the weir"
	g := &pushRig{rig: &rig{t: t, program: program, client: &http.Client{Timeout: demotest.AttemptTimeout}}}
	home := filepath.Join(t.TempDir(), "n0")
	g.mustRun("init", home, "--access", "local")
	g.serveFrom(home, addressAt(8080))
	g.awaitPushLevel()
	g.admin("settings", "push", "on")
	g.admin("dept", "add", "maps", "--name", "Maps", "--hours", "mon-sun 0:00-24:00")
	g.admin("staff", "add", "ana", "--departments", "maps")
	if err := ctl.Call(t.Context(), g.nodes[0].dir, "staff password", map[string]string{"Account": "ana", "Password": password}, nil); err != nil {
		t.Fatal(err)
	}

	// A sleeping browser counts only during a shift.
	rota := &domain.SetRota{Department: "maps", Shifts: []domain.Shift{{Staff: "ana", Days: 127, Every: 1, To: 24 * 60}}}
	if err := ctl.Call(t.Context(), g.nodes[0].dir, "rota set", map[string][]byte{"Command": domain.EncodeCommand(nil, rota)}, nil); err != nil {
		t.Fatal(err)
	}

	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	subscription := url.Values{
		"on":       {"1"},
		"endpoint": {"https://web.push.test/ana"},
		"p256dh":   {base64.RawURLEncoding.EncodeToString(key.PublicKey().Bytes())},
		"auth":     {base64.RawURLEncoding.EncodeToString(make([]byte, 16))},
	}
	ana := newWebClient(t)
	ana.signIn(demotest.Node{HTTP: webPushPatronURL}, demotest.Operator{JID: "ana", WebPassword: password})
	testenv.Eventually(t, "the browser is subscribed", func() bool {
		return post(t.Context(), ana.client, webPushStaffURL+"/devices/push", subscription) == http.StatusNoContent
	})
	return g, ana
}

func TestWebPushKeepsChatOpen(t *testing.T) {
	requireCapabilities(t, "netns")
	program := isolateNetwork(t)
	if program == "" {
		return
	}

	received := serveWebPush(t)
	g, ana := newWebPushRig(t, program)

	awaitChatOpen := func(want bool) {
		t.Helper()
		testenv.Eventually(t, "the department's state has changed", func() bool {
			return strings.Contains(string(ana.get(webPushPatronURL+"/api/v1/departments")), `"state":"online"`) == want
		})
	}
	ana.visitChats(webPushStaffURL, "online")
	awaitChatOpen(true)

	t.Log("a restart ends every session, so only the sleeping browser keeps chat open")
	g.kill(0)
	g.ensureRunning(0)
	awaitChatOpen(true)

	if err := demotest.NewPatron([]string{webPushPatronURL}, 0).Open(t.Context(), "maps", "Where is the atlas?"); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, "the ring has reached the push service", func() bool { return received.Load() > 0 })

	t.Log("without push, the browser no longer counts")
	g.admin("settings", "push", "off")
	awaitChatOpen(false)
}
