// SPDX-License-Identifier: Apache-2.0

package component

import (
	"net"
	"strings"
	"testing"
	"time"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

func TestHandshakeRefusals(t *testing.T) {
	streamError := func(condition string) string {
		return "<stream:error><" + condition + " xmlns='" + xmpp.NSStreamErrors + "'/></stream:error>"
	}

	const occupied = "another component is connected"
	for name, tc := range map[string]struct {
		id, rest, want string
		kickOld        bool
		backoff        time.Duration
	}{
		"no ID":               {"", "", occupied, false, maxBackoff},
		"no ID, end tag":      {"", "</stream:stream>", occupied, false, maxBackoff},
		"no ID, conflict":     {"", streamError("conflict"), occupied, false, maxBackoff},
		"no ID, unknown host": {"", streamError("host-unknown"), "has no component", false, maxRejectedBackoff},
		"no ID, not XML":      {"", "hello", "not a component port", false, maxBackoff},
		"ID":                  {"7", "", "not a component port", false, maxBackoff},
		"ID, conflict":        {"7", streamError("conflict"), occupied, true, maxRejectedBackoff},
	} {
		client, server := net.Pipe()
		served := make(chan struct{})
		go func() { // a failure shows in the client's error
			defer close(served)
			defer server.Close()

			rd := element.NewReader(server, element.DefaultLimits())
			_, _, _ = rd.Open()
			_, _ = server.Write([]byte("<stream:stream xmlns='" + nsComponent + "' xmlns:stream='" + xmpp.NSStream + "' id='" + tc.id + "'>"))
			if tc.id != "" {
				_, _ = rd.Next()
			}
			_, _ = server.Write([]byte(tc.rest))
		}()

		err := newConn(client).handshake(Config{Server: func() string { return "server" }, Domain: "desk.test"}, "secret")
		_ = client.Close()
		<-served

		if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "kick_old") != tc.kickOld {
			t.Errorf("%s: got %v, want %q, with kick_old = %t", name, err, tc.want, tc.kickOld)
		}
		if got := nextBackoff(time.Hour, false, err); got != tc.backoff {
			t.Errorf("%s: the backoff grows to %s, want %s", name, got, tc.backoff)
		}
	}
}
