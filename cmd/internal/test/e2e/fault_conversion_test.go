// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster"
	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// TestFaultyConversion converts desks of the release before the last under failures. A desk is converted
// only once, so these faults have no rounds. `make faults FAULTS=conversion` runs only them.
func TestFaultyConversion(t *testing.T) {
	testenv.Integration(t)
	if _, ok := selected(fault{name: "conversion"}, os.Getenv("REFDESK_FAULTS")); !ok {
		t.Skip("make faults runs it")
	}

	templates := map[int]func(*testing.T) *oldDesk{1: oldDeskTemplate(t, 1), 3: oldDeskTemplate(t, 3)}
	for _, tc := range []struct {
		name  string
		nodes int
		needs []string
		run   func(d *oldDesk)
	}{
		{"kill at each step, one node", 1, []string{"strace"}, (*oldDesk).killAtEachStep},
		{"kill at each step, three nodes", 3, []string{"strace"}, (*oldDesk).killAtEachStep},
		{"old binary at each step", 1, []string{"strace"}, (*oldDesk).startOldBinaryAtEachStep},
		{"full disk", 1, []string{"loop"}, (*oldDesk).fillDisk},
		{"power cut, one node", 1, nil, (*oldDesk).upgradeAfterPowerCut},
		{"power cut, three nodes", 3, nil, (*oldDesk).upgradeAfterPowerCut},
		{"power cut and a refused command", 3, nil, (*oldDesk).refuseAfterPowerCut},
		{"all start orders", 3, nil, (*oldDesk).startInEachOrder},
		{"one restart at a time", 3, nil, (*oldDesk).restartOneAtATime},
		{"old binary afterwards", 3, []string{"strace"}, (*oldDesk).startOldBinaryAfterwards},
		{"majority rolled back", 3, []string{"strace"}, (*oldDesk).rollBackMajority},
		{"deposed leader", 3, nil, (*oldDesk).upgradeDeposedLeader},
		{"lost voter, leave", 3, nil, (*oldDesk).removeLostVoter},
		{"lost voter, recover", 3, nil, (*oldDesk).recoverFromLostVoter},
		{"majority lost afterwards", 3, []string{"strace"}, (*oldDesk).recoverConvertedNode},
		{"non-voter", 3, nil, (*oldDesk).upgradeNonVoter},
		{"interrupted promotion", 1, nil, (*oldDesk).upgradeDuringPromotion},
		{"missed raise", 3, nil, (*oldDesk).upgradeAfterMissedRaise},
		{"empty log, one node", 1, nil, (*oldDesk).upgradeEmptyLogs},
		{"empty log, three nodes", 3, nil, (*oldDesk).upgradeEmptyLogs},
		{"running erasure", 3, nil, (*oldDesk).upgradeDuringErasure},
		{"key rotation", 3, nil, (*oldDesk).upgradeDuringKeyRotation},
	} {
		t.Run(tc.name, func(t *testing.T) {
			requireCapabilities(t, tc.needs...)
			tc.run(templates[tc.nodes](t))
		})
	}
}

// oldDeskTemplate creates a desk once. The returned function starts it from that state for one
// subtest at a time.
func oldDeskTemplate(t *testing.T, nodes int) func(*testing.T) *oldDesk {
	template := newOldDesk(t, compat.LastConverted(), nodes)
	template.stopEach(template.shutDown)
	reset := template.save()

	return func(t *testing.T) *oldDesk {
		reset()
		g := *template.rig
		g.t = t
		g.nodes = nil
		for _, p := range template.nodes {
			g.nodes = append(g.nodes, new(*p))
		}
		t.Cleanup(g.cleanUp)

		d := *template
		d.rig = &g
		d.t = t
		d.rollBack()
		return &d
	}
}

