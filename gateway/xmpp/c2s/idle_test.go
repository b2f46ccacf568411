// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"crypto/tls"
	"runtime"
	"testing"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// BenchmarkIdleSession says what a signed-in client takes that does nothing: heap and stacks.
// Run it with -benchtime 500x or so.
func BenchmarkIdleSession(b *testing.B) {
	r := start(b, newFakeHandler(), nil)
	r.assertLoginWorks()
	before := inUse()
	for b.Loop() {
		c := r.dial()
		c.Login(r.client, "ana", password, "")
		c.Send(enable)
		c.Expect(xmpp.NSSM, "enabled")
		*c = xmpptest.Client{T: b, Conn: c.Conn.(*tls.Conn).NetConn()} // what the client's side takes is not asked for
	}

	b.ReportMetric(float64(inUse()-before)/float64(b.N), "B/session")
}

// inUse is the memory in use when all garbage is gone and stacks have shrunk, which takes a
// collection for each halving.
func inUse() uint64 {
	for range 5 {
		runtime.GC()
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc + m.StackInuse
}
