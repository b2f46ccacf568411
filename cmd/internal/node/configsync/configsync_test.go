// SPDX-License-Identifier: Apache-2.0

package configsync

import (
	"strings"
	"testing"

	"refdesk/cmd/internal/config"
)

func TestChangedDefaultIsNotAnEdit(t *testing.T) {
	for name, tc := range map[string]struct {
		before, now fileValue
		changed     bool
	}{
		"the same":                             {fileValue{"1m", "1m"}, fileValue{"1m", "1m"}, false},
		"another value":                        {fileValue{"1m", "1m"}, fileValue{"2m", "1m"}, true},
		"back to the default":                  {fileValue{"2m", "1m"}, fileValue{"1m", "1m"}, true},
		"another default, and none written":    {fileValue{"1m", "1m"}, fileValue{"3m", "3m"}, false},
		"another default, and the old written": {fileValue{"1m", "1m"}, fileValue{"1m", "3m"}, false},
	} {
		if got := tc.now.changedSince(tc.before); got != tc.changed {
			t.Errorf("%s: got %t, want %t", name, got, tc.changed)
		}
	}
}

func TestSharedOmitsNodeSettings(t *testing.T) {
	c := config.Default()
	c.Desk.Name, c.Clocks["transfer"] = "Willowmere", config.Duration{Duration: 7e9}
	c.Cluster.ID = "n5"
	c.HTTP.Listen = "127.0.0.1:9"
	c.TLS.Cert = "mine.pem"
	c.Mail.PasswordFile = "/secret"
	text := Shared(c)
	got, err := config.Parse("x", []byte(text))
	if err != nil {
		t.Fatal(err)
	}

	if got.Desk.Name != "Willowmere" || got.Clocks["transfer"].Duration != 7e9 {
		t.Errorf("name and clocks are lost: %+v", got.Desk)
	}

	for _, own := range []string{"n5", "127.0.0.1:9", "mine.pem", "/secret"} {
		if strings.Contains(text, own) {
			t.Errorf("%s is handed over", own)
		}
	}
}

// A node that takes mail by LMTP admits others, and its backup says where it listens.
func TestLMTPStaysWithItsAddress(t *testing.T) {
	c := config.Default()
	c.Mail.Listen = "127.0.0.1:2424"
	c.Mail.LMTP = true
	if _, err := config.Parse("shared", []byte(Shared(c))); err != nil {
		t.Error(err)
	}

	alone := Standalone(c)
	if got, err := config.Parse("backup", alone.Encode()); err != nil || !got.Mail.LMTP || got.Mail.Listen != c.Mail.Listen {
		t.Errorf("got %+v, %v, want the LMTP listener", got.Mail, err)
	}
}
