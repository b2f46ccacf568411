// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/emersion/go-sasl"

	"refdesk/bridge/maildial"
	"refdesk/bridge/oauth"
)

// The client falls back to IMAP LOGIN if no SASL mechanism fits, unless LOGINDISABLED is set.
func TestLoginCommand(t *testing.T) {
	for offer, want := range map[string]string{
		"IMAP4rev1":                           `LOGIN "desk" "deskpw"`,
		"IMAP4rev1 AUTH=PLAIN SASL-IR":        "AUTHENTICATE PLAIN AGRlc2sAZGVza3B3",
		"IMAP4rev1 LOGINDISABLED AUTH=XMAGIC": "",
	} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}

		heard := make(chan string)
		go func() {
			defer close(heard)
			c, err := l.Accept()
			if err != nil {
				return
			}
			defer func() { _ = c.Close() }()

			fmt.Fprintf(c, "* OK [CAPABILITY %s] ready\r\n", offer)
			line, err := bufio.NewReader(c).ReadString('\n')
			if tag, command, ok := strings.Cut(strings.TrimSpace(line), " "); ok && err == nil {
				fmt.Fprintf(c, "%s NO no\r\n", tag)
				heard <- command
			}
		}()

		m := NewMailbox(IMAPConfig{Server: maildial.Server{
			Address: l.Addr().String(),
			TLS:     "none",
			Auth: func(_ context.Context, offers func(string) bool) (sasl.Client, error) {
				return oauth.NewPasswordClient("desk", "deskpw", offers)
			},
		}}, nil)

		tried := make(chan error, 1)
		go func() {
			_, err := m.dial(t.Context())
			tried <- err
		}()

		if got := <-heard; got != want {
			t.Errorf("%s: the desk says %s", offer, got)
		}
		if err := <-tried; err == nil {
			t.Errorf("%s: it is let in", offer)
		}
		_ = l.Close()
	}
}
