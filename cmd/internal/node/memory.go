// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// Go collects garbage when the heap has doubled. After a busy hour, a calm desk would take long to allocate that much, and keep the memory
// until then.
const (
	memoryEvery = time.Second
	calmBytes   = 1 << 20 // a calm desk allocates no more than this within memoryEvery
	worthBytes  = 8 << 20 // a collection isn't worth it when less was allocated since the last one
	settledAt   = 10      // except after so many calm looks in a row, because background work goes on for some seconds after the last command
)

// returnMemory returns unused memory to the system whenever the desk becomes calm, until ctx ends. release lets go of caches. A desk
// that applies commands isn't calm, however little it allocates: collecting a large heap twice would hold messages up.
func returnMemory(ctx context.Context, commands func() uint64, working func() bool, release func() error) error {
	var before, applied, returned, calm uint64
	for lifetime.Every(ctx, memoryEvery) {
		allocated, live := heap()
		worth := allocated-returned >= max(worthBytes, live/4) || calm == settledAt && allocated-returned >= max(calmBytes, live/4)
		switch {
		case allocated-before > calmBytes:
			calm = 0
		case !worth:
			calm++
		case commands() == applied && !working():
			if err := release(); err != nil {
				return err
			}
			runtime.GC() // what is in a sync.Pool lasts until the second collection
			debug.FreeOSMemory()
			_ = releaseProgram() // a system that doesn't tell has the pages stay
			returned = allocated
		}
		before, applied = allocated, commands()
	}
	return nil
}

// heap returns the bytes allocated since the start, and those that the last garbage collection found in use.
func heap() (allocated, live uint64) {
	s := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"}}
	metrics.Read(s)
	return s[0].Value.Uint64(), s[1].Value.Uint64()
}

// working reports whether a goroutine waits for a processor. On a busy machine, one that hashes a password can go a second without
// allocating, and the next one needs the same memory again.
func working() bool {
	runtime.Gosched() // for those that a timer has woken at the same moment
	s := []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(s)
	return s[0].Value.Uint64() > 0
}

// releaseCaches lets go of what the node can read again.
func (n *Node) releaseCaches() error {
	desk.ReleaseMemory()
	n.pages.ReleaseMemory()
	return n.store.ReleaseMemory()
}
