// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail"
	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// The account test runs against real Postfix and Dovecot: first with permissive settings, then without
// plus addressing and with a restricted sender.
func TestRun(t *testing.T) {
	box := mailtest.StartDovecot(t)
	post := mailtest.StartPostfix(t, box, "")
	post.Set("header_checks = regexp:{{/^Subject:/ PREPEND Authentication-Results: mx.desk.test; dkim=none; spf=pass smtp.mailfrom=desk.test}}")
	auth := func(context.Context, func(string) bool) (sasl.Client, error) {
		return sasl.NewPlainClient("", "desk", "deskpw"), nil
	}
	a := Account{
		ID:       "help",
		Address:  "desk@desk.test",
		Bounce:   "bounce+selftest@desk.test",
		Other:    "digital@desk.test",
		Instance: "x",
		SMTP: smtpclient.Config{Server: maildial.Server{
			Address: mailtest.Loopback(post.Submission),
			TLS:     maildial.StartTLS,
			Auth:    auth,
			Trust:   box.Trust,
		}, User: "desk"},
		IMAP: inbox.IMAPConfig{Server: maildial.Server{
			Address: mailtest.Loopback(box.IMAP),
			TLS:     maildial.StartTLS,
			Auth:    auth,
			Trust:   box.Trust,
		}, User: "desk"},
		DNS: mailtest.Records{"desk.test": "v=spf1 mx -all", "_dmarc.desk.test": "v=DMARC1; p=none"},
	}
	got := Run(t.Context(), a)
	if !slices.Contains(got.Hosts, "desk.test") {
		t.Errorf("the provider's servers are %q", got.Hosts)
	}
	got.Advice = nil
	got.Hosts = nil
	want := desk.MailTestResult{
		Account:    "help",
		Sent:       true,
		Arrived:    true,
		Plus:       desk.MailTestYes,
		Copies:     desk.MailTestNo,
		AuthServID: "mx.desk.test",
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("a server that takes everything (-want +got):\n%s", d)
	}

	owners := filepath.Join(box.Dir, "owners")
	if err := os.WriteFile(owners, []byte("desk@desk.test desk\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	post.Set("recipient_delimiter =", "smtpd_sender_login_maps = texthash:"+owners, "smtpd_sender_restrictions = reject_sender_login_mismatch")
	got = Run(t.Context(), a)
	if !got.Sent || !got.Arrived || got.Plus != desk.MailTestNo || got.Envelope != a.Address {
		t.Errorf("a strict server: %+v", got)
	}
	if !strings.Contains(strings.Join(got.Advice, " "), "recipient_delimiter = +") {
		t.Errorf("nobody is told what to ask for: %q", got.Advice)
	}

	a.Address = "help@desk.test" // another's
	got = Run(t.Context(), a)
	if got.Sent || !strings.Contains(got.Why, "not owned by user") || !strings.Contains(strings.Join(got.Advice, " "), "let desk send as help@desk.test") {
		t.Errorf("another's address: %+v", got)
	}
}

func TestDomainAdvice(t *testing.T) {
	signed := mail.Parse(t.Context(), strings.NewReader("DKIM-Signature: v=1; a=rsa-sha256;\r\n d=mail.library.example; s=x; b=abc\r\n\r\n"))
	foreign := mail.Parse(t.Context(), strings.NewReader("DKIM-Signature: v=1; d=library.onmicrosoft.com; s=x; b=abc\r\n\r\n"))
	good := map[string]string{"library.example": "v=spf1 include:spf.library.example -all", "spf.library.example": "v=spf1 include:spf.protection.outlook.com -all", "_dmarc.library.example": "v=DMARC1; p=reject"}
	for name, tc := range map[string]struct {
		records map[string]string
		m       *mail.Message
		says    []string // parts, in order
	}{
		"all is well":    {good, signed, nil},
		"nothing there":  {nil, nil, []string{"has no SPF record", "has no DMARC record"}},
		"not the server": {map[string]string{"library.example": "v=spf1 mx -all", "_dmarc.library.example": "v=DMARC1;p=none"}, signed, []string{"add include:spf.protection.outlook.com"}},
		"another signer": {good, foreign, []string{"for library.onmicrosoft.com, not for library.example"}},
		"mail is lost":   {map[string]string{"_dmarc.library.example": "v=DMARC1; p=quarantine"}, foreign, []string{"no SPF record", "not for library.example", "to quarantine mail"}},
	} {
		got := domainAdvice(t.Context(), Account{
			Address:  "help@library.example",
			Provider: "microsoft",
			DNS:      mailtest.Records(tc.records),
		}, tc.m)
		if len(got) != len(tc.says) {
			t.Errorf("%s: got %q, want %q", name, got, tc.says)
			continue
		}

		for i, part := range tc.says {
			if !strings.Contains(got[i], part) {
				t.Errorf("%s: %q, want %q", name, got[i], part)
			}
		}
	}
}

func TestDetectAuthServer(t *testing.T) {
	for name, tc := range map[string]struct {
		header, server string
		hosts          []string
	}{
		"Gmail": {
			"Received: by 2002:a05:6402:1 with SMTP id x; now\r\nReceived: from mail.google.com by mx.google.com with SMTPS id y; now\r\nAuthentication-Results: mx.google.com; dkim=pass header.i=@gmail.com\r\n",
			"mx.google.com",
			[]string{"2002", "google.com"},
		},
		"Microsoft 365": {
			"Received: from A.eurprd01.prod.exchangelabs.com (::1) by B.eurprd01.prod.exchangelabs.com with HTTPS; now\r\nAuthentication-Results: dkim=none (message not signed) header.d=none;dmarc=none action=none\r\n",
			desk.NoAuthServID,
			[]string{"exchangelabs.com"},
		},
		"none": {"Received: by mx.library.example; now\r\n", "", nil},
	} {
		server, hosts := detectAuthServer(mail.Parse(t.Context(), strings.NewReader(tc.header+"\r\n")))
		if server != tc.server || !cmp.Equal(hosts, tc.hosts) {
			t.Errorf("%s: got %q, %q; want %q, %q", name, server, hosts, tc.server, tc.hosts)
		}
	}
}
