// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"context"
	"fmt"
)

// maxNamedItems is how many errors ItemErrors spells out.
const maxNamedItems = 3

// ItemErrors collects the errors of a run that carries on after a bad item. The zero value is
// ready to use.
type ItemErrors struct {
	named error
	count int
}

// Add records err, unless it is nil.
func (e *ItemErrors) Add(err error) {
	if err == nil {
		return
	}

	e.count++
	if e.count == 1 {
		e.named = err
	} else if e.count <= maxNamedItems {
		e.named = fmt.Errorf("%w; %w", e.named, err)
	}
}

// Err returns an error that wraps the first three errors and counts the rest, or nil.
func (e *ItemErrors) Err() error {
	if e.count > maxNamedItems {
		return fmt.Errorf("%w; and %d more", e.named, e.count-maxNamedItems)
	}
	return e.named
}

// ItemError prefixes err with the kind and ID of the item that caused it. It returns nil if err is
// nil.
func ItemError(kind string, id any, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s %v: %w", kind, id, err)
}

// ProcessBatch processes a batch from the head of a queue. list returns up to limit items in a
// stable order, and process removes an item from the queue unless it fails. If a whole batch fails,
// ProcessBatch moves on to the next, so that bad items cannot starve those behind them.
func ProcessBatch[T any](ctx context.Context, size int, list func(limit int) ([]T, error), process func(T) error) error {
	var failed ItemErrors
	for offset := 0; failed.count == offset; offset += size {
		items, err := list(offset + size)
		if err != nil {
			return err
		}

		for _, item := range items[min(offset, len(items)):] {
			if err := ctx.Err(); err != nil {
				return err
			}
			failed.Add(process(item))
		}
	}
	return failed.Err()
}
