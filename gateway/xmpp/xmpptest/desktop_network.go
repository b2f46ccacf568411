// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"net"
	"os"
	"runtime"

	"golang.org/x/sys/unix"

	"refdesk/cluster/lib/testenv"
)

// inNetNamespace calls start in a new, loopback-only network namespace. ports maps local ports to
// the outside addresses that they relay to. It requires root.
func (d *Desktop) inNetNamespace(ports map[string]string, start func()) {
	d.tb.Helper()
	runtime.LockOSThread() // namespaces are per thread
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

	// Without a default route, clients assume that they are offline.
	mustRun(d.tb, testenv.Command("sh", "-c", "ip link set lo up && ip route add default dev lo"))
	for port, to := range ports {
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", port))
		check(d.tb, err)
		testenv.RelayFrom(d.tb, l, to)
	}
	start()
}
