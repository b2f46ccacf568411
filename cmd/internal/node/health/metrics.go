// SPDX-License-Identifier: Apache-2.0

package health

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
	"refdesk/cmd/internal/buildinfo"
	"refdesk/gateway/ops/adminops"
)

// collectTimeout limits one scrape.
const collectTimeout = 5 * time.Second

// collector computes the desk's metrics on each scrape.
type collector struct {
	monitor  *Monitor
	sessions func() map[string]int
}

// gauge emits one metric. The optional label is given as a name and a value.
type gauge func(name string, value float64, help string, label ...string)

// RegisterMetrics adds the desk, Go runtime and process metrics to r. sessions returns the number
// of connections by kind.
func (m *Monitor) RegisterMetrics(r *prometheus.Registry, sessions func() map[string]int) {
	r.MustRegister(
		collector{m, sessions},
		collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
	)
}

// Describe implements prometheus.Collector. It sends no descriptors, which makes this an unchecked
// collector.
func (collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector. It omits metrics that cannot be read.
func (c collector) Collect(to chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), collectTimeout)
	defer cancel()

	set := func(name string, value float64, help string, label ...string) {
		var labels prometheus.Labels
		if len(label) > 0 {
			labels = prometheus.Labels{label[0]: label[1]}
		}
		to <- prometheus.MustNewConstMetric(prometheus.NewDesc("refdesk_"+name, help, nil, labels), prometheus.GaugeValue, value)
	}

	set("build_info", 1, "Always 1, labelled with the refdesk version.", "version", buildinfo.Version)
	s, _ := c.monitor.Status(ctx) // errors are reported in s.Error
	c.collectStatus(ctx, s, set)
	c.collectWorkload(ctx, s.countProblems(adminops.TopicMail), set)
	c.collectJobs(set)
	for kind, n := range c.sessions() {
		set("sessions", float64(n),
			"Open connections to this node: staff XMPP clients, staff browsers and patron chats.", "kind", kind)
	}

	if s := c.monitor.Certs.State(); !s.NotAfter.IsZero() {
		set("certificate_expiry_timestamp_seconds", float64(s.NotAfter.Unix()),
			"Expiry time of the TLS certificate for HTTPS and XMPP.")
		set("certificate_notice_seconds", s.RenewalMargin.Seconds(),
			"How long before expiry the TLS certificate is due for renewal.")
	}

	dir := c.monitor.Config.Desk.Dir
	set("disk_reserve_bytes", float64(int64(c.monitor.Config.Cluster.Reserve)<<20),
		"Free space below which this node rejects writes (cluster.reserve).")
	set("log_size_bytes", sizeOnDisk(filepath.Join(dir, "log")), "Size of the Raft log on disk.")
	database := filepath.Join(dir, store.File)
	set("database_size_bytes", sizeOnDisk(database)+sizeOnDisk(database+"-wal"),
		"Size of the database on disk.")
}

// collectStatus collects what `refdesk status` shows.
func (c collector) collectStatus(ctx context.Context, s Status, set gauge) {
	set("ready", boolValue(Ready(ctx, c.monitor.Store) == nil),
		"1 if this node can commit writes, as reported by /readyz.")
	set("quorum", boolValue(s.Quorum), "1 if this node sees a quorum and a leader.")
	set("leader", boolValue(s.Leader == s.ID), "1 if this node is the leader.")
	set("problems", float64(len(s.Problems)), "Number of problems listed by refdesk status.")

	for _, x := range s.Nodes {
		set("node_up", boolValue(x.Up), "1 if the peer is reachable from this node; always 1 for the node itself.", "node", x.ID)
		if x.ID == s.ID {
			set("log_lag_entries", float64(x.Lag), "Raft log entries that this node has yet to apply.")
			set("disk_free_bytes", float64(x.DiskFree), "Free space on the disk of the data directory.")
		}
	}

	if b := s.Backup; b != nil {
		made := 0.0
		if !b.Made.IsZero() {
			made = float64(b.Made.Unix())
		}
		set("backup_last_success_timestamp_seconds", made, "Start time of the last successful nightly backup; 0 if there is none.")
		set("backup_last_success_size_bytes", float64(b.Bytes), "Size of the last successful nightly backup.")
		set("backup_failed", boolValue(s.countProblems(adminops.TopicBackup) > 0),
			"1 if something is wrong with the nightly backup.")
	}
}

// collectWorkload emits the chat and mail queue metrics. failing is the number of failing mail
// accounts.
func (c collector) collectWorkload(ctx context.Context, failing int, set gauge) {
	var w desk.Workload
	var accounts []mailStatus
	err := c.monitor.Store.View(ctx, c.monitor.Store.Actor(), func(r desk.Reader) error {
		w = r.Workload()
		accounts = c.monitor.mailStatuses(r)
		return nil
	})
	if err != nil {
		return
	}

	since := func(t desk.Time) float64 {
		if t == 0 {
			return 0
		}
		return max(c.monitor.Store.Now().Sub(t.Std()).Seconds(), 0)
	}

	for _, q := range w.Queues {
		set("chats_waiting", float64(q.Chats), "Number of chats waiting to be claimed.", "department", q.Department)
		set("chats_longest_wait_seconds", since(q.Since),
			"Age of the oldest waiting chat; 0 if none is waiting.", "department", q.Department)
	}

	set("mail_queue_length", float64(w.Mails), "Number of queued outgoing emails, capped at 1000.")
	set("mail_queue_oldest_seconds", since(w.Oldest),
		"Age of the oldest queued email; 0 if there is none.")
	for state, n := range map[string]int{"working": len(accounts) - failing, "failing": failing} {
		set("mail_accounts", float64(n), "Number of enabled mail accounts, by status.", "state", state)
	}
}

func boolValue(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}

// sizeOnDisk returns the bytes allocated to a file or directory tree. It counts blocks because Raft
// log segments are sparse.
func sizeOnDisk(path string) float64 {
	var blocks int64
	_ = filepath.WalkDir(path, func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return nil // a directory, or deleted meanwhile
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
