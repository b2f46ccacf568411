// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"math/rand/v2"
	"net"
	"strconv"
	"testing"
)

// Ports reserves n consecutive TCP ports until the test ends, and returns the first. They are below
// the ephemeral range. Each is locked against other test processes by holding a corresponding UDP
// port, so it stays reserved while nothing listens on it.
func Ports(tb testing.TB, n int) int {
	tb.Helper()
	for range 1000 {
		if first := 21000 + rand.IntN(10900); reserve(tb, first, n) {
			return first
		}
	}
	tb.Fatal("no free ports")
	return 0
}

// FreeAddr reserves one port and returns its loopback address.
func FreeAddr(tb testing.TB) string { return "127.0.0.1:" + strconv.Itoa(Ports(tb, 1)) }

func reserve(tb testing.TB, first, n int) bool {
	for port := first; port < first+n; port++ {
		// Not the same number, which a server may need for HTTP/3.
		held, err := net.ListenPacket("udp", "127.0.0.1:"+strconv.Itoa(port-11000))
		if err != nil {
			return false
		}

		tb.Cleanup(func() { _ = held.Close() })
		l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port))
		if err != nil {
			return false
		}
		_ = l.Close()
	}
	return true
}
