// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// monitoringDir contains the rules and the dashboard for an administrator's Prometheus and Grafana.
const monitoringDir = "docs/monitoring"

// probe gets a page of node i and returns its status and text.
func (r *runningDemo) probe(i int, path string) (int, string) {
	r.T.Helper()
	res, err := http.Get(r.Nodes[i].HTTP + path)
	if err != nil {
		r.T.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		r.T.Fatal(err)
	}
	return res.StatusCode, string(text)
}

// logged objects while the log of node i has a text any other number of times than once.
func (r *runningDemo) logged(i int, text string) func() error {
	return func() error {
		log, err := os.ReadFile(filepath.Join(filepath.Dir(r.DataDir(i)), "node.log"))
		if n := strings.Count(string(log), text); err == nil && n != 1 {
			err = fmt.Errorf("%q stands in the log %d times", text, n)
		}
		return err
	}
}

// Status and metrics report scheduled backups. A lost quorum also shows in /readyz, the log and
// alerts, and its recovery is announced.
func TestMonitoring(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	backups := t.TempDir()
	hook, told := alertHook(t)
	r := start(t, 3, "--set", "backup.dir="+backups, "--set", "alarm.targets=webhook "+hook)
	var s demotest.Status
	r.Until("the first backup is made", func() error {
		if s = r.Status(0); s.Backup.Place == "" {
			return fmt.Errorf("it stands so: %+v", s.Backup)
		}
		return nil
	})
	made, err := filepath.Glob(filepath.Join(backups, "*"))
	if err != nil || !slices.Equal(made, []string{s.Backup.Place}) || s.Backup.Node == s.Leader || s.Backup.Trouble != "" {
		t.Errorf("%s leads, there are %q, and the status says %+v", s.Leader, made, s.Backup)
	}
	if code, out, errs := demotest.Run(t, "status", "--dir", r.DataDir(0)); code != 0 || !strings.Contains(out, "3 of 3 voters are up") || !strings.Contains(out, "The last backup is from") {
		t.Errorf("the desk is well: exit %d, %s%s", code, out, errs)
	}
	r.probe(0, "/widget.js") // so that there is a request to count
	_, metrics := r.probe(0, "/metrics")
	for _, want := range []string{"refdesk_quorum 1\n", "refdesk_problems 0\n", "refdesk_backup_failed 0\n", `refdesk_node_up{node="n2"} 1`, `refdesk_chats_waiting{department="reference"} 0`} {
		if !strings.Contains(metrics, want) {
			t.Errorf("/metrics lacks %s", want)
		}
	}
	for _, name := range monitored(t) {
		if !strings.Contains(metrics, "\n"+name+"{") && !strings.Contains(metrics, "\n"+name+" ") {
			t.Errorf("%s names %s, which /metrics doesn't have", monitoringDir, name)
		}
	}

	r.Kill(1)
	r.Kill(2)
	const lost = "o majority: 2 of 3 nodes don't answer: "
	r.Until("the node says that it isn't ready", func() error {
		if status, text := r.probe(0, "/readyz"); status != http.StatusServiceUnavailable || !strings.Contains(text, "not ready: n"+lost) {
			return fmt.Errorf("%d %s", status, text)
		}
		return nil
	})
	code, out, errs := demotest.Run(t, "status", "--dir", r.DataDir(0))
	if code != 1 || !strings.Contains(out, "N"+lost) || strings.Count(out, "votes") != 3 || !strings.Contains(errs, "needs attention") {
		t.Errorf("refdesk status: exit %d, %s%s", code, out, errs)
	}
	if s := r.Status(0); s.Quorum || len(s.Problems) != 1 || len(s.Nodes) != 3 {
		t.Errorf("refdesk status --json: %+v", s)
	}
	if _, metrics := r.probe(0, "/metrics"); !strings.Contains(metrics, "refdesk_quorum 0\n") || !strings.Contains(metrics, `refdesk_node_up{node="n2"} 0`) {
		t.Error("/metrics says that there is a majority")
	}
	r.Until("the log says that the majority is lost", r.logged(0, "quorum lost"))
	r.Until("the alert is raised", told("nodes: N"+lost))
	r.Restart(1)
	r.Until("the log says that it is back", r.logged(0, "quorum restored"))
	r.Until("the alert is cleared", told("nodes: The desk has a majority again"))
	if err := r.logged(0, "quorum lost")(); err != nil {
		t.Error(err)
	}
}

