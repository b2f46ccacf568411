// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/xmpp/component"
	"refdesk/gateway/xmpp/xmpptest"
)

// examine expects a diagnosis with the given words for each common misconfiguration, and for each
// optional feature that a working configuration lacks.
func examine(t *testing.T, lib *xmpptest.Library, lacks ...string) {
	t.Helper()
	right := component.Config{
		Server:      func() string { return lib.Component },
		Domain:      xmpptest.ComponentDomain,
		StaffDomain: xmpptest.LibraryDomain,
		Secret:      func() (string, error) { return xmpptest.ComponentSecret, nil },
	}

	silent := testenv.FreeAddr(t)
	for name, tc := range map[string]struct {
		change func(*component.Config)
		says   string
	}{
		"no component":         {func(c *component.Config) { c.Domain = "other.library.example" }, "component"},
		"a different secret":   {func(c *component.Config) { c.Secret = func() (string, error) { return "x", nil } }, "a different secret for desk.library.example"},
		"the port for clients": {func(c *component.Config) { c.Server = func() string { return lib.Clients } }, "components use a different port from clients (this one uses the namespace jabber:client)"},
		"nothing there":        {func(c *component.Config) { c.Server = func() string { return silent } }, "doesn't answer; check that the server is running"},
		"other accounts":       {func(c *component.Config) { c.StaffDomain = "elsewhere.example" }, "has no accounts at elsewhere.example"},
	} {
		c := right
		tc.change(&c)
		if _, err := examined(t, c); err == nil || !strings.Contains(err.Error(), tc.says) {
			t.Errorf("%s: got %v, want an error containing %q", name, err, tc.says)
		}
	}

	got, err := examined(t, right)
	if err != nil || len(got) != len(lacks) {
		t.Fatalf("a good configuration: %q, %v; want %q", got, err, lacks)
	}

	for i, part := range lacks {
		if !strings.Contains(got[i], part) {
			t.Errorf("got %q, want %q", got[i], part)
		}
	}
}

// examined is TestConnection, asked again while the server is too slow to answer, as on a busy machine.
func examined(t *testing.T, c component.Config) (lacks []string, err error) {
	_ = testenv.Poll(func() error { // the last error is returned
		lacks, err = component.TestConnection(t.Context(), c)
		if err != nil && strings.Contains(err.Error(), "i/o timeout") {
			return err
		}
		return nil
	})
	return lacks, err
}
