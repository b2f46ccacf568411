// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestDefaultMailSignInFlow(t *testing.T) {
	const endpoint = "https://login.example/"
	for name, tc := range map[string]struct {
		account desk.MailAccount
		want    bool
	}{
		"Microsoft": {desk.MailAccount{Provider: desk.ProviderMicrosoft}, false},
		"Microsoft, both URLs": {desk.MailAccount{
			Provider:  desk.ProviderMicrosoft,
			AuthURL:   endpoint,
			DeviceURL: endpoint,
		}, false},
		"Microsoft, device URL only": {desk.MailAccount{Provider: desk.ProviderMicrosoft, DeviceURL: endpoint}, true},
		"Google":                     {desk.MailAccount{Provider: desk.ProviderGoogle}, false},
		"other, both URLs":           {desk.MailAccount{AuthURL: endpoint, DeviceURL: endpoint}, true},
	} {
		if got := prefersDeviceCode(&tc.account, true); got != tc.want {
			t.Errorf("%s: got device code = %t, want %t", name, got, tc.want)
		}
	}
}

func TestScriptsKeepTheDeviceCodeFlow(t *testing.T) {
	for _, provider := range []desk.MailAccount{{Provider: desk.ProviderMicrosoft}, {Provider: desk.ProviderGoogle}} {
		want := provider.Provider == desk.ProviderMicrosoft
		if got := prefersDeviceCode(&provider, false); got != want {
			t.Errorf("%s: got device code = %t, want %t", provider.Provider, got, want)
		}
	}
}

func TestTLSAfterMove(t *testing.T) {
	for _, c := range []struct{ mode, from, to, want string }{
		{"tls", "a.test:465", "", "tls"},
		{"tls", "a.test:465", "a.test:587", ""},
		{"tls", "a.test:993", "a.test:1993", "tls"},
		{"none", "127.0.0.1:25", "127.0.0.1:587", "none"},
		{"none", "127.0.0.1:25", "a.test:2525", ""},
	} {
		if got := tlsAfterMove(c.mode, c.from, c.to); got != c.want {
			t.Errorf("%s from %s to %s: got %q, want %q", c.mode, c.from, c.to, got, c.want)
		}
	}
}
