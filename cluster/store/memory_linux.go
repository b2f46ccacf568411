// SPDX-License-Identifier: Apache-2.0

package store

import (
	"os"
	"syscall"

	"modernc.org/libc"
)

// The allocator below SQLite keeps the blocks that were freed last in memory, up to 4 MB of them.
const (
	keptBlocks = 64
	blockSize  = 64 << 10
)

// discardFreed gives the pages of those blocks back to the system: it takes them all, discards what is in them, and frees them again. Later
// versions of libc than the one that the driver asks for have MemTrim for this.
func discardFreed() {
	tls := libc.NewTLS()
	defer tls.Close()
	page := uintptr(os.Getpagesize())
	for range keptBlocks {
		block := libc.Xmalloc(tls, blockSize/2) // more than a quarter gets a block of its own
		if block == 0 {
			return
		}
		defer libc.Xfree(tls, block)
		from, to := (block+page-1)/page*page, (block+uintptr(libc.UsableSize(block)))/page*page
		if from < to {
			_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, from, to-from, syscall.MADV_DONTNEED) // if it fails, the pages stay
		}
	}
}
