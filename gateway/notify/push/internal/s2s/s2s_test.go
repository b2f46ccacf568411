// SPDX-License-Identifier: Apache-2.0

package s2s

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"regexp"
	"strings"
	"sync"
	"testing"

	"mellium.im/xmpp/jid"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp/element"
)

// serveScript alternates between reading up to a marker and writing a response.
func serveScript(conn net.Conn, cfg *tls.Config, script []string) {
	defer conn.Close()

	for ; len(script) > 0; script = script[2:] {
		var seen string
		for b := []byte{0}; !strings.HasSuffix(seen, script[0]); seen += string(b) {
			if _, err := conn.Read(b); err != nil {
				return
			}
		}

		id := regexp.MustCompile(`id='\w+'`).FindString(seen)
		_, _ = io.WriteString(conn, strings.Replace(script[1], "id='ID'", id, 1))
		if strings.HasPrefix(script[1], "<proceed") {
			conn = tls.Server(conn, cfg)
		}
	}
	_, _ = io.Copy(io.Discard, conn)
}

const (
	mechanisms = "<mechanisms xmlns='urn:ietf:params:xml:ns:xmpp-sasl'><mechanism>EXTERNAL</mechanism></mechanisms>"
	bidi       = "<bidi xmlns='urn:xmpp:features:bidi'/>"
	dialback   = "<dialback xmlns='urn:xmpp:features:dialback'/>"
)

func offer(features string) string {
	return "<stream:stream xmlns='jabber:server' xmlns:stream='http://etherx.jabber.org/streams' " +
		"from='push.example' id='1' version='1.0'><stream:features>" + features + "</stream:features>"
}

func TestExchange(t *testing.T) {
	secure := func(features string, rest ...string) []string {
		return append([]string{
			"<stream:stream", offer("<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>"),
			"xmpp-tls'/>", "<proceed xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>",
			"<stream:stream", offer(features),
		}, rest...)
	}
	answer := func(features, response string) []string {
		return secure(features+mechanisms,
			"</auth>", "<success xmlns='urn:ietf:params:xml:ns:xmpp-sasl'/>",
			"<stream:stream", offer(dialback),
			"</iq>", response)
	}

	for name, tc := range map[string]struct {
		script   []string
		certName string
		want     string
	}{
		"accepted":        {answer(bidi, " <iq type='error' id='9'/> <iq type='result' id='ID'/>"), "push.example", "<nil>"},
		"one-way":         {answer("", "</stream:stream>"), "push.example", "<nil>"},
		"refused":         {answer(bidi, "<iq type='error' id='ID'/>"), "push.example", "refused it"},
		"unanswered":      {answer(bidi, "</stream:stream>"), "push.example", "no response"},
		"too large":       {answer(bidi, "<iq>"+strings.Repeat("x", 2*maxInput)), "push.example", errTooLarge.Error()},
		"only dialback":   {secure(dialback), "push.example", errNoExternal.Error()},
		"only bidi":       {secure(bidi), "push.example", errNoExternal.Error()},
		"wrong host name": {secure(mechanisms), "other.example", "not push.example"},
		"no TLS": {
			[]string{"<stream:stream", offer(mechanisms), "xmpp-tls'/>", "<failure xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>"},
			"push.example", "TLS negotiation failed",
		},
		"stream error": {
			answer("", "<stream:error><invalid-from xmlns='urn:ietf:params:xml:ns:xmpp-streams'/></stream:error>"),
			"push.example", "invalid-from",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := fmt.Sprint(exchangeWith(t, tc.certName, tc.script)); !strings.Contains(got, tc.want) {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

// exchangeWith sends one request to a scripted server.
func exchangeWith(t *testing.T, certName string, script []string) error {
	var server sync.WaitGroup
	defer server.Wait()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()

	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()

	cert := testenv.NewCertificate(t, certName)
	server.Go(func() {
		if conn, err := l.Accept(); err == nil {
			serveScript(conn, cert.Server, script)
		}
	})
	conn, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}

	d := Dialer{Origin: "desk.example", Certificate: &cert.Server.Certificates[0], Roots: cert.Client("").RootCAs}
	stream, err := d.negotiate(ctx, conn, jid.MustParse("push.example"))
	if err != nil {
		return err
	}
	return stream.Exchange([]Request{{To: "push.example", Payload: element.New("urn:example", "x")}})[0]
}