// killUnevenly kills the nodes at different positions. It returns the one that will convert, which
// has a tail of n messages.
func (d *oldDesk) killUnevenly(n int) (converter int) {
	d.t.Helper()
	if len(d.nodes) > 1 {
		d.kill(d.follower(0))
		d.post()
	}

	converter = d.killAll()
	d.appendTail(converter, 0, d.messageRequests(n)...)
	return converter
}

// crashPoint is the first of some system calls on a file in the data directory.
type crashPoint struct {
	calls, file string
	unchanged   bool // it precedes the point of no return
}

const (
	renameCalls = "rename,renameat,renameat2"
	unlinkCalls = "unlink,unlinkat"
	syncCalls   = "fsync,fdatasync"
)

// beforeMarker is the last moment at which a node's data is unchanged.
var beforeMarker = crashPoint{renameCalls, "snapshot/marker.json", true}

// startUntil starts the nodes with the binary under test, and has them killed at a crash point.
func (d *oldDesk) startUntil(at crashPoint, nodes ...int) {
	d.t.Helper()
	for _, i := range nodes {
		p := d.nodes[i]
		path := filepath.Join(p.dir, at.file)
		if matches, _ := filepath.Glob(path); len(matches) > 0 {
			path = matches[0]
		}

		p.wrapped = []string{
			"strace", "-f", "-qq", "-o", "/dev/null", "-P", path,
			"-e", "trace=" + at.calls, "-e", "inject=" + at.calls + ":signal=KILL",
		}
		d.restartWith(d.current, i)
		p.wrapped = nil
	}
}

// crashPoints returns the steps of a conversion, in order. Nodes that copy pass them too.
func crashPoints() []crashPoint {
	workFile := filepath.Join(cluster.SavingDir, "conversion", store.File)
	return []crashPoint{
		{syncCalls, workFile, true},            // the database is copied
		{renameCalls, searcher.IndexDir, true}, // the copy is converted
		{renameCalls, workFile, true},          // the search index is removed and the term is raised
		beforeMarker,
		{renameCalls, store.File, false},       // the marker is written
		{"pwrite64", "log/wal-meta.db", false}, // the database is replaced
		{unlinkCalls, "log/*.wal", false},      // the old log is being dropped
	}
}

// killAtEachStep kills every node once at each step, the converting one as well as those that copy.
func (d *oldDesk) killAtEachStep() {
	d.killUnevenly(3)
	reset := d.save()

	for _, at := range crashPoints() {
		d.t.Logf("kill at %s of %s", at.calls, at.file)
		reset()
		d.startUntil(at, d.all()...)
		d.restartOnceEach()
		d.assertConverted()
	}
}

// startOldBinaryAtEachStep starts the old release after a crash at each step.
func (d *oldDesk) startOldBinaryAtEachStep() {
	d.killUnevenly(3)
	reset := d.save()

	for _, at := range crashPoints() {
		d.t.Logf("kill at %s of %s", at.calls, at.file)
		reset()
		d.startUntil(at, 0)
		d.waitExit(0)

		if at.unchanged {
			d.rollBack()
		} else {
			d.assertRefuses(d.release, 0, "upgrade refdesk")
		}
		d.upgrade()
	}
}

// restartOnceEach waits until every node has been killed, and restarts each as soon as it is.
func (d *oldDesk) restartOnceEach() {
	d.t.Helper()
	restarted := map[int]bool{}
	mustSucceed(d.t, poll(func() error {
		for i, p := range d.nodes {
			if restarted[i] || d.alive(i) {
				continue
			}
			if p.cmd.ProcessState.Exited() {
				d.t.Fatalf("%s has exited, want it to be killed: %s", p.id, lastLine(p.log.Tail()))
			}

			restarted[i] = true
			d.start(i)
		}

		if len(restarted) < len(d.nodes) {
			return fmt.Errorf("only the nodes %v have reached the crash point", restarted)
		}
		return nil
	}))

	for i := range d.nodes {
		d.waitReady(i)
	}
}

