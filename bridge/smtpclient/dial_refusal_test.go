// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"errors"
	"testing"

	"refdesk/bridge/maildial"
)

func TestRefusalBeforeStartTLSIsNoHandshakeFailure(t *testing.T) {
	cfg := newServer(t, map[string]string{"GREETING": "554 5.7.1 Client host rejected\r\n"}).config()
	cfg.TLS = maildial.StartTLS

	_, _, err := dial(t.Context(), cfg)
	const want = "the mail server refused the connection: 554 5.7.1: Client host rejected"
	if got, ok := errors.AsType[*Error](err); !ok || got.Why != want || got.Kind != AccountFailure || got.Lasting {
		t.Errorf("got %#v, want a temporary account error that says %q", err, want)
	}
}