// alertHook returns an alert target. Told objects until it got one whose kind and text begin so.
func alertHook(t *testing.T) (url string, told func(want string) func() error) {
	t.Helper()
	var mu sync.Mutex
	var got []string
	srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var a struct{ Kind, Text string }
		err := json.NewDecoder(r.Body).Decode(&a)
		mu.Lock()
		defer mu.Unlock()
		got = append(got, a.Kind+": "+a.Text)
		if err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(srv.Close)
	return srv.URL, func(want string) func() error {
		return func() error {
			mu.Lock()
			defer mu.Unlock()
			if !slices.ContainsFunc(got, func(s string) bool { return strings.HasPrefix(s, want) }) {
				return fmt.Errorf("told was %q", got)
			}
			return nil
		}
	}
}

// monitored returns the names of the metrics that the rules and the dashboard use.
func monitored(t *testing.T) []string {
	t.Helper()
	var names []string
	for _, expr := range expressions(t) {
		expr = regexp.MustCompile(`"[^"]*"`).ReplaceAllString(expr, "")
		names = append(names, regexp.MustCompile(`\b(refdesk|go|process)_[a-z0-9_]+`).FindAllString(expr, -1)...)
	}
	slices.Sort(names)
	if names = slices.Compact(names); len(names) < 15 {
		t.Errorf("only %q are used", names)
	}
	return names
}

// expressions returns the queries of the alerting rules and the dashboard.
func expressions(t *testing.T) (out []string) {
	t.Helper()
	rules, err := os.ReadFile(filepath.Join(moduleRoot, monitoringDir, "alerts.yml"))
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile(`(?m)^ +expr: (.+)$`).FindAllStringSubmatch(string(rules), -1) {
		out = append(out, m[1])
	}
	board, err := os.ReadFile(filepath.Join(moduleRoot, monitoringDir, "dashboard.json"))
	if err != nil {
		t.Fatal(err)
	}
	var d struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	if err := json.Unmarshal(board, &d); err != nil {
		t.Fatal(err)
	}
	for _, p := range d.Panels {
		for _, x := range p.Targets {
			out = append(out, x.Expr)
		}
	}
	return out
}

// promtool accepts the example configuration and dashboard queries, and the alert rules pass their
// tests.
func TestPrometheusConfigIsValid(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)

	promtool, err := exec.LookPath("promtool")
	if err != nil {
		testenv.SkipMissing(t, "promtool is missing: .ci/clients gets it")
	}
	dir := t.TempDir()
	var queries strings.Builder
	queries.WriteString("groups:\n- name: dashboard\n  rules:\n")
	for i, x := range expressions(t) {
		fmt.Fprintf(&queries, "  - {record: \"x:%d\", expr: %q}\n", i, x)
	}
	files := map[string]string{"refdesk-alerts.yml": "alerts.yml", "prometheus.yml": "prometheus.yml"}
	for to, from := range files {
		text, err := os.ReadFile(filepath.Join(moduleRoot, monitoringDir, from))
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, to), text, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	cases, err := os.ReadFile("testdata/alerts.yml")
	if err == nil {
		err = errors.Join(os.WriteFile(filepath.Join(dir, "cases.yml"), cases, 0o600), os.WriteFile(filepath.Join(dir, "queries.yml"), []byte(queries.String()), 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	ours, err := os.ReadFile(filepath.Join(dir, "prometheus.yml"))
	_, sections, _ := strings.Cut(string(ours), "\nrule_files:\n")
	rules, jobs, _ := strings.Cut(sections, "scrape_configs:\n")
	merged := "rule_files:\n" + rules + "  # - first_rules.yml\nscrape_configs:\n" + jobs + "  - job_name: node\n    static_configs:\n      - targets: ['localhost:9100']\n"
	if err := errors.Join(err, os.WriteFile(filepath.Join(dir, "merged.yml"), []byte(merged), 0o600)); err != nil || jobs == "" { // as the manual says
		t.Fatalf("%v, with these jobs: %s", err, jobs)
	}
	for _, args := range [][]string{{"check", "config", "prometheus.yml", "merged.yml"}, {"check", "rules", "queries.yml"}, {"test", "rules", "cases.yml"}} {
		cmd := testenv.Command(promtool, args...)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("promtool %s: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
}
