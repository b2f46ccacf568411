// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestDeskAddress(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	for typed, want := range map[string]string{
		" Desk.Example/ ": "https://desk.example", "http://desk.localhost:8080": "http://desk.localhost:8080", "https://xn--bcher-kva.example": "https://xn--bcher-kva.example",
		"": "", "off": "https://off",
	} {
		address := desk.CleanAddress(typed)
		if err := s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.AddressSetting, Value: address}}); err != nil || address != want {
			t.Errorf("%q becomes %q, want %q: %v", typed, address, want, err)
		}
	}

	for _, typed := range []string{
		"https://desk.example/chat", "https://192.0.2.7", "https://[2001:db8::1]", "ftp://desk.example", "https://", "https://desk..example", "https://-desk.example",
		"https://desk.example:0", "https://desk.example:70000", "https://desk.example:", "https://a@desk.example", "https://desk.example?x", "https://büro.example",
		"https://" + strings.Repeat("desk.", 50) + "example",
	} {
		err := s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.AddressSetting, Value: desk.CleanAddress(typed)}})
		if !errors.Is(err, &desk.Error{Code: desk.Invalid}) {
			t.Errorf("address %q: got %v, want Invalid", typed, err)
		}
	}
}
