// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"strings"
	"testing"

	"refdesk/bridge/mailserver"
	"refdesk/bridge/mailtest"
)

func TestUntrustedCertificateAfterStartTLS(t *testing.T) {
	address := mailtest.Loopback(mailtest.StartExchange(t).SMTP)
	_, _, err := dial(t.Context(), Config{Server: mailserver.Server{Address: address, TLS: "starttls"}})
	if want := "the certificate of " + address + " is not trusted"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}
