// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"log/slog"
	"net"
	"testing"
)

func TestDuplicate(t *testing.T) {
	a := newCA(t)
	open := func(a *CA, id string) (*Port, string) {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}

		p := Open(Config{ID: id, Listener: l, Identity: identity(t, a, id), Log: slog.New(slog.DiscardHandler)})
		t.Cleanup(func() {
			if err := p.Close(); err != nil {
				t.Error(err)
			}
		})
		return p, l.Addr().String()
	}

	p, own := open(a, "n1")
	_, copied := open(a, "n1")
	_, other := open(a, "n2")
	_, restored := open(newCA(t), "n1")
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	silent := l.Addr().String()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}

	for rule, tc := range map[string]struct {
		addr string
		want bool
	}{
		"its own port":                    {own, false},
		"a copy of it":                    {copied, true},
		"another node":                    {other, false},
		"a node of that name elsewhere":   {restored, false},
		"nobody":                          {silent, false},
		"an address that can't be called": {"nowhere", false},
	} {
		t.Run(rule, func(t *testing.T) {
			if got := p.HasDuplicate(t.Context(), tc.addr); got != tc.want {
				t.Errorf("got %v", got)
			}
		})
	}
}
