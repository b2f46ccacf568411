// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"io/fs"
	"path/filepath"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"refdesk/cluster/desk"
	"refdesk/cluster/store"
	"refdesk/gateway/web/staff/admin"
)

// metricsTime limits how long one collection of the metrics may take.
const metricsTime = 5 * time.Second

// deskMetrics collects metrics of the desk, as this node knows it. They are read when somebody asks for them.
type deskMetrics struct{ n *Node }

// gauge reports the value of a metric. Its label, if it has one, follows as a name and a value.
type gauge func(name string, value float64, help string, label ...string)

// newMetrics returns the registry of a node's metrics.
func newMetrics(n *Node) *prometheus.Registry {
	r := prometheus.NewRegistry()
	r.MustRegister(deskMetrics{n}, collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return r
}

// Describe implements prometheus.Collector. It announces nothing: each metric is described where it is collected.
func (deskMetrics) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector. What can't be read is left out.
func (m deskMetrics) Collect(to chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), metricsTime)
	defer cancel()
	set := func(name string, value float64, help string, label ...string) {
		var labels prometheus.Labels
		if len(label) > 0 {
			labels = prometheus.Labels{label[0]: label[1]}
		}
		to <- prometheus.MustNewConstMetric(prometheus.NewDesc("refdesk_"+name, help, nil, labels), prometheus.GaugeValue, value)
	}
	set("build_info", 1, "Always 1; the label tells the version of refdesk.", "version", Version)
	s, _ := m.n.status(ctx, struct{}{}) // it says in the result what it couldn't read
	m.collectStatus(ctx, s, set)
	m.collectWork(ctx, s.count(admin.TopicMail), set)
	for kind, n := range map[string]int{"xmpp": len(m.n.router.Live()), "web": len(m.n.pages.Live()), "patron": len(m.n.widget.Attached())} {
		set("sessions", float64(n), "What is connected to this node: XMPP clients and browsers of staff, chats of patrons.", "kind", kind)
	}
	if s := m.n.CertificateState(); !s.Ends.IsZero() {
		set("certificate_expiry_timestamp_seconds", float64(s.Ends.Unix()), "When the certificate of web and XMPP ends.")
		set("certificate_notice_seconds", s.Notice.Seconds(), "How long before its end that certificate should have been renewed.")
	}
	dir := m.n.cfg.Desk.Dir
	set("disk_reserve_bytes", float64(int64(m.n.cfg.Cluster.Reserve)<<20), "Free space below which this node takes nothing in (cluster.reserve).")
	set("log_size_bytes", sizeOnDisk(filepath.Join(dir, "log")), "Space that the log takes on the disk.")
	database := filepath.Join(dir, store.File)
	set("database_size_bytes", sizeOnDisk(database)+sizeOnDisk(database+"-wal"), "Space that the database takes on the disk.")
}

// collectStatus collects what `refdesk status` shows.
func (m deskMetrics) collectStatus(ctx context.Context, s StatusResult, set gauge) {
	set("ready", number(m.n.ready(ctx) == nil), "1 if this node can confirm what people do, as /readyz says.")
	set("quorum", number(s.Quorum), "1 if this node sees a majority of the desk's nodes and a leader.")
	set("leader", number(s.Leader == s.ID), "1 if this node leads.")
	set("problems", float64(len(s.Problems)), "Things that need a person, as refdesk status lists them.")
	for _, x := range s.Nodes {
		set("node_up", number(x.Up), "1 if this node hears the other one; of itself always 1.", "node", x.ID)
		if x.ID == s.ID {
			set("log_lag_entries", float64(x.Lag), "Entries of the log that this node has yet to apply.")
			set("disk_free_bytes", float64(x.DiskFree), "Free space on the disk of the data directory.")
		}
	}
	if b := s.Backup; b != nil {
		made := 0.0
		if !b.Made.IsZero() {
			made = float64(b.Made.Unix())
		}
		set("backup_last_success_timestamp_seconds", made, "When the last good nightly backup began; 0 if there is none.")
		set("backup_last_success_size_bytes", float64(b.Bytes), "Size of the last good nightly backup.")
		set("backup_failed", number(s.count(admin.TopicBackup) > 0), "1 if something is wrong with the nightly backup.")
	}
}

// collectWork collects what is waiting at the desk, where so many mail accounts are failing.
func (m deskMetrics) collectWork(ctx context.Context, failing int, set gauge) {
	var w desk.Workload
	var accounts []mailStatus
	err := m.n.store.View(ctx, m.n.actor(), func(r desk.Reader) error {
		w = r.Workload()
		accounts = m.n.mailStatuses(r)
		return nil
	})
	if err != nil {
		return
	}
	since := func(t desk.Time) float64 {
		if t == 0 {
			return 0
		}
		return max(time.Since(t.Std()).Seconds(), 0)
	}
	for _, q := range w.Queues {
		set("chats_waiting", float64(q.Chats), "Chats that wait for somebody to take them.", "department", q.Department)
		set("chats_longest_wait_seconds", since(q.Since), "How long the first of the waiting chats has waited; 0 if none waits.", "department", q.Department)
	}
	set("mail_queue_length", float64(w.Mails), "Mails that are to leave and haven't yet, 1000 at most.")
	set("mail_queue_oldest_seconds", since(w.Oldest), "How long the oldest of these mails has waited; 0 if there is none.")
	for state, n := range map[string]int{"working": len(accounts) - failing, "failing": failing} {
		set("mail_accounts", float64(n), "Mail accounts in use, by whether they work.", "state", state)
	}
}

func number(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}

// sizeOnDisk returns the space that a file takes, or all files in a directory. Files of the log are longer than what they take.
func sizeOnDisk(path string) float64 {
	var blocks int64
	_ = filepath.WalkDir(path, func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return nil // it has gone meanwhile
		}
		if info, err := e.Info(); err == nil {
			if s, ok := info.Sys().(*syscall.Stat_t); ok {
				blocks += s.Blocks
			}
		}
		return nil
	})
	return float64(blocks * 512)
}
