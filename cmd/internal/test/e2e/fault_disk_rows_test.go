// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"crypto/rand"
	order "encoding/binary"
	"errors"
	"fmt"
	mrand "math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// hangsMost limits the time from a disk's hanging to the next acknowledged message: the node gives
// up after five seconds, and the others elect.
const hangsMost = 9 * time.Second

// diskFaults returns the faults of disks.
func diskFaults() []fault {
	full := func(name, disk string, program func(x *trial, i int)) fault {
		return fault{name: name, nodes: 3, needs: []string{"loop"}, disk: disk, round: func(x *trial) {
			i := x.leader()
			x.begin()
			free := x.nodes[i].volume.fill()
			program(x, i)
			free()

			// A node that has handed over may still be stopping because of a write that failed.
			x.traffic.waitForAcks(trafficPatrons)
			if err := x.waitStoppedOrReady(i); err != nil {
				x.traffic.note(fmt.Sprintf("%s neither ends nor serves after its disk was full: %v", x.nodes[i].id, err))
			}
			x.ensureRunning(i)
		}}
	}
	// A node without room ends with a sentence that says so, or lives and doesn't lead.
	stands := func(x *trial, i int) {
		x.traffic.timeToAck(x.hit)
		if err := poll(func() error {
			if !x.alive(i) {
				return nil
			}
			if s, err := x.state(i); err == nil && s.Leader != x.nodes[i].id {
				return nil
			}
			return errors.New("it has no room and leads on")
		}); err != nil {
			x.traffic.note(x.nodes[i].id + ": " + err.Error())
		}
		x.traffic.waitForAcks(trafficPatrons)
		if x.alive(i) {
			x.remark("handed over")
			return
		}
		x.ended(i, "is full")
	}
	log := full("full disk, log", "log", stands)
	log.program = (*variants).small
	return []fault{
		log,
		full("full disk, state", ".", stands),
		full("full disk, files", "blobs", func(x *trial, i int) {
			x.traffic.waitForAcks(2 * trafficPatrons)
			if err := x.checkReady(i); err != nil {
				x.traffic.note("without room for files a node stopped: " + err.Error())
			}
		}),
		{name: "slow sync", nodes: 3, needs: []string{"loop"}, disk: ".", patient: time.Minute, round: func(x *trial) {
			slow := []int{x.leader()}
			if x.n%3 == 1 {
				slow = []int{x.follower(x.n)}
			} else if x.n%3 == 2 {
				slow = []int{0, 1, 2}
			}
			x.begin()
			for _, i := range slow {
				defer x.nodes[i].volume.slow(150 * time.Millisecond)()
			}
			time.Sleep(8 * time.Second) // this is the fault
		}},
		{name: "hung sync", nodes: 3, needs: []string{"loop"}, disk: ".", most: hangsMost, round: func(x *trial) {
			i := x.leader()
			x.begin()
			x.nodes[i].volume.freeze()
			x.traffic.timeToAck(x.hit)
			x.traffic.waitForAcks(trafficPatrons)
			time.Sleep(time.Until(x.hit.Add(hangsMost))) // even if nobody waits for the disk, it hangs
			x.nodes[i].volume.thaw()
			x.thawed(i)
			x.ensureRunning(i)
		}},
	}
}

// waitStoppedOrReady waits until a node has exited or is serving.
func (x *trial) waitStoppedOrReady(i int) error {
	return poll(func() error {
		if !x.alive(i) {
			return nil
		}
		return x.checkReady(i)
	})
}

// thawed waits until a node whose disk hung has stopped by itself. Once the whole process stood still instead, probably because a thread
// waited for a page of a mapped file: it had lost the leadership like one that was stopped, and went on.
func (x *trial) thawed(i int) {
	x.t.Helper()
	if err := x.waitStoppedOrReady(i); err != nil {
		x.traffic.note(fmt.Sprintf("%s neither ends nor serves after its disk hung: %v", x.nodes[i].id, err))
		return
	}
	if x.alive(i) {
		x.remark("the whole process stood still")
		return
	}
	x.ended(i, "did not finish within")
}

