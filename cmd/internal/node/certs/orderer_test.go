// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"crypto/tls"
	"crypto/x509"
	"strings"
	"testing"

	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/nodetest"
)

func TestChooseOrderer(t *testing.T) {
	storage := newTestACME(t, desktest.NewCurrentStore(), "n0").storage
	members := []membership.Member{{ID: "down"}, {ID: "a", Up: true}, {ID: "b", Up: true}, {ID: "leader", Up: true, Leads: true}}

	for _, step := range []struct {
		node  string
		usage usage
		want  string
	}{
		{"leader", usageNone, ""},
		{"removed", usageHTTPS, ""},
		{"b", usageXMPP, "b"},
		{"leader", usageXMPP, "leader"},
		{"down", usageHTTPS, ""},
		{"b", usageHTTPS, "b"},
		{"a", usageHTTPS, "a"},
		{"leader", usageHTTPS, "leader"},
		{"leader", usageXMPP, "a"},
		{"a", usageNone, "b"},
	} {
		items, err := publishUsage(t.Context(), storage, step.node, step.usage)
		if got := chooseOrderer(members, items); got != step.want || err != nil {
			t.Errorf("after %s published %q: got %q, %v, want %q", step.node, step.usage, got, err, step.want)
		}
	}
}

func TestOverdueRenewalIsReportedWithoutAFailedOrder(t *testing.T) {
	m := newTestACME(t, desktest.NewCurrentStore(), "n0")
	issued := nodetest.Noon()
	leaf := &x509.Certificate{NotBefore: issued, NotAfter: issued.AddDate(0, 0, 90)}
	m.state.Store(&acmeState{pair: &tls.Certificate{Leaf: leaf}})

	for day, want := range map[int]bool{65: false, 70: true} {
		var s State
		m.overrideState(config.Config{}, &s, issued.AddDate(0, 0, day))
		if got := strings.Contains(s.Problem, "hasn't been renewed"); got != want || s.Refused {
			t.Errorf("day %d: got %+v, want overdue = %t and not refused", day, s, want)
		}
	}
}
