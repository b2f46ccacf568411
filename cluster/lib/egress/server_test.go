// SPDX-License-Identifier: Apache-2.0

package egress

import "testing"

func TestIsServer(t *testing.T) {
	for _, s := range []string{"mail.example:587", "Mail.Example:587", "mail_relay:25", "mail.example:submission", "192.0.2.7:25", "[2001:db8::7]:993"} {
		if !IsServer(s) {
			t.Errorf("%q is refused", s)
		}
	}
	for _, s := range []string{"", "mail.example", "mail.example:", ":25", "mail.example:0", "mail.example:65536", "smtp://mail.example:25", "mail,example:25", "a@mail.example:25", "2001:db8::7"} {
		if IsServer(s) {
			t.Errorf("%q is accepted", s)
		}
	}
}
