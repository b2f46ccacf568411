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
	"runtime"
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
	Dir       string   // made if it isn't there
	Languages []string // that questions are asked in, first the one that documents are read in; default en
}

// Index is an index on the disk. Its methods may be called from several goroutines.
type Index struct {
	cfg   Config
	langs []*analysis.Language
	queue *index.AnalysisQueue

	write sync.Mutex // held while documents change
	now   atomic.Pointer[generation]

	synonyms atomic.Pointer[synonyms]
	memory   sync.Pool // of *scratch
}

// generation is a complete set of parts. A rebuild makes the next one beside it.
type generation struct {
	number int
	dir    string
	use    sync.RWMutex // held for reading by whoever searches

	// These change only while Index.write is held.
	parts   atomic.Pointer[map[string]*part] // replaced, never changed
	applied atomic.Uint64
	closed  atomic.Bool
}

// version is the version of the documents' layout; an index of another version is built anew. It is part of the directory's name.
const version = 3

// currentFile marks a generation as complete.
const currentFile = "complete"

// Open opens the index at cfg.Dir, or creates an empty one. An index of another version, or one that can't be read, is thrown away: Applied
// is then 0. Only a directory that another program holds is an error.
func Open(cfg Config) (*Index, error) {
	if len(cfg.Languages) == 0 {
		cfg.Languages = []string{"en"}
	}
	x := &Index{cfg: cfg, queue: index.NewAnalysisQueue(runtime.GOMAXPROCS(0))}
	for _, tag := range cfg.Languages {
		x.langs = append(x.langs, analysis.NewLanguage(tag))
	}
	e, err := x.newestGeneration()
	if err != nil {
		x.queue.Close()
		return nil, err
	}
	x.now.Store(e)
	x.sweep()
	return x, nil
}

// newestGeneration opens the newest generation that can be read, or else an empty one.
func (x *Index) newestGeneration() (*generation, error) {
	if err := os.MkdirAll(x.cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("make search directory %s: %w", x.cfg.Dir, err)
	}
	numbers, err := x.generations()
	if err != nil {
		return nil, err
	}
	next := 1
	for _, n := range numbers {
		e, err := x.openGeneration(n)
		if err == nil {
			return e, nil
		}
		if strings.Contains(err.Error(), "timeout") { // bbolt's
			return nil, fmt.Errorf("open search directory %s: another program has it open: %w", x.cfg.Dir, err)
		}
		next = max(next, n+1)
	}
	e, err := x.newGeneration(next)
	if err != nil {
		return nil, err
	}
	return e, e.complete()
}

func generationName(n int) string { return fmt.Sprintf("v%d-%06d", version, n) }

// generations lists the complete generations of this version, the newest first.
func (x *Index) generations() ([]int, error) {
	entries, err := os.ReadDir(x.cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("list search directory %s: %w", x.cfg.Dir, err)
	}
	var out []int
	for _, e := range entries {
		rest, ok := strings.CutPrefix(e.Name(), fmt.Sprintf("v%d-", version))
		n, err := strconv.Atoi(rest)
		if !ok || err != nil {
			continue
		}
		if _, err := os.Stat(filepath.Join(x.cfg.Dir, e.Name(), currentFile)); err == nil {
			out = append(out, n)
		}
	}
	slices.SortFunc(out, func(a, b int) int { return cmp.Compare(b, a) })
	return out, nil
}

// sweep removes every generation but the present one. What can't be removed now is tried again at the next start.
func (x *Index) sweep() {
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

// generationAt returns the generation with a number, without any part.
func (x *Index) generationAt(n int) *generation {
	e := &generation{number: n, dir: filepath.Join(x.cfg.Dir, generationName(n))}
	e.parts.Store(&map[string]*part{})
	return e
}

func (x *Index) newGeneration(n int) (*generation, error) {
	e := x.generationAt(n)
	if err := os.RemoveAll(e.dir); err != nil {
		return nil, fmt.Errorf("clear search generation %s: %w", e.dir, err)
	}
	if err := os.Mkdir(e.dir, 0o700); err != nil {
		return nil, fmt.Errorf("make search generation %s: %w", e.dir, err)
	}
	return e, nil
}

// complete marks the generation as one to open at the next start.
func (e *generation) complete() error {
	if err := os.WriteFile(filepath.Join(e.dir, currentFile), nil, 0o600); err != nil {
		return fmt.Errorf("complete search generation %s: %w", e.dir, err)
	}
	return nil
}

// openGeneration opens all parts. What each of them has seen is the least that all have.
func (x *Index) openGeneration(n int) (*generation, error) {
	e := x.generationAt(n)
	entries, err := os.ReadDir(e.dir)
	if err != nil {
		return nil, fmt.Errorf("list search generation %s: %w", e.dir, err)
	}
	for _, d := range entries {
		if !d.IsDir() {
			continue
		}
		p, err := openPart(filepath.Join(e.dir, d.Name()), x.queue)
		if err != nil {
			return nil, errors.Join(err, e.close())
		}
		e.add(p)
		if len(e.all()) == 1 || p.noted < e.applied.Load() {
			e.applied.Store(p.noted)
		}
	}
	return e, nil
}

// closeWait limits how long Close waits for the disk. What isn't there by then is followed again at the next start.
const closeWait = 10 * time.Second

// Close records how far every part has come, and closes the index. It may be called twice.
func (x *Index) Close() error {
	x.write.Lock()
	defer x.write.Unlock()
	e := x.generation()
	if e.closed.Load() {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeWait)
	defer cancel()
	defer x.queue.Close()
	return errors.Join(e.settle(ctx), e.close())
}

// settle writes the sequence number into every part, and waits for the disk.
func (e *generation) settle(ctx context.Context) (err error) {
	for _, p := range e.all() {
		err = errors.Join(err, p.settle(ctx, index.NewBatch(), max(e.applied.Load(), p.noted)))
	}
	return err
}

func (x *Index) generation() *generation { return x.now.Load() }

// Applied returns the sequence number up to which the index has followed the desk.
func (x *Index) Applied() uint64 { return x.generation().applied.Load() }

// all returns the current parts.
func (e *generation) all() map[string]*part { return *e.parts.Load() }

func (e *generation) add(p *part) {
	parts := maps.Clone(e.all())
	parts[p.name] = p
	e.parts.Store(&parts)
}

// part returns a part, and creates it if need be. A new one first gets the number of the others on disk: were it lost after a crash,
// nothing but what followed would be missing.
func (e *generation) part(ctx context.Context, name string, queue *index.AnalysisQueue) (*part, error) {
	if p := e.all()[name]; p != nil {
		return p, nil
	}
	p, err := openPart(filepath.Join(e.dir, name), queue)
	if err != nil {
		return nil, err
	}
	if err := p.settle(ctx, index.NewBatch(), e.applied.Load()); err != nil {
		return nil, errors.Join(err, p.close())
	}
	e.add(p)
	return p, nil
}

func (e *generation) close() error {
	e.use.Lock()
	defer e.use.Unlock()
	if e.closed.Swap(true) {
		return nil
	}
	var err error
	for _, p := range e.all() {
		err = errors.Join(err, p.close())
	}
	return err
}
