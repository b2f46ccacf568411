// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"context"
	"time"

	"refdesk/cluster/lib/lifetime"
)

const (
	maxQueries   = 4                      // running or waiting
	queryTimeout = 500 * time.Millisecond // including the wait
	restFactor   = 2                      // the encoder runs for at most 1/restFactor of the time
	maxDebt      = 2 * time.Second        // allows a burst of queries after an idle period
)

// TextEncoder is implemented by Encoder.
type TextEncoder interface {
	Encode(ctx context.Context, text string) ([]float32, error)
	Close()
}

// Worker shares an encoder between goroutines, and limits it to half of one core on average.
type Worker struct {
	queries chan struct{} // semaphore
	lock    chan struct{} // guards the fields below

	encoder  TextEncoder // nil once closed
	restedAt time.Time   // when the encoder will have rested enough for its work so far
}

// NewWorker returns a worker that owns e.
func NewWorker(e TextEncoder) *Worker {
	return &Worker{encoder: e, queries: make(chan struct{}, maxQueries), lock: make(chan struct{}, 1)}
}

// Close waits for the current call and closes the encoder. Later calls return nil.
func (w *Worker) Close() {
	w.lock <- struct{}{}
	defer func() { <-w.lock }()

	w.encoder.Close()
	w.encoder = nil
}

// Query encodes texts for a waiting user. It returns nil if the worker is busy or too slow.
func (w *Worker) Query(texts []string) [][]float32 {
	select {
	case w.queries <- struct{}{}:
		defer func() { <-w.queries }()
	default:
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), queryTimeout)
	defer cancel()

	vectors, _ := w.encode(ctx, texts, maxDebt)
	return vectors
}

// Background encodes texts whenever the worker has time. It returns nil if ctx ends first.
func (w *Worker) Background(ctx context.Context, texts []string) (all [][]float32) {
	for len(all) < len(texts) {
		// Leave half of the burst to queries.
		vectors, wait := w.encode(ctx, texts[len(all):][:1], maxDebt/2)
		if vectors == nil && (wait == 0 || !lifetime.Sleep(ctx, wait)) {
			return nil
		}
		all = append(all, vectors...)
	}
	return all
}

// encode returns all vectors or none. If the worker owes more rest than allowedDebt, it returns how
// long to wait instead.
func (w *Worker) encode(ctx context.Context, texts []string, allowedDebt time.Duration) (vectors [][]float32, wait time.Duration) {
	select {
	case w.lock <- struct{}{}:
		defer func() { <-w.lock }()
	case <-ctx.Done():
		return nil, 0
	}
	if w.encoder == nil {
		return nil, 0
	}

	start := time.Now()
	debt := max(0, w.restedAt.Sub(start))
	if debt > allowedDebt {
		return nil, debt - allowedDebt
	}
	defer func() { w.restedAt = start.Add(debt + restFactor*time.Since(start)) }()

	for _, text := range texts {
		v, err := w.encoder.Encode(ctx, text)
		if err != nil {
			return nil, 0
		}
		vectors = append(vectors, v)
	}
	return vectors, 0
}
