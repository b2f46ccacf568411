// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"net"
	"os"
	"runtime"

	"golang.org/x/sys/unix"

	"refdesk/cluster/testenv"
)

// alone starts a program in a network that has only its own loopback interface, with ports that lead to addresses outside. It
// needs root.
func (d *Desktop) alone(ports map[string]string, start func()) {
	d.tb.Helper()
	runtime.LockOSThread() // the network is the thread's
	defer runtime.UnlockOSThread()
	outside, err := os.Open("/proc/thread-self/ns/net")
	check(d.tb, err)
	defer outside.Close()
	if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
		d.tb.Fatalf("a network of its own: %v", err)
	}
	defer func() {
		if err := unix.Setns(int(outside.Fd()), unix.CLONE_NEWNET); err != nil {
			panic(err) // nothing else may run on this thread
		}
	}()
	// Programs take a machine without a default route for one without a network.
	mustRun(d.tb, testenv.Command("sh", "-c", "ip link set lo up && ip route add default dev lo"))
	for port, to := range ports {
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", port))
		check(d.tb, err)
		testenv.RelayFrom(d.tb, l, to)
	}
	start()
}