func (d *oldDesk) fillDisk() {
	d.shutDown(0)
	p := d.nodes[0]
	p.volume = newVolume(d.t, p.dir)
	d.t.Cleanup(func() { d.kill(0) }) // before the volume is unmounted

	// This leaves room to open the database, but not to copy it.
	spare := filepath.Join(p.dir, "spare")
	mustSucceed(d.t, os.WriteFile(spare, make([]byte, 128<<10), 0o600))
	free := p.volume.fill()
	mustSucceed(d.t, os.Remove(spare))

	for range 2 {
		d.assertRefuses(d.current, 0, "MB of free space")
	}
	free()
	d.rollBack()
	d.upgrade()
}

func (d *oldDesk) upgradeAfterPowerCut() {
	d.cutPower()
	if !d.hasTail(d.t) {
		d.t.Fatal("the power cut has left no tail")
	}
	d.upgrade()
}

// refuseAfterPowerCut cuts the power of only one node, and not of the one that converts.
func (d *oldDesk) refuseAfterPowerCut() {
	converter := d.killAll()
	d.appendTail(converter, 0, refusedRequest())
	others := d.others(converter)
	d.markRebooted(others[0])

	for range 2 {
		d.restartWith(d.current, others...)
		d.assertRefuses(d.current, converter, startOldPhrase)
	}
	d.rollBack()
	d.upgrade()
}

func (d *oldDesk) startInEachOrder() {
	d.killUnevenly(3)
	reset := d.save()

	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		d.t.Logf("start order %v", order)
		reset()
		last := order[2]
		for _, i := range order[:2] {
			d.restartWith(d.current, i)
			d.assertWaits(i, d.nodes[last].id)
		}

		d.serveWith(d.current, last)
		d.assertConverted()
	}
}

// restartOneAtATime upgrades as `systemctl restart` does: it waits for READY=1 after each start.
func (d *oldDesk) restartOneAtATime() {
	for i, p := range d.nodes {
		socket := "@refdesk-test-" + demotest.NewID()
		manager, err := net.ListenPacket("unixgram", socket)
		mustSucceed(d.t, err)
		defer manager.Close()

		p.env = []string{"NOTIFY_SOCKET=" + socket}
		d.restartWith(d.current, i)
		mustSucceed(d.t, manager.SetReadDeadline(time.Now().Add(timeout)))
		for message := make([]byte, 4096); !bytes.Contains(message, []byte("READY=1")); {
			_, _, err := manager.ReadFrom(message)
			mustSucceed(d.t, err)
		}

		if i == 0 {
			d.assertWhole(1, 2)
		}
	}
	d.assertConverted()
}

// convertWithout converts the desk, but kills some nodes before they install the converted database.
func (d *oldDesk) convertWithout(converter int, killed ...int) {
	d.t.Helper()
	others := d.others(converter)
	for _, i := range others {
		if slices.Contains(killed, i) {
			d.startUntil(beforeMarker, i)
		} else {
			d.restartWith(d.current, i)
		}
	}

	// A node copies only once it has heard from every voter.
	for _, i := range others {
		d.assertWaits(i, "Waiting for "+d.nodes[converter].id+".")
	}

	d.restartWith(d.current, converter)
	for _, i := range killed {
		d.waitExit(i)
	}
}

func (d *oldDesk) startOldBinaryAfterwards() {
	converter := d.killUnevenly(3)
	others := d.others(converter)
	d.convertWithout(converter, others[1])
	d.assertWhole(converter, others[0])

	d.t.Log("an old binary refuses the snapshot")
	d.assertRefuses(d.release, others[1], "upgrade refdesk")
	d.serveWith(d.current, others[1])
	d.assertConverted()

	d.t.Log("an old binary refuses the data")
	d.assertRefuses(d.release, converter, "upgrade refdesk")
	d.serveWith(d.current, converter)
	d.assertConverted()
}

