// SPDX-License-Identifier: Apache-2.0

package disk

import (
	"context"
	"os"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// chunkSize is how many bytes of a file go to the disk at a time.
const chunkSize = 1 << 20

// SyncInChunks syncs a large file chunk by chunk, pausing so that other fsyncs are not delayed.
// Once ctx is done, it syncs the rest without pauses.
func SyncInChunks(ctx context.Context, f *os.File) error {
	info, err := f.Stat()
	if err != nil {
		return err
	}
	for offset := int64(0); offset < info.Size() && ctx.Err() == nil; offset += chunkSize {
		syncChunk(ctx, f, offset)
	}
	return f.Sync()
}

// syncChunk writes back one chunk and pauses to let the drive's write cache drain, since the next
// fsync of any file waits for that cache.
func syncChunk(ctx context.Context, f *os.File, offset int64) {
	began := time.Now()
	syncRange(f, offset, chunkSize)
	lifetime.Sleep(ctx, pauseAfter(time.Since(began)))
}

// pauseAfter returns the pause after a writeback of the given duration. It rounds to 0 for a clean
// chunk, because the shortest sleep takes about 1 ms and a database has hundreds of those.
func pauseAfter(took time.Duration) time.Duration {
	return min(8*took, took+8*time.Millisecond).Round(time.Millisecond)
}

// Writer writes a large new file with paced writeback, like SyncInChunks, so that the final fsync
// is short.
type Writer struct {
	Ctx  context.Context
	File *os.File

	written, synced int64
}

func (w *Writer) Write(p []byte) (int, error) {
	n, err := w.File.Write(p)
	for w.written += int64(n); w.written-w.synced >= chunkSize && w.Ctx.Err() == nil; w.synced += chunkSize {
		syncChunk(w.Ctx, w.File, w.synced)
	}
	return n, err
}

// growthPollInterval is how often WriteBehind checks the file's size.
const growthPollInterval = 10 * time.Millisecond

// WriteBehind paces the writeback of a file that other code is writing, until ctx is done, so that
// the writer's fsync is short. It guarantees no durability and ignores errors.
func WriteBehind(ctx context.Context, path string) { writeBehind(ctx, path, syncChunk) }

func writeBehind(ctx context.Context, path string, sync func(ctx context.Context, f *os.File, offset int64)) {
	f, err := os.Open(path)
	for ; err != nil; f, err = os.Open(path) { // it isn't there yet
		if !lifetime.Every(ctx, growthPollInterval) {
			return
		}
	}
	defer f.Close()

	for offset := int64(0); lifetime.Every(ctx, growthPollInterval); {
		for info, err := f.Stat(); err == nil && info.Size()-offset >= chunkSize && ctx.Err() == nil; offset += chunkSize {
			sync(ctx, f, offset)
		}
	}
}
