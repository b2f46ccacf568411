// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	index "github.com/blevesearch/bleve_index_api"
	segment "github.com/blevesearch/scorch_segment_api/v2"
	zap "github.com/blevesearch/zapx/v17"

	"refdesk/cluster/lib/disk"
)

// segmentPlugin adjusts how zap writes segments. It does not change their format.
type segmentPlugin struct{ *zap.ZapPlugin }

// registerPlugin installs segmentPlugin and onAsyncError in scorch's process-wide registries.
var registerPlugin = sync.OnceFunc(func() {
	scorch.RegisterSegmentPlugin(segmentPlugin{&zap.ZapPlugin{}}, true)
	scorch.RegistryAsyncErrorCallbacks[asyncErrorCallback] = onAsyncError
})

// NewUsing implements scorch.SegmentPlugin. Scorch passes the documents in random order. Sorted by ID,
// those of a conversation are adjacent, which saves many CPU cache misses.
func (p segmentPlugin) NewUsing(docs []index.Document, config map[string]any) (segment.Segment, uint64, error) {
	slices.SortFunc(docs, func(a, b index.Document) int { return strings.Compare(a.ID(), b.ID()) })
	return p.ZapPlugin.NewUsing(docs, config)
}

// MergeUsing implements scorch.SegmentPlugin. It flushes the merged segment to disk incrementally. Scorch
// alone would fsync up to 50 MB at the end of a merge, stalling the Raft log.
func (p segmentPlugin) MergeUsing(
	segments []segment.Segment, drops []*roaring.Bitmap, path string, closed chan struct{},
	s segment.StatsReporter, config map[string]any,
) ([][]uint64, uint64, error) {
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() { disk.WriteBehind(ctx, path) })
	defer wg.Wait()
	defer cancel()

	return p.ZapPlugin.MergeUsing(segments, drops, path, closed, s, config)
}
