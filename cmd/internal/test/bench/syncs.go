// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"database/sql"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	_ "modernc.org/sqlite"
)

// countSyncs counts the fsync calls of each node under several loads, to show how well log entries
// are batched. It measures no times, because strace slows the nodes down.
func countSyncs(d *desk, sc scale, w io.Writer) error {
	m := newMeter()
	senders, err := d.connectSenders(0, m)
	if err != nil {
		return err
	}

	fmt.Fprintf(w, "strace -f -y -e trace=fsync,fdatasync; leader, follower, follower\n\n"+
		"| | messages | log entries | syncs of the log | other syncs |\n| --- | --- | --- | --- | --- |\n")
	for _, x := range []struct {
		title string
		run   func() (phaseResult, error)
	}{
		{"one sender, the next line after the ack", func() (phaseResult, error) { return m.flood(senders[:1], sc.floodPhase, nil) }},
		{fmt.Sprintf("%d a second", lowRate), func() (phaseResult, error) { return m.steady(senders[:25], lowRate, sc.floodPhase, nil) }},
		{fmt.Sprintf("%d a second", highRate), func() (phaseResult, error) { return m.steady(senders, highRate, sc.floodPhase, nil) }},
		{fmt.Sprintf("%d senders", len(senders)), func() (phaseResult, error) { return m.flood(senders, sc.floodPhase, nil) }},
	} {
		before, err := d.appliedIndex()
		if err != nil {
			return err
		}

		var tracers []*tracer
		for _, pid := range d.pids() {
			t, err := trace(pid)
			if err != nil {
				return err
			}
			tracers = append(tracers, t)
		}

		l, err := x.run()
		if err != nil {
			return err
		}

		var logs, others []string
		for _, t := range tracers {
			log, other := t.stop()
			logs, others = append(logs, strconv.Itoa(log)), append(others, strconv.Itoa(other))
		}

		after, err := d.appliedIndex()
		if err != nil {
			return err
		}
		fmt.Fprintf(w, "| %s | %d | %d | %s | %s |\n", x.title, l.received, after-before, strings.Join(logs, ", "), strings.Join(others, ", "))
	}

	return nil
}

// tracer is a running strace process.
type tracer struct {
	cmd *exec.Cmd
	out bytes.Buffer
}

func trace(pid int) (*tracer, error) {
	t := &tracer{cmd: exec.Command("strace", "-f", "-y", "-e", "trace=fsync,fdatasync", "-p", strconv.Itoa(pid))}
	t.cmd.Stderr = &t.out
	if err := t.cmd.Start(); err != nil {
		return nil, fmt.Errorf("strace: %w", err)
	}
	time.Sleep(200 * time.Millisecond) // until it is attached
	return t, nil
}

// stop detaches and returns the number of syncs of the Raft log and of other files.
func (t *tracer) stop() (log, other int) {
	_ = t.cmd.Process.Signal(syscall.SIGINT)
	_ = t.cmd.Wait()
	return callsIn(t.out.String())
}

// callsIn counts the sync calls in strace output. An unfinished call and its resumption count once.
func callsIn(trace string) (log, other int) {
	for line := range strings.Lines(trace) {
		switch {
		case !strings.Contains(line, "sync("):
		case strings.Contains(line, "/data/log/"):
			log++
		default:
			other++
		}
	}
	return log, other
}

// appliedIndex reads the applied index from the leader's database, or from the record of its
// pending changes.
func (d *desk) appliedIndex() (n int, err error) {
	path := filepath.Join(d.runDir(), d.member(0).ID, "data", "desk.db")
	db, err := sql.Open("sqlite", "file:"+path+"?mode=ro")
	if err != nil {
		return 0, err
	}
	defer db.Close()

	if err := db.QueryRow("SELECT idx FROM applied").Scan(&n); err != nil {
		return 0, fmt.Errorf("read how far the leader has applied: %w", err)
	}

	if reached, _ := os.ReadFile(filepath.Join(filepath.Dir(path), "reached")); len(reached) >= 8 { // see store.ReachedFile
		n = max(n, int(binary.BigEndian.Uint64(reached)))
	}
	return n, nil
}
