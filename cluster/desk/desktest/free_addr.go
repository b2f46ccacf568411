// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"testing"
)

// given are the ports that FreeAddr has tried.
var given sync.Map

// FreeAddr is an address of this machine that nothing listens at, for a server in a process of its own. Its port lies below those that the
// system hands out by itself, so that nobody takes it by chance until the server has started.
func FreeAddr(tb testing.TB) string {
	tb.Helper()
	for range 200 {
		port := 10*(1000+rand.IntN(2200)) + 5 + rand.IntN(5) // tests of whole desks take those that end in 0 to 4
		if _, taken := given.LoadOrStore(port, true); taken {
			continue
		}
		addr := net.JoinHostPort("127.0.0.1", strconv.Itoa(port))
		if l, err := net.Listen("tcp", addr); err == nil {
			_ = l.Close()
			return addr
		}
	}
	tb.Fatal("no free port")
	return ""
}
