// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"crypto/sha1"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// The ports of the push services' server. They are in a private network namespace.
const (
	pushStartTLSPort  = 15269
	pushDirectTLSPort = 15270
	pushComponentPort = 15347
)

// isolateNetwork reruns the test in a namespace that has only loopback, with 127.0.0.1 as its name
// server. In that run it returns the path of the refdesk binary, and in the outer one "".
func isolateNetwork(t *testing.T) string {
	const variable = "E2E_ISOLATED_BINARY"
	if program := os.Getenv(variable); program != "" {
		return program
	}

	resolver := writePushFile(t, "resolv.conf", "nameserver 127.0.0.1\n")
	cmd := testenv.Command("unshare", "--net", "--mount", "sh", "-c",
		`ip link set lo up && mount --bind "$0" /etc/resolv.conf && exec "$@"`,
		resolver, os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), variable+"="+demotest.Binary(t), "GODEBUG=netdns=go")
	out, err := cmd.CombinedOutput()
	t.Logf("in the namespace:\n%s", out)
	if err != nil || !strings.Contains(string(out), "--- PASS: "+t.Name()) {
		t.Fatalf("the isolated run did not pass: %v", err)
	}
	return ""
}

func writePushFile(t *testing.T, name, text string) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// servePushDNS serves the push services' SRV records. Their domains have no addresses.
func servePushDNS(t *testing.T) {
	srv := func(port uint16, target string) dnsmessage.ResourceBody {
		return &dnsmessage.SRVResource{Port: port, Target: dnsmessage.MustNewName(target)}
	}
	records := map[string]dnsmessage.ResourceBody{
		"TypeSRV _xmpp-server._tcp.bidi.push.test.":    srv(pushStartTLSPort, "server.test."),
		"TypeSRV _xmpp-server._tcp.strict.push.test.":  srv(pushStartTLSPort, "server.test."),
		"TypeSRV _xmpps-server._tcp.oneway.push.test.": srv(pushDirectTLSPort, "server.test."),
		"TypeSRV _xmpp-server._tcp.private.push.test.": srv(pushStartTLSPort, "private.test."),
		"TypeA server.test.":                           &dnsmessage.AResource{A: [4]byte{127, 0, 0, 1}},
		"TypeA web.push.test.":                         &dnsmessage.AResource{A: webPushIP},
		"TypeA private.test.":                          &dnsmessage.AResource{A: [4]byte{127, 0, 0, 2}},
	}

	conn, err := net.ListenPacket("udp", "127.0.0.1:53")
	if err != nil {
		t.Fatal(err)
	}
	var server sync.WaitGroup
	t.Cleanup(server.Wait)
	t.Cleanup(func() { _ = conn.Close() })

	server.Go(func() {
		for buffer := make([]byte, 1500); ; {
			n, from, err := conn.ReadFrom(buffer)
			var m dnsmessage.Message
			if err != nil || m.Unpack(buffer[:n]) != nil {
				return
			}

			q := m.Questions[0]
			m.Response = true
			m.Authoritative = true
			if body := records[q.Type.String()+" "+q.Name.String()]; body != nil {
				m.Answers = []dnsmessage.Resource{{Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class}, Body: body}}
			}
			response, _ := m.Pack()
			_, _ = conn.WriteTo(response, from)
		}
	})
}

func requireProsody(t *testing.T) {
	testenv.NeedRealClock(t)
	if _, err := exec.LookPath("prosody"); err != nil {
		testenv.SkipMissing(t, "prosody is not installed")
	}
}

