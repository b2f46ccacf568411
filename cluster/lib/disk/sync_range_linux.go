// SPDX-License-Identifier: Apache-2.0

package disk

import (
	"os"
	"syscall"
)

// SYNC_FILE_RANGE_WAIT_BEFORE, _WRITE and _WAIT_AFTER; see sync_file_range(2).
const waitWriteWait = 1 | 2 | 4

// syncRange writes n bytes of a file to the disk, which may keep them in its cache. It ignores
// errors: the fsync that follows makes the bytes durable and reports what went wrong.
func syncRange(f *os.File, offset, n int64) {
	_ = syscall.SyncFileRange(int(f.Fd()), offset, n, waitWriteWait)
}
