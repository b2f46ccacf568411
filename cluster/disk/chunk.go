// SPDX-License-Identifier: Apache-2.0

package disk

import (
	"context"
	"os"
	"time"

	"refdesk/cluster/lifetime"
)

// chunk is how many bytes of a file go to the disk at a time.
const chunk = 1 << 20

// SyncInChunks makes a file durable. It pauses after each chunk, so that other syncs get their turn. When ctx ends it syncs the rest at once.
func SyncInChunks(ctx context.Context, f *os.File) error {
	info, err := f.Stat()
	if err != nil {
		return err
	}
	for at := int64(0); at < info.Size() && ctx.Err() == nil; at += chunk {
		syncChunk(ctx, f, at)
	}
	return f.Sync()
}

// syncChunk writes a chunk and pauses. A disk that is done at once has only cached it, and the next sync of any file waits for that cache.
func syncChunk(ctx context.Context, f *os.File, at int64) {
	began := time.Now()
	syncRange(f, at, chunk)
	lifetime.Sleep(ctx, pauseAfter(time.Since(began)))
}

// pauseAfter is 0 for a chunk that had nothing to write: the shortest sleep takes about a millisecond, and a database has hundreds of those.
func pauseAfter(took time.Duration) time.Duration {
	return min(8*took, took+8*time.Millisecond).Round(time.Millisecond)
}

// Writer writes a long new file to the disk chunk by chunk, as SyncInChunks does, so that little is left for the sync at its end.
type Writer struct {
	Ctx  context.Context
	File *os.File

	written, synced int64
}

func (w *Writer) Write(p []byte) (int, error) {
	n, err := w.File.Write(p)
	for w.written += int64(n); w.written-w.synced >= chunk && w.Ctx.Err() == nil; w.synced += chunk {
		syncChunk(w.Ctx, w.File, w.synced)
	}
	return n, err
}

// behindEvery is how often WriteBehind looks whether a file has grown.
const behindEvery = 10 * time.Millisecond

// WriteBehind writes a file that somebody else is writing to the disk chunk by chunk until ctx ends, so that little is left for their sync.
// It makes nothing durable by itself, and a file that can't be read is left to them.
func WriteBehind(ctx context.Context, path string) { writeBehind(ctx, path, syncChunk) }

func writeBehind(ctx context.Context, path string, sync func(ctx context.Context, f *os.File, at int64)) {
	f, err := os.Open(path)
	for ; err != nil; f, err = os.Open(path) { // it isn't there yet
		if !lifetime.Every(ctx, behindEvery) {
			return
		}
	}
	defer f.Close()
	for at := int64(0); lifetime.Every(ctx, behindEvery); {
		for info, err := f.Stat(); err == nil && info.Size()-at >= chunk && ctx.Err() == nil; at += chunk {
			sync(ctx, f, at)
		}
	}
}