// ended records that a node has stopped by itself, and objects if it didn't say why.
func (x *trial) ended(i int, want string) {
	x.t.Helper()
	if x.alive(i) {
		return // which was noted
	}
	said := lastLine(x.nodes[i].log.Tail())
	if !strings.Contains(said, want) {
		x.traffic.note(fmt.Sprintf("%s ended without a word of %q: %s", x.nodes[i].id, want, said))
	}
	x.nodes[i].cmd = nil
	x.remark("the node ended itself")
}

// logFaults returns damages of the log, and crashes while a copy of the database is installed.
func logFaults() []fault {
	damage := func(name string, nodes int, f func([]byte)) fault {
		return fault{name: name, nodes: nodes, round: func(x *trial) { x.damage(f) }}
	}
	torn := func(tail []byte) { clear(tail) }
	garbled := func(tail []byte) { _, _ = rand.Read(tail) }
	return []fault{
		damage("torn log tail, the only node", 1, torn),
		damage("torn log tail", 3, torn),
		damage("garbled log tail, the only node", 1, garbled),
		damage("garbled log tail", 3, garbled),
		{name: "flipped bit in the log", nodes: 3, round: func(x *trial) { x.flip() }},
		{
			name: "crash at each step of an install", nodes: 3, needs: []string{"strace"}, program: (*variants).eagerSnapshots, patient: time.Minute,
			round: func(x *trial) { x.installs() },
		},
	}
}

// segment returns the newest file of a node's log: its path, its bytes and how many of them are used.
func (x *trial) segment(i int) (path string, data []byte, used int) {
	x.t.Helper()
	files, err := filepath.Glob(filepath.Join(x.nodes[i].dir, "log", "*.wal"))
	if err != nil || len(files) == 0 {
		x.t.Fatalf("no log in %s: %v", x.nodes[i].dir, err)
	}
	slices.Sort(files)
	path = files[len(files)-1]
	if data, err = os.ReadFile(path); err != nil {
		x.t.Fatal(err)
	}
	return path, data, len(bytes.TrimRight(data, "\x00"))
}

// damage kills a node, spoils the last 1 to 4,096 bytes of its log, and starts it. It may start, where nothing is lost
// that it needs, or refuse with a sentence; then the disk is put in order again.
func (x *trial) damage(spoil func([]byte)) {
	x.t.Helper()
	i := x.leader()
	if x.n%2 == 1 && len(x.nodes) > 1 {
		i = x.follower(x.n)
	}
	x.begin()
	x.kill(i)
	path, data, used := x.segment(i)
	whole := bytes.Clone(data)
	n := min(1+mrand.IntN(4096), used-64)
	spoil(data[used-n : used])
	x.write(path, data)
	x.start(i)
	x.refused(i, []string{"is damaged", "is missing or truncated", "can't be read"}, func() { x.write(path, whole) })
}

func (x *trial) write(path string, data []byte) {
	x.t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		x.t.Fatal(err)
	}
}

// refused waits until a node that was started is ready, or has refused in one of the words; then it mends and starts again.
func (x *trial) refused(i int, words []string, mend func()) (refused bool) {
	x.t.Helper()
	if err := poll(func() error {
		if !x.alive(i) {
			refused = true
			return nil
		}
		return x.checkReady(i)
	}); err != nil {
		x.t.Fatalf("%s neither starts nor refuses: %v", x.nodes[i].id, err)
	}
	if !refused {
		x.remark("started")
		return false
	}
	said := lastLine(x.nodes[i].log.Tail())
	if !slices.ContainsFunc(words, func(w string) bool { return strings.Contains(said, w) }) {
		x.traffic.note(fmt.Sprintf("%s refused in other words: %s", x.nodes[i].id, said))
	}
	x.remark("refused")
	mend()
	x.nodes[i].cmd = nil
	x.ensureRunning(i)
	return true
}

