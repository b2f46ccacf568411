// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"refdesk/search/analysis"
)

// Config configures an index.
type Config struct {
	Dir       string   // created if missing
	Languages []string // languages of documents and queries, the main one first; default en
}

// Index is an on-disk full-text index. It is safe for concurrent use.
type Index struct {
	cfg      Config
	langs    []*analysis.Language
	detector *analysis.Detector
	queue    *index.AnalysisQueue

	writeMu sync.Mutex // serializes changes
	current atomic.Pointer[generation]

	synonyms    atomic.Pointer[synonyms]
	scratchPool sync.Pool // holds *scratch
}

// generation is a set of shards. Rebuild creates the next one alongside it.
type generation struct {
	number  int
	dir     string
	closeMu sync.RWMutex // read-locked by searches, write-locked by close

	// These change only while Index.writeMu is held.
	shards  atomic.Pointer[map[string]*shard] // copy-on-write
	applied atomic.Uint64
	closed  atomic.Bool
}

// formatVersion is the version of the document layout, and part of each generation's directory
// name. An index with another version is rebuilt.
const formatVersion = 11

// completeMarker marks a generation as complete.
const completeMarker = "complete"

// Open opens the index at cfg.Dir, or creates an empty one. An unreadable index, or one of another
// version, is discarded, and Applied then returns 0. Open fails if another process has the index
// open.
func Open(cfg Config) (*Index, error) {
	if len(cfg.Languages) == 0 {
		cfg.Languages = []string{"en"}
	}

	x := &Index{cfg: cfg, queue: index.NewAnalysisQueue(1)} // converter leaves it only the IDs
	for _, tag := range cfg.Languages {
		x.langs = append(x.langs, analysis.NewLanguage(tag))
	}
	x.detector = analysis.NewDetector(x.langs)

	g, err := x.newestGeneration()
	if err != nil {
		x.queue.Close()
		return nil, err
	}

	x.current.Store(g)
	x.removeOldGenerations()
	return x, nil
}

// newestGeneration opens the newest generation that can be read, or else an empty one.
func (x *Index) newestGeneration() (*generation, error) {
	if err := os.MkdirAll(x.cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("create search directory %s: %w", x.cfg.Dir, err)
	}

	numbers, err := x.generations()
	if err != nil {
		return nil, err
	}

	next := 1
	for _, n := range numbers {
		g, err := x.openGeneration(n)
		if err == nil {
			return g, nil
		}
		if strings.Contains(err.Error(), "timeout") { // bbolt could not get the file lock
			return nil, fmt.Errorf("open search directory %s: another program has it open: %w", x.cfg.Dir, err)
		}
		next = max(next, n+1)
	}

	g, err := x.newGeneration(next)
	if err != nil {
		return nil, err
	}
	return g, g.markComplete()
}

func generationName(n int) string { return fmt.Sprintf("v%d-%06d", formatVersion, n) }

// generations lists the complete generations of this version, the newest first.
func (x *Index) generations() ([]int, error) {
	entries, err := os.ReadDir(x.cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("list search directory %s: %w", x.cfg.Dir, err)
	}

	var out []int
	for _, e := range entries {
		rest, ok := strings.CutPrefix(e.Name(), fmt.Sprintf("v%d-", formatVersion))
		n, err := strconv.Atoi(rest)
		if !ok || err != nil {
			continue
		}
		if _, err := os.Stat(filepath.Join(x.cfg.Dir, e.Name(), completeMarker)); err == nil {
			out = append(out, n)
		}
	}

	slices.SortFunc(out, func(a, b int) int { return cmp.Compare(b, a) })
	return out, nil
}

// removeOldGenerations deletes all but the current generation. Failures are retried at the next
// start.
func (x *Index) removeOldGenerations() {
	entries, err := os.ReadDir(x.cfg.Dir)
	if err != nil {
		return
	}

	for _, e := range entries {
		if e.IsDir() && e.Name() != generationName(x.generation().number) && strings.HasPrefix(e.Name(), "v") {
			_ = os.RemoveAll(filepath.Join(x.cfg.Dir, e.Name()))
		}
	}
}

