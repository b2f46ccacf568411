// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"refdesk/cluster/lib/testenv"
)

// failoverMost limits the time from a fault of the leader to the next acknowledged message, on a
// machine that does nothing else.
const failoverMost = 3 * time.Second

// faults returns the rows of the matrix, in the order in which they run.
func faults() []fault {
	rows := []fault{
		{name: "kill -9 the only node", nodes: 1, round: func(x *trial) { x.kill(0); x.ensureRunning(0) }},
		{name: "kill -9 the leader", nodes: 3, most: failoverMost, round: func(x *trial) {
			i := x.leader()
			x.begin()
			x.kill(i)
			x.traffic.timeToAck(x.hit)
			x.ensureRunning(i)
		}},
		{name: "kill -9 a follower", nodes: 3, most: failoverMost, round: func(x *trial) {
			i := x.follower(x.n)
			x.begin()
			x.kill(i)
			x.traffic.waitForAcks(trafficPatrons)
			x.ensureRunning(i)
		}},
		{name: "kill -9 all nodes", nodes: 3, round: func(x *trial) {
			for i := range x.nodes {
				x.kill(i)
			}
			x.restartAll()
		}},
		{name: "stop 0.3 s", nodes: 3, round: func(x *trial) { x.pause(300 * time.Millisecond) }},
		{name: "stop 3 s", nodes: 3, everyday: true, most: failoverMost, round: func(x *trial) { x.pause(3 * time.Second) }},
		{name: "stop 30 s", nodes: 3, most: failoverMost, round: func(x *trial) { x.pause(30 * time.Second) }},
		{name: "starved nodes", nodes: 3, round: func(x *trial) { x.starve(40 * time.Second) }},
	}
	return slices.Concat(rows, networkFaults(), diskFaults(), logFaults(), timeFaults(), powerFaults(), changeFaults())
}

// restartAll starts all nodes at once and waits for them.
func (x *trial) restartAll() {
	for i := range x.nodes {
		x.start(i)
	}
	for i := range x.nodes {
		x.waitReady(i)
	}
}

// pause stops the leader with SIGSTOP, in every third round a follower, for so long.
func (x *trial) pause(d time.Duration) {
	i := x.leader()
	if x.n%3 == 2 {
		i = x.follower(x.n)
	}
	x.begin()
	x.signal(i, syscall.SIGSTOP)
	time.Sleep(d) // this is the fault
	x.signal(i, syscall.SIGCONT)
	x.waitReady(i)
}

// starve does to the nodes what an overloaded machine does, without taking the processors from anybody: each runs for a moment and
// is stopped for another, again and again. Every run has the same moments.
func (x *trial) starve(d time.Duration) {
	const runs, waits, waitsMost = 150 * time.Millisecond, 200 * time.Millisecond, 1500 * time.Millisecond // the first two on average
	before, err := x.state(x.leader())
	if err != nil {
		x.t.Fatal(err)
	}
	x.begin()
	var nodes sync.WaitGroup
	for i, p := range x.nodes {
		nodes.Go(func() {
			r := rand.New(rand.NewPCG(uint64(x.n), uint64(i)))
			for time.Since(x.hit) < d {
				time.Sleep(time.Duration(r.ExpFloat64() * float64(runs)))
				_ = p.cmd.Process.Signal(syscall.SIGSTOP) // a node that has ended is noticed below
				time.Sleep(min(time.Duration(r.ExpFloat64()*float64(waits)), waitsMost))
				_ = p.cmd.Process.Signal(syscall.SIGCONT)
			}
		})
	}
	nodes.Wait()
	for i := range x.nodes {
		x.waitReady(i)
	}
	after, err := x.state(x.leader())
	if err != nil {
		x.t.Fatal(err)
	}
	x.traffic.waitForAcks(trafficPatrons)
	terms := after.Term - before.Term
	x.remark("%d terms, nothing acknowledged for %s at most", terms, x.traffic.standstill(x.hit).Round(100*time.Millisecond))
	if terms >= 5 && !strings.Contains(after.Words, "times as long as usual") {
		x.t.Errorf("after %d terms, the status is: %s", terms, after.Words)
	}
}