// flip changes one bit of an entry in the middle of a node's log. The node must refuse to start.
func (x *trial) flip() {
	x.t.Helper()
	i := x.follower(x.n)
	x.kill(i)
	path, data, used := x.segment(i)
	if bytes.Contains(data[:used], []byte("of patron")) {
		x.t.Fatalf("the log of %s has what patrons wrote in plain text", x.nodes[i].id)
	}
	whole := bytes.Clone(data)
	at := entryIn(data[:used], used/4+mrand.IntN(used/2))
	data[at] ^= 1 << mrand.IntN(8)
	x.write(path, data)
	x.start(i)
	if !x.refused(i, []string{"is damaged", "is missing or truncated"}, func() { x.write(path, whole) }) {
		x.traffic.note(fmt.Sprintf("%s starts with a flipped bit at %d of %s", x.nodes[i].id, at, filepath.Base(path)))
	}
}

// entryIn returns a place within the data of the first entry that begins at or after a place. raft-wal's files have a
// head of 32 bytes, then frames: kind, three bytes, length, and the data filled up to eight bytes.
func entryIn(data []byte, from int) int {
	for at := 32; at+8 <= len(data); {
		kind, size := data[at], int(order.LittleEndian.Uint32(data[at+4:]))
		if kind == 1 && at >= from && size > 64 {
			return at + 8 + size - 16 // near its end: the head of raft's own encoding is not sealed
		}
		at += 8 + (size+7)/8*8
	}
	return 32 + 8 + 40
}

// installs lets a follower fall so far behind that it needs a copy of the database, and kills it at one step after another of what follows:
// when it is about to make a system call on a file.
func (x *trial) installs() {
	x.t.Helper()
	i := x.follower(x.n)
	p := x.nodes[i]
	reached := 0
	steps := []struct{ calls, file string }{
		{"rename,renameat,renameat2", "snapshot/marker.json"}, // the copy is whole
		{"fsync,fdatasync", "snapshot"},                       // the marker names it
		{"unlink,unlinkat", "desk.db-wal"},                    // the database is closed
		{"unlink,unlinkat", "desk.db-shm"},
		{"rename,renameat,renameat2", "desk.db"}, // and is to be exchanged
		{"fsync,fdatasync", "."},                 // it was
		{"open,openat", "desk.db"},               // and is opened, at the start and anew
		{"fsync,fdatasync", "log/wal-meta.db"},   // the log is to be cut
	}
	for _, s := range steps {
		x.shutDown(i)
		x.traffic.waitForAcks(400)
		x.begin()
		p.wrapped = []string{
			"strace", "-f", "-qq", "-o", "/dev/null", "-P", filepath.Join(p.dir, s.file),
			"-e", "trace=" + s.calls, "-e", "inject=" + s.calls + ":signal=KILL",
		}
		x.start(i)
		p.wrapped = nil
		if err := poll(func() error {
			if !x.alive(i) {
				return nil
			}
			return x.checkReady(i)
		}); err != nil {
			x.t.Fatalf("%s of %s: %s neither dies nor gets ready: %v", s.calls, s.file, p.id, err)
		}
		if x.alive(i) {
			x.remark("no %s of %s", s.calls, s.file)
		} else {
			reached++
		}
		x.kill(i)
		x.ensureRunning(i)
	}
	x.remark("killed at %d of %d steps", reached, len(steps))
}

// killChildren kills what a process has started: a tracer that is killed leaves its program running.
func killChildren(pid int) {
	data, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/children", pid, pid))
	for f := range strings.FieldsSeq(string(data)) {
		if child, err := strconv.Atoi(f); err == nil {
			_ = syscall.Kill(child, syscall.SIGKILL)
		}
	}
}
