// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"math/rand/v2"
	"net"
	"strconv"
	"testing"
)

// Ports returns the first of n ports in a row that are the test's own until it ends, even while nothing listens at them. They lie below
// those that the system hands out, and for each the test holds a UDP port further down, which tells tests in other processes to keep off.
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

// FreeAddr returns the loopback address of one such port.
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
