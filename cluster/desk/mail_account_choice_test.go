// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestMailSenderOrderOfPreference(t *testing.T) {
	const server = "smtp.library.test:587"
	own := []string{"reference"}
	other := []string{"digital"}
	worstFirst := []*desk.MailAccount{
		{ID: "disabled", Server: server, Departments: own, Off: true},
		{ID: "other", Server: server, Departments: other},
		{ID: "general", Server: server},
		{ID: desk.ConfiguredMail, Server: server},
		{ID: "own", Server: server, Departments: own},
	}
	preferred := func(a *desk.MailAccount) bool { return slices.Equal(a.Departments, own) }

	accounts := []*desk.MailAccount{{ID: "receives-only", Departments: own}}
	for _, want := range worstFirst {
		accounts = append(accounts, want)
		if got := desk.MailSender(accounts, preferred); got != want {
			t.Errorf("MailSender = %+v, want %s", got, want.ID)
		}
	}
}

func TestMailAccountDefaults(t *testing.T) {
	for _, c := range []struct {
		account desk.MailAccount
		want    []string
	}{
		{desk.MailAccount{Provider: desk.ProviderGoogle}, []string{"smtp.gmail.com:587", "starttls", "tls", ""}},
		{desk.MailAccount{Server: "a:465", IMAP: "a:143", Relay: "b:25"}, []string{"a:465", "tls", "starttls", "starttls"}},
	} {
		a := c.account
		a.Complete()
		assertStrings(t, "server and TLS modes", []string{a.Server, a.TLS, a.IMAPTLS, a.RelayTLS}, c.want...)
	}
}