// rollBackMajority gives the converted node a higher index than the majority will reach, so that
// only the term shows which history is newer.
func (d *oldDesk) rollBackMajority() {
	converter := d.killUnevenly(200)
	others := d.others(converter)
	d.convertWithout(converter, others...)

	d.serveWith(d.release, others...)
	d.assertWhole(others...)
	d.assertWaits(converter)

	d.t.Log("the converted node also waits after a restart")
	d.restartWith(d.current, converter)
	d.assertWaits(converter)
	d.assertWhole(others...)

	d.t.Log("a node with newer data does not copy the converted node's")
	d.restartWith(d.current, others[0])
	d.assertWaits(others[0], d.nodes[others[1]].id)

	d.serveWith(d.current, others[1])
	d.assertConverted()
}

// upgradeDeposedLeader gives the longest log to a node whose entries were never committed.
func (d *oldDesk) upgradeDeposedLeader() {
	deposed := d.killAll()
	d.appendTail(deposed, 0, append(d.messageRequests(200), d.messageRequest("Never committed"))...)
	d.serveWith(d.release, d.others(deposed)...)
	d.post()
	d.killAll()

	d.upgrade()
	if d.hasMessage(deposed, "Never committed") {
		d.t.Error("the desk has a message that a later leader had overwritten")
	}
}

// loseVoter kills node 2, and upgrades the others.
func (d *oldDesk) loseVoter() {
	d.t.Helper()
	d.kill(2)
	d.nodes = d.nodes[:2]
	d.post()
	d.assertWhole(0, 1)

	d.restartWith(d.current, 0, 1)
	d.assertWaits(0, "n2", "refdesk leave --node", "refdesk recover")
}

func (d *oldDesk) removeLostVoter() {
	d.loseVoter()
	d.rollBack()
	mustSucceed(d.t, poll(func() error { return sh(d.release, "leave", "--node", "n2", "--dir", d.nodes[0].dir) }))
	d.upgrade()
}

func (d *oldDesk) recoverFromLostVoter() {
	d.loseVoter()
	d.recoverAlone(0)
}

func (d *oldDesk) recoverConvertedNode() {
	converter := d.killUnevenly(3)
	d.convertWithout(converter, d.others(converter)...)
	d.assertWaits(converter, "refdesk recover")
	d.recoverAlone(converter)
}

// recoverAlone stops all nodes, and continues with only node i.
func (d *oldDesk) recoverAlone(i int) {
	d.t.Helper()
	d.shutDown(i)
	for _, other := range d.others(i) {
		d.kill(other)
	}
	d.nodes = d.nodes[i : i+1]

	assertExit(d.t, 1, "add --force to proceed", "recover", "-c", d.nodes[0].file)
	assertExit(d.t, 0, "", "recover", "-c", d.nodes[0].file, "--force")
	d.upgrade()
}

// upgradeNonVoter upgrades a node that has joined, but has never been started.
func (d *oldDesk) upgradeNonVoter() {
	x := &trial{rig: d.rig}
	joiner := x.newcomer("late")
	d.mustRun(joiner.words...)
	d.post()

	voters := d.all()
	d.stopEach(d.shutDown)
	d.nodes = append(d.nodes, joiner.as)
	late := len(voters)
	reset := d.save()

	d.t.Log("the non-voter starts first")
	d.restartWith(d.current, late)
	d.assertWaits(late)
	d.serveWith(d.current, voters...)
	d.assertConverted()

	d.t.Log("the voters do not wait for it")
	reset()
	d.serveWith(d.current, voters...)
	d.assertWhole(voters...)
	d.serveWith(d.current, late)
	d.assertConverted()
}

// upgradeDuringPromotion upgrades two nodes, of which only the first knows that the second votes.
func (d *oldDesk) upgradeDuringPromotion() {
	x := &trial{rig: d.rig}
	joiner := x.newcomer("late")
	d.mustRun(joiner.words...)
	d.kill(0)
	d.nodes = append(d.nodes, joiner.as)

	config := raft.DecodeConfiguration(d.inspect(d.t, 0).applied.Config)
	for i := range config.Servers {
		config.Servers[i].Suffrage = raft.Voter
	}
	d.appendEntries(0, &raft.Log{Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(config)})
	d.upgrade()
}

