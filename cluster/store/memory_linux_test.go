// SPDX-License-Identifier: Apache-2.0

package store

import (
	"bytes"
	"os"
	"testing"

	"modernc.org/libc"
)

// A page that was given back to the system reads as zeros. This fails if the allocator comes to keep its blocks in another way.
func TestFreedBlocksAreDiscarded(t *testing.T) {
	if os.Getpagesize() != 4096 {
		t.Skip("blocks may have no whole page here")
	}
	tls := libc.NewTLS()
	defer tls.Close()
	const size = 40 << 10
	eachBlock := func(f func([]byte)) {
		for range 2 * keptBlocks {
			block := libc.Xmalloc(tls, size)
			defer libc.Xfree(tls, block)
			f(libc.GoBytes(block, size)[4096:])
		}
	}
	refill := func() (kept int) {
		eachBlock(func(b []byte) {
			kept += bytes.Count(b, []byte("kept"))
			copy(b, "kept")
		})
		return kept
	}
	refill()
	if refill() == 0 {
		t.Fatal("the allocator keeps nothing, so discardFreed can go")
	}
	discardFreed()
	if kept := refill(); kept > 0 {
		t.Errorf("%d blocks have stayed in memory", kept)
	}
}