// emptyGeneration returns generation n with no shards. It does not touch the disk.
func (x *Index) emptyGeneration(n int) *generation {
	g := &generation{number: n, dir: filepath.Join(x.cfg.Dir, generationName(n))}
	g.shards.Store(&map[string]*shard{})
	return g
}

func (x *Index) newGeneration(n int) (*generation, error) {
	g := x.emptyGeneration(n)
	if err := os.RemoveAll(g.dir); err != nil {
		return nil, fmt.Errorf("clear search generation %s: %w", g.dir, err)
	}
	if err := os.Mkdir(g.dir, 0o700); err != nil {
		return nil, fmt.Errorf("create search generation %s: %w", g.dir, err)
	}
	return g, nil
}

// markComplete writes the marker file without which Open ignores the generation.
func (g *generation) markComplete() error {
	if err := os.WriteFile(filepath.Join(g.dir, completeMarker), nil, 0o600); err != nil {
		return fmt.Errorf("complete search generation %s: %w", g.dir, err)
	}
	return nil
}

// openGeneration opens all shards of generation n. Its applied sequence number is the lowest of
// their checkpoints.
func (x *Index) openGeneration(n int) (*generation, error) {
	g := x.emptyGeneration(n)
	entries, err := os.ReadDir(g.dir)
	if err != nil {
		return nil, fmt.Errorf("list search generation %s: %w", g.dir, err)
	}

	for _, d := range entries {
		if !d.IsDir() {
			continue
		}

		sh, err := openShard(filepath.Join(g.dir, d.Name()), x.queue)
		if err != nil {
			return nil, errors.Join(err, g.close())
		}

		g.add(sh)
		if len(g.allShards()) == 1 || sh.checkpoint < g.applied.Load() {
			g.applied.Store(sh.checkpoint)
		}
	}

	return g, nil
}

// closeTimeout limits how long Close waits for the disk. Unflushed events are reindexed at the next
// start.
const closeTimeout = 10 * time.Second

// Close flushes and closes the index. It is idempotent.
func (x *Index) Close() error {
	x.writeMu.Lock()
	defer x.writeMu.Unlock()

	g := x.generation()
	if g.closed.Load() {
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	defer x.queue.Close()
	return errors.Join(g.flush(ctx), g.close())
}

// flush checkpoints every shard and waits until it is persisted.
func (g *generation) flush(ctx context.Context) (err error) {
	for _, sh := range g.allShards() {
		err = errors.Join(err, sh.writeSync(ctx, index.NewBatch(), max(g.applied.Load(), sh.checkpoint)))
	}
	return err
}

func (x *Index) generation() *generation { return x.current.Load() }

// Applied returns the sequence number up to which all events are indexed.
func (x *Index) Applied() uint64 { return x.generation().applied.Load() }

// allShards returns the shards by name. The caller must not modify the map.
func (g *generation) allShards() map[string]*shard { return *g.shards.Load() }

func (g *generation) add(sh *shard) {
	shards := maps.Clone(g.allShards())
	shards[sh.name] = sh
	g.shards.Store(&shards)
}

// ensureShard returns the named shard, creating it if needed. A new shard first persists the
// current sequence number, so that after a crash only later events need reindexing.
func (g *generation) ensureShard(ctx context.Context, name string, queue *index.AnalysisQueue) (*shard, error) {
	if sh := g.allShards()[name]; sh != nil {
		return sh, nil
	}

	sh, err := openShard(filepath.Join(g.dir, name), queue)
	if err != nil {
		return nil, err
	}
	if err := sh.writeSync(ctx, index.NewBatch(), g.applied.Load()); err != nil {
		return nil, errors.Join(err, sh.close())
	}

	g.add(sh)
	return sh, nil
}

func (g *generation) close() error {
	g.closeMu.Lock()
	defer g.closeMu.Unlock()

	if g.closed.Swap(true) {
		return nil
	}

	var err error
	for _, sh := range g.allShards() {
		err = errors.Join(err, sh.close())
	}
	return err
}
