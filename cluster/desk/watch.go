// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"context"
	"errors"
)

// Watch follows all events of the desk after a cursor, or from now on if that is nil, with the rights of the node actor. When ctx ends, it
// returns nil. It calls begin with the cursor that it starts from. If events were missed, because the desk was restored or this node was
// away for too long, it starts again from now on, and calls begin with missed set. next gets each batch that follows.
func Watch(ctx context.Context, store Store, node Actor, after *Cursor, begin func(at Cursor, missed bool), next func(Batch)) error {
	for missed := false; ; missed = true {
		from, err := Get(ctx, store, node, Reader.Cursor)
		if after != nil && !missed {
			from = *after
		}
		if err == nil {
			begin(from, missed)
			for b, ferr := range store.Follow(ctx, node, TopicAll(), from) {
				if err = ferr; err == nil {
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
