// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"
	"github.com/prometheus/client_golang/prometheus"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/auth/signon/signontest"
)

// failingJobMetrics returns the names of the jobs for which refdesk_job_failing is 1.
func failingJobMetrics(t *testing.T, n *Node) (names []string) {
	t.Helper()
	registry := prometheus.NewRegistry()
	n.monitor.RegisterMetrics(registry, func() map[string]int { return nil })
	families, err := registry.Gather()
	nodetest.MustSucceed(t, err)

	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() == "refdesk_job_failing" && m.GetGauge().GetValue() == 1 {
				names = append(names, m.GetLabel()[0].GetValue())
			}
		}
	}
	return names
}

func TestJobsReportToTheNode(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	withLatestLevel(t, config.Default(), func(_ context.Context, n *Node, _ config.Config) {
		for _, name := range []string{
			"timers", "calendars", "erasure", "purge", "membership", "file sync", "file inventory", "file deletion",
			"deletion of original emails",
			"mail composition", "ticket notifications", "account notifications", "alert targets", "imports", "practice chats",
			"replacement links",
			"inactive accounts", "FAQ suggestions", "resealing", "key rotation", "configuration sync", "certificate renewal", "ACME renewal",
		} {
			testenv.WaitJobSucceeds(t, n.store.Jobs(), name)
		}
	})
}

func TestFailingJobReachesStatusMetricsAndAlerts(t *testing.T) {
	t.Parallel()
	d := signontest.StartDirectory(t)
	d.Person("maya", "Maya")
	const printer = "cn=printer," + signontest.Suffix
	d.Add(printer, "objectClass", "person", "cn", "printer", "sn", "printer")

	cfg := newConfig(t)
	cfg.LDAP.URL = d.URL
	cfg.LDAP.CA = d.CA
	cfg.LDAP.Base = signontest.Suffix
	cfg.Groups.Others = "operator"

	var log logBuffer
	withNode(t, cfg, &log, func(ctx context.Context, n *Node, reread chan<- config.Config) {
		testenv.Eventually(t, "the status names the entry", func() bool { return strings.Contains(problemsOf(ctx, n), printer) })
		if got := failingJobMetrics(t, n); len(got) != 1 || got[0] != "LDAP sync" {
			t.Errorf("the metrics list %q as failing, want LDAP sync", got)
		}
		testenv.Eventually(t, "an alert is raised", func() bool { return strings.Contains(log.String(), `problem="The background job`) })

		nodetest.MustSucceed(t, d.Conn.Del(ldap.NewDelRequest(printer, nil)))
		reread <- cfg
		testenv.Eventually(t, "the problem clears", func() bool { return !strings.Contains(problemsOf(ctx, n), "background job") })
	})
}