// startPushServer starts Prosody with three components, and returns its certificate's file. All but
// strict.push.test trust the certificate in deskCert.
func startPushServer(t *testing.T, deskCert string) string {
	cert := testenv.NewCertificate(t, "*.push.test")
	pair := writePushFile(t, "server.pem", string(cert.PEM)+string(cert.KeyPEM))
	config := writePushFile(t, "prosody.cfg.lua", fmt.Sprintf(`
run_as_root = true
data_path = %[1]q
certificates = %[1]q
log = { info = "*console" }
interfaces = { "127.0.0.1" }
c2s_ports = {}
s2s_ports = { %[4]d }
s2s_direct_tls_ports = { %[5]d }
component_ports = { %[6]d }
modules_enabled = { "tls", "saslauth", "dialback", "disco" }
s2s_secure_auth = true
component_secret = "secret"
ssl = { certificate = %[2]q, key = %[2]q, cafile = %[3]q }
s2s_direct_tls_ssl = { certificate = %[2]q, key = %[2]q, cafile = %[3]q }
VirtualHost "host.push.test"
Component "bidi.push.test"
  modules_enabled = { "s2s_bidi" }
Component "oneway.push.test"
Component "strict.push.test"
  ssl = { certificate = %[2]q, key = %[2]q, cafile = %[2]q }
`, t.TempDir(), pair, deskCert, pushStartTLSPort, pushDirectTLSPort, pushComponentPort))

	log := &demotest.Log{}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("Prosody:\n%s", log.Tail())
		}
	})
	cmd := testenv.Command("prosody", "--config", config, "-F")
	cmd.Stdout = log
	cmd.Stderr = log
	testenv.StartGroup(t, cmd)
	return pair
}

// pushService is a mock push service. It refuses notifications for the node "blocked".
type pushService struct {
	mu       sync.Mutex
	received []*element.Element
}

// connectPushService connects a pushService to Prosody as a component (XEP-0114).
func connectPushService(t *testing.T, domain string) *pushService {
	var conn net.Conn
	err := testenv.Poll(func() (err error) {
		conn, err = net.Dial("tcp", addressAt(pushComponentPort))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	var reader sync.WaitGroup
	t.Cleanup(reader.Wait)
	t.Cleanup(func() { _ = conn.Close() })

	_ = conn.SetDeadline(time.Now().Add(testenv.Timeout))
	fmt.Fprintf(conn, "<stream:stream xmlns='jabber:component:accept' xmlns:stream='%s' to='%s'>", xmpp.NSStream, domain)
	rd := element.NewReader(conn, element.Limits{})
	header, _, err := rd.Open()
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintf(conn, "<handshake>%x</handshake>", sha1.Sum([]byte(header.Attr("id")+"secret")))
	if el, err := rd.Next(); err != nil || el.Local != "handshake" {
		t.Fatalf("got %v, %v, want a handshake", el, err)
	}
	_ = conn.SetDeadline(time.Time{})

	s := &pushService{}
	reader.Go(func() {
		for iq, err := rd.Next(); err == nil; iq, err = rd.Next() {
			s.mu.Lock()
			s.received = append(s.received, iq)
			s.mu.Unlock()

			rest := "type='result'>"
			switch publishedNode(iq) {
			case "slow":
				continue
			case "dead":
				rest = "type='error'><error type='cancel'><policy-violation xmlns='urn:ietf:params:xml:ns:xmpp-stanzas'/></error>"
			case "blocked":
				rest = "type='error'><error type='cancel'><forbidden xmlns='urn:ietf:params:xml:ns:xmpp-stanzas'/></error>"
			}
			fmt.Fprintf(conn, "<iq from='%s' to='%s' id='%s' %s</iq>", domain, iq.Attr("from"), iq.Attr("id"), rest)
		}
	})
	return s
}

func publishedNode(iq *element.Element) string {
	return iq.Child(xmpp.NSPubSub, "pubsub").Child(xmpp.NSPubSub, "publish").Attr("node")
}

// await returns a notification for a node, once there is one.
func (s *pushService) await(t testing.TB, node string) (found *element.Element) {
	t.Helper()
	testenv.Eventually(t, "a notification for "+node, func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()

		for _, iq := range s.received {
			if publishedNode(iq) == node {
				found = iq
			}
		}
		return found != nil
	})
	return found
}
