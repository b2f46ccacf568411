// SPDX-License-Identifier: Apache-2.0

package s2s

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"

	"golang.org/x/net/dns/dnsmessage"

	"refdesk/cluster/lib/testenv"
)

// newResolver returns a fake resolver whose direct TLS SRV records list local ports, in order.
func newResolver(t *testing.T, ports []uint16) *net.Resolver {
	const host = "server.example."
	records := map[string][]dnsmessage.ResourceBody{"TypeA " + host: {&dnsmessage.AResource{A: [4]byte{127, 0, 0, 1}}}}
	for i, port := range ports {
		const name = "TypeSRV _xmpps-server._tcp.push.example."
		records[name] = append(records[name], &dnsmessage.SRVResource{Priority: uint16(i), Port: port, Target: dnsmessage.MustNewName(host)})
	}

	var servers sync.WaitGroup
	t.Cleanup(servers.Wait)
	return &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		client, server := net.Pipe()
		servers.Go(func() { answerQuery(server, records) })
		return client, nil
	}}
}

// answerQuery answers one length-prefixed DNS query (RFC 1035 §4.2.2).
func answerQuery(conn net.Conn, records map[string][]dnsmessage.ResourceBody) {
	defer conn.Close()

	var m dnsmessage.Message
	query := make([]byte, 1500)
	if n, err := conn.Read(query); err != nil || m.Unpack(query[2:n]) != nil {
		return
	}

	q := m.Questions[0]
	m.Response = true
	m.Authoritative = true
	for _, body := range records[q.Type.String()+" "+q.Name.String()] {
		m.Answers = append(m.Answers, dnsmessage.Resource{Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class}, Body: body})
	}
	response, _ := m.Pack()
	_, _ = conn.Write(append([]byte{byte(len(response) >> 8), byte(len(response))}, response...))
}

func TestDialWithDirectTLS(t *testing.T) {
	const sasl = " xmlns='urn:ietf:params:xml:ns:xmpp-sasl'"
	accepts := []string{"<stream:stream", offer(mechanisms), "</auth>", "<success" + sasl + "/>", "<stream:stream", offer("")}
	rejects := []string{"<stream:stream", offer(mechanisms), "</auth>", "<failure" + sasl + "><not-authorized/></failure>"}
	broken := []string{"<stream:stream", "<html/>"}

	for name, tc := range map[string]struct {
		scripts [][]string
		want    string
	}{
		"first server is broken":  {[][]string{broken, accepts}, "<nil>"},
		"certificate is rejected": {[][]string{rejects}, "the desk's certificate must cover"},
	} {
		t.Run(name, func(t *testing.T) {
			var servers sync.WaitGroup
			t.Cleanup(servers.Wait)
			ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
			defer cancel()

			cert := testenv.NewCertificate(t, "push.example")
			var ports []uint16
			for _, script := range tc.scripts {
				l, err := tls.Listen("tcp", "127.0.0.1:0", cert.Server)
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = l.Close() })

				ports = append(ports, l.Addr().(*net.TCPAddr).AddrPort().Port())
				servers.Go(func() {
					if conn, err := l.Accept(); err == nil {
						serveScript(conn, nil, script)
					}
				})
			}

			d := Dialer{
				Origin:      "desk.example",
				Certificate: &cert.Server.Certificates[0],
				Roots:       cert.Client("").RootCAs,
				Net:         &net.Dialer{Resolver: newResolver(t, ports)},
			}
			if _, err := d.Dial(ctx, "push.example"); !strings.Contains(fmt.Sprint(err), tc.want) {
				t.Errorf("got %v, want %s", err, tc.want)
			}
		})
	}
}
