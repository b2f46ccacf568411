// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"slices"
	"strings"
	"testing"
)

// Raft's log holds the nodes' addresses, so a second start has to find the same ones.
func TestNodeAddressesAreDistinct(t *testing.T) {
	o := Defaults()
	o.Dir = t.TempDir()
	o.Nodes = 3
	addresses := func() (all []string) {
		p, err := prepare(o)
		if err != nil {
			t.Fatal(err)
		}
		for i := range o.Nodes {
			all = append(all, p.config(i).Cluster.Listen)
		}
		return all
	}

	first := addresses()
	second := addresses()
	if len(slices.Compact(slices.Sorted(slices.Values(first)))) != o.Nodes || !slices.Equal(first, second) {
		t.Errorf("at the first start %q, at the second %q", first, second)
	}
}

func TestEmptyAddressDisablesXMPP(t *testing.T) {
	o := Defaults()
	o.Dir = t.TempDir()
	o.XMPP = ""
	p, err := prepare(o)
	if err != nil {
		t.Fatal(err)
	}

	if got := p.config(0).XMPP; got.Listen != "" || got.TLSListen != "" {
		t.Errorf("XMPP listeners = %q and %q, want none", got.Listen, got.TLSListen)
	}
	if got := p.desk().Welcome(); strings.Contains(got, "XMPP client") {
		t.Errorf("got %s, want no instructions for XMPP clients", got)
	}
}
