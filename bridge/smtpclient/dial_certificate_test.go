// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"strings"
	"testing"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
)

func TestUntrustedCertificateAfterStartTLS(t *testing.T) {
	address := mailtest.Loopback(mailtest.StartExchange(t).SMTP)
	_, _, err := dial(t.Context(), Config{Server: maildial.Server{Address: address, TLS: "starttls"}})
	if want := "the certificate of " + address + " is not trusted"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}