// networkFaults returns the faults of connections between the nodes.
func networkFaults() []fault {
	const long = 5 * time.Second
	row := func(name string, round func(x *trial)) fault {
		return fault{name: name, nodes: 3, needs: []string{"netns"}, hosts: true, round: func(x *trial) {
			round(x)
			x.net.heal()
			for i := range x.nodes {
				x.waitReady(i)
			}
		}}
	}
	rows := []fault{
		row("partition, leader alone", func(x *trial) {
			i := x.leader()
			x.begin()
			x.net.alone(i)
			x.refuses(i)
			time.Sleep(long) // this is the fault
		}),
		row("partition, follower alone", func(x *trial) {
			i := x.follower(x.n)
			x.begin()
			x.net.alone(i)
			x.refuses(i)
			time.Sleep(long)
		}),
		row("partition, leader does not hear", func(x *trial) {
			i := x.leader()
			x.begin()
			for j := range x.nodes {
				x.net.set(j, i, rule{cut: true})
			}
			time.Sleep(long)
		}),
		row("partition, leader is not heard", func(x *trial) {
			i := x.leader()
			x.begin()
			for j := range x.nodes {
				x.net.set(i, j, rule{cut: true})
			}
			time.Sleep(long)
		}),
		row("partition, follower does not hear", func(x *trial) {
			i := x.follower(x.n)
			x.begin()
			for j := range x.nodes {
				x.net.set(j, i, rule{cut: true})
			}
			time.Sleep(long)
		}),
		row("partition, bridge", func(x *trial) {
			i := x.leader()
			j := (i + 1 + x.n%2) % 3 // the third reaches both
			if x.n%3 == 2 {
				i = (i + 2 - x.n%2) % 3 // and here the leader does
			}
			x.begin()
			x.net.set(i, j, rule{cut: true})
			x.net.set(j, i, rule{cut: true})
			time.Sleep(long)
		}),
		row("100 ms and 2 % loss", func(x *trial) {
			x.begin()
			x.net.all(rule{delay: 100 * time.Millisecond, loss: 0.02})
			time.Sleep(2 * long)
		}),
	}
	rows[0].everyday = true
	rows[0].most, rows[1].most = failoverMost, failoverMost
	return rows
}

// timeFaults returns the faults of clocks: one node, which gets to lead, has the wrong time.
func timeFaults() []fault {
	var rows []fault
	for name, shift := range map[string]string{"clock 1 h ahead": "3600", "clock 1 h behind": "-3600"} {
		rows = append(rows, fault{name: name, nodes: 3, program: (*variants).shifted, round: func(x *trial) {
			const wrong = 0
			if x.n == 0 {
				x.shutDown(wrong)
				x.nodes[wrong].env = []string{testenv.ClockEnv + "=" + shift}
				x.ensureRunning(wrong)
			}
			for range 20 { // until the lot falls on it
				i := x.leader()
				if i == wrong {
					break
				}
				x.shutDown(i)
				x.traffic.timeToAck(time.Now())
				x.ensureRunning(i)
			}
			x.traffic.waitForAcks(2 * trafficPatrons)
			if x.leader() != wrong {
				x.remark("the node with the wrong clock never led")
			}
			x.begin()
			x.kill(wrong)
			x.traffic.timeToAck(x.hit)
			x.ensureRunning(wrong)
		}})
	}
	slices.SortFunc(rows, func(a, b fault) int { return len(a.name) - len(b.name) })
	return rows
}

// powerFaults returns power cuts: what was written and not synced is gone.
func powerFaults() []fault {
	cut := func(x *trial, nodes ...int) {
		x.begin()
		for _, i := range nodes {
			x.signal(i, syscall.SIGSTOP)
		}
		for _, i := range nodes {
			x.nodes[i].volume.cut()
		}
		for _, i := range nodes {
			x.kill(i)
		}
		if len(nodes) < len(x.nodes) {
			x.traffic.timeToAck(x.hit)
		}
		for _, i := range nodes {
			x.nodes[i].volume.remount()
			x.start(i)
		}
		for _, i := range nodes {
			x.waitReady(i)
		}
	}
	return []fault{
		{name: "power cut, the only node", nodes: 1, needs: []string{"loop"}, disk: ".", program: (*variants).eagerCheckpoints, round: func(x *trial) { cut(x, 0) }},
		{name: "power cut, the leader", nodes: 3, needs: []string{"loop"}, disk: ".", program: (*variants).eagerCheckpoints, round: func(x *trial) { cut(x, x.leader()) }},
		{name: "power cut, a follower", nodes: 3, needs: []string{"loop"}, disk: ".", program: (*variants).eagerCheckpoints, round: func(x *trial) { cut(x, x.follower(x.n)) }},
		{name: "power cut, all nodes", nodes: 3, needs: []string{"loop"}, disk: ".", program: (*variants).eagerCheckpoints, round: func(x *trial) { cut(x, 0, 1, 2) }},
		{name: "restart storm", nodes: 3, round: func(x *trial) {
			x.begin()
			for range 12 {
				i := rand.IntN(len(x.nodes))
				if rand.IntN(2) == 0 {
					x.kill(i)
				} else {
					x.shutDown(i)
				}
				x.start(i)
				time.Sleep(time.Duration(rand.IntN(700)) * time.Millisecond) // a storm has no rhythm
			}
			for i := range x.nodes {
				x.ensureRunning(i)
			}
		}},
	}
}