// upgradeAfterMissedRaise upgrades a desk of the last release in which one node was down when the level
// rose to Floor. That node copies even though it is on hold.
func (d *oldDesk) upgradeAfterMissedRaise() {
	d.release = releaseBinary(d.t, compat.LastRelease())
	d.setHold(0, true)
	d.rollBack()

	d.kill(2)
	d.setHold(0, false)
	d.serveWith(d.release, 0)
	d.waitLevel(domain.Floor, 0, 1)
	if level := d.inspect(d.t, 2).level; level >= domain.Floor {
		d.t.Fatalf("stopped node: got level %d, want an older one", level)
	}

	d.serveWith(d.current, 0, 1)
	d.setHold(2, true)
	d.serveWith(d.current, 2)
	d.assertWhole(d.all()...)

	d.setHold(2, false)
	d.serveWith(d.current, 2)
	d.assertConverted()
}

func (d *oldDesk) upgradeEmptyLogs() {
	d.assertWhole(d.all()...)
	d.killAll()

	empty := 0
	for i := range d.nodes {
		if d.emptyLog(i) {
			empty++
		}
	}
	if empty == 0 {
		d.t.Fatal("no log is empty")
	}
	d.upgrade()
}

func (d *oldDesk) upgradeDuringErasure() {
	const word = "xylophonist"
	operator := newWriter(d.t, d.Desk, "ana", "", 0)
	operator.signIn(d.t)
	mustSucceed(d.t, poll(func() error { return demotest.CheckOnline(d.client, d.nodes[0].url) }))
	erased := demotest.NewPatron(d.patron.Nodes, 0)
	mustSucceed(d.t, erased.OpenAs(d.t.Context(), "reference", "I am a "+word, map[string]string{"email": word + "@patron.test"}))
	operator.close()
	d.assertWhole(d.all()...)
	assertExit(d.t, 1, "", "verify", "--erased", word, "--dir", d.nodes[0].dir)

	d.appendTail(d.killAll(), 0, adminRequest(&domain.Erase{Person: domain.Person{Email: word + "@patron.test"}}))
	d.upgrade()

	for _, p := range d.nodes {
		mustSucceed(d.t, poll(func() error { return sh(d.current, "verify", "--erased", word, "--dir", p.dir) }))
	}
}

// upgradeDuringKeyRotation kills the nodes when some of them use the new key and others do not.
func (d *oldDesk) upgradeDuringKeyRotation() {
	readKey := func(i int) []byte {
		key, err := os.ReadFile(filepath.Join(d.nodes[i].dir, keyring.File))
		mustSucceed(d.t, err)
		return key
	}
	oldKey := readKey(0)
	countSwitched := func() (n int) {
		for i := range d.nodes {
			if !bytes.Equal(readKey(i), oldKey) {
				n++
			}
		}
		return n
	}

	mustSucceed(d.t, poll(func() error { return ctl.Call(d.t.Context(), d.nodes[0].dir, "key change", nil, nil) }))
	testenv.Eventually(d.t, "a node has the new key", func() bool { return countSwitched() > 0 })
	for i := range d.nodes {
		d.kill(i)
	}
	if countSwitched() == len(d.nodes) {
		d.t.Fatal("the rotation has finished before the kill")
	}

	d.restartWith(d.current, d.all()...)
	mustSucceed(d.t, poll(func() error {
		s, err := d.state(0)
		if err == nil && (countSwitched() < len(d.nodes) || strings.Contains(s.Words, "new key")) {
			return errors.New("the rotation has not finished: " + s.Words)
		}
		return err
	}))
	d.assertConverted()
}
