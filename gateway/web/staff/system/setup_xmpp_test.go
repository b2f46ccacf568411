// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// fixedStatus is a cluster that always reports the same status.
type fixedStatus struct {
	newNode
	status adminops.ClusterStatus
}

func (c fixedStatus) Nodes(context.Context) (adminops.ClusterStatus, error) { return c.status, nil }

func TestFirstOptionalStepIsXMPP(t *testing.T) {
	open := adminops.Connect{Domain: "desk.example", Listen: ":5222", Port: 5222}
	failed := []adminops.Problem{{Topic: adminops.TopicCertificate, Text: "The order failed."}}

	for name, c := range map[string]struct {
		connect adminops.Connect
		status  adminops.ClusterStatus
		want    []string
	}{
		"trusted":        {open, adminops.ClusterStatus{}, []string{">done<"}},
		"renewal failed": {open, adminops.ClusterStatus{Problems: failed}, []string{">done<"}},
		"on order":       {open, adminops.ClusterStatus{XMPPUntrusted: true}, []string{">to do<", "about a minute"}},
		"order failed":   {open, adminops.ClusterStatus{XMPPUntrusted: true, Problems: failed}, []string{">to do<", "above says why"}},
		"own CA":         {open, adminops.ClusterStatus{XMPPUntrusted: true, OwnCA: true}, []string{">to do<", "Certificate files"}},
		"library server": {adminops.Connect{Library: "library.example"}, adminops.ClusterStatus{XMPPUntrusted: true}, []string{">done<"}},
		"off": {
			adminops.Connect{LocalOnly: true},
			adminops.ClusterStatus{},
			[]string{">to do<", "port 5222 must be free", `href="/help/operations/xmpp-server">Your own XMPP server`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
				d.Admin.Connect = c.connect
				d.Admin.Cluster = fixedStatus{status: c.status}
			})

			_, step, _ := strings.Cut(l.As("rosa").Get("/setup").Body, "Optional steps")
			step, _, _ = strings.Cut(step, "</li>")
			for _, want := range append(c.want, "<strong>XMPP clients</strong>") {
				if !strings.Contains(step, want) {
					t.Errorf("got %s, want %q in it", step, want)
				}
			}
		})
	}
}

func TestClientPasswordPageNamesOnlyOpenPorts(t *testing.T) {
	for want, connect := range map[string]adminops.Connect{
		"XMPP server is off":   {Domain: "desk.example"},
		"Port with STARTTLS":   {Domain: "desk.example", Port: 5222},
		"Port with direct TLS": {Domain: "desk.example", TLS: 5223},
	} {
		l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Connect = connect })
		for _, client := range []string{"gajim", "conversations", "monal", "pidgin", "psi", "other"} {
			page := l.As("rosa").Post("/devices", "client", client)
			page.AssertContains(t, http.StatusOK, want)
			for _, unwanted := range []string{"port 0", "<code>0</code>"} {
				if strings.Contains(page.Body, unwanted) {
					t.Errorf("%s with %+v: the page contains %q", client, connect, unwanted)
				}
			}
		}
	}
}
