// SPDX-License-Identifier: Apache-2.0

package config

// trialServices lists what a trial restore turns off, because it would affect the real desk.
var trialServices = []struct {
	name      string
	isOn      func(*Config) bool
	overrides []string
}{
	{
		name:      "mail accounts, SMS and webhooks (mail.accounts)",
		isOn:      func(c *Config) bool { return c.Mail.Accounts },
		overrides: []string{"mail.accounts=false"},
	},
	{
		name:      "outgoing email (mail.server)",
		isOn:      func(c *Config) bool { return c.Mail.Server != "" },
		overrides: []string{"mail.server=", "mail.user=", "mail.password_file=", "mail.dkim_keys="},
	},
	{
		name:      "reading the mailbox (mail.imap)",
		isOn:      func(c *Config) bool { return c.Mail.IMAP != "" },
		overrides: []string{"mail.imap=", "mail.imap_user=", "mail.imap_password_file="},
	},
	{
		name:      "receiving email (mail.listen)",
		isOn:      func(c *Config) bool { return c.Mail.Listen != "" },
		overrides: []string{"mail.listen=", "mail.lmtp=false"},
	},
	{
		name:      "alerts (alarm.targets)",
		isOn:      func(c *Config) bool { return len(c.Alarm.Targets) > 0 },
		overrides: []string{"alarm.targets="},
	},
	{
		name:      "nightly backups (backup.dir)",
		isOn:      func(c *Config) bool { return c.Backup.Dir != "" },
		overrides: []string{"backup.dir="},
	},
	{
		name: "the XMPP component (xmpp.component.server)",
		isOn: func(c *Config) bool { return c.XMPP.Component.Server != "" },
		overrides: []string{
			"xmpp.component.server=", "xmpp.component.domain=", "xmpp.component.staff_domain=",
			"xmpp.component.secret=", "xmpp.component.secret_file=",
			"xmpp.component.allow_archive=false", "xmpp.component.protected_by_tunnel=false",
		},
	},
	{
		name:      "ACME (tls.acme.email)",
		isOn:      func(c *Config) bool { return c.TLS.ACME.Email != "" },
		overrides: []string{"tls.acme.email=", "tls.acme.directory=", "tls.acme.ca=", "tls.acme.eab_key_id=", "tls.acme.eab_key_file="},
	},
}

// TrialOverrides returns the overrides that turn a desk's configuration into that of a trial copy.
func TrialOverrides() []string {
	overrides := []string{"desk.trial=true"}
	for _, service := range trialServices {
		overrides = append(overrides, service.overrides...)
	}
	return overrides
}

// LiveServices names the services that TrialOverrides turns off, but that are on in c.
func (c *Config) LiveServices() (names []string) {
	for _, service := range trialServices {
		if service.isOn(c) {
			names = append(names, service.name)
		}
	}
	return names
}
