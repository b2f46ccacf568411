// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	segment "github.com/blevesearch/scorch_segment_api/v2"
	zap "github.com/blevesearch/zapx/v17"

	"refdesk/cluster/disk"
)

// gentleMerges writes scorch's merged segments to the disk in pieces. Scorch syncs each as a whole at its end, which may be 50 MB, and the
// desk's log would wait for that.
type gentleMerges struct{ *zap.ZapPlugin }

// useGentleMerges tells scorch, which keeps its plugins for the whole process.
var useGentleMerges = sync.OnceFunc(func() { scorch.RegisterSegmentPlugin(gentleMerges{&zap.ZapPlugin{}}, true) })

// MergeUsing implements scorch.SegmentPlugin.
func (g gentleMerges) MergeUsing(
	segments []segment.Segment, drops []*roaring.Bitmap, path string, closed chan struct{}, s segment.StatsReporter, config map[string]any,
) ([][]uint64, uint64, error) {
	ctx, end := context.WithCancel(context.Background())
	var beside sync.WaitGroup
	beside.Go(func() { disk.WriteBehind(ctx, path) })
	defer beside.Wait()
	defer end()
	return g.ZapPlugin.MergeUsing(segments, drops, path, closed, s, config)
}
