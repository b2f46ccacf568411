// SPDX-License-Identifier: Apache-2.0

package importer

import "context"

// readSem lets the process read one file at a time, whatever its kind and entry point, because reading
// takes several times the file's size in memory. It also covers the child process that reads a workbook.
var readSem = make(chan struct{}, 1)

// queued calls read once the files that came earlier have been read, unless ctx ends first. Callers
// should keep their file on disk until then.
func queued[T any](ctx context.Context, read func() (T, error)) (zero T, _ error) {
	select {
	case readSem <- struct{}{}:
		defer func() { <-readSem }()
		return read()
	case <-ctx.Done():
		return zero, ctx.Err()
	}
}
