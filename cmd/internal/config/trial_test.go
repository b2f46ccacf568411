// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"testing"

	"refdesk/cmd/internal/config"
)

func TestTrialOverridesTurnOffEveryLiveService(t *testing.T) {
	const production = `
alarm.targets = ["slack https://hooks.example/real"]
backup.dir = "/backups"
mail = {listen = ":24", lmtp = true, server = "mail.example:587", imap = "mail.example:993", imap_user = "desk", imap_password_file = "password"}
xmpp.component = {server = "127.0.0.1:5347", secret = "s", staff_domain = "library.example"}
`
	cfg, err := config.Parse("production", []byte(production))
	if err != nil {
		t.Fatal(err)
	}

	cfg.TLS.ACME.Email = "it@library.example"
	if got := cfg.LiveServices(); len(got) != 8 {
		t.Errorf("production: got %q, want 8 services", got)
	}

	for _, override := range config.TrialOverrides() {
		if err := config.Set(&cfg, override); err != nil {
			t.Fatal(err)
		}
	}
	if got := cfg.LiveServices(); len(got) > 0 {
		t.Errorf("trial: got %q, want none", got)
	}
	if cfg.Mail.LMTP {
		t.Error("trial: got mail.lmtp, which is invalid without mail.listen")
	}
}
