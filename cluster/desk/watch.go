// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"context"
	"errors"
)

// Watch subscribes to all events as the node actor, starting after a cursor, or from now if that is
// nil. It calls begin with the starting cursor, then next for each batch. If events were missed,
// because of a restore or because this node lagged too far, it restarts from now and calls begin
// with missed set. It returns nil when ctx ends.
func Watch(
	ctx context.Context, store Store, node Actor, after *Cursor, begin func(at Cursor, missed bool), next func(Batch),
) error {
	for missed := false; ; missed = true {
		from, err := Get(ctx, store, node, Reader.Cursor)
		if after != nil && !missed {
			from = *after
		}

		if err == nil {
			begin(from, missed)
			for b, ferr := range store.Subscribe(ctx, node, TopicAll(), from) {
				err = ferr
				if err == nil {
					next(b)
				}
			}
		}

		if ctx.Err() != nil {
			return nil
		}
		if !errors.Is(err, &Error{Code: TooOld}) {
			return err
		}
	}
}
