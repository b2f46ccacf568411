// SPDX-License-Identifier: Apache-2.0

package desk

import "context"

// ReadLatest is like Read, for a record that another node may have just created. Before it reports
// NotFound, it lets this node catch up and reads again.
func ReadLatest[T any](ctx context.Context, s Store, actor Actor, read func(Reader) (T, error)) (T, error) {
	found, err := Read(ctx, s, actor, read)
	if !IsNotFound(err) {
		return found, err
	}

	if err := s.Sync(ctx); err != nil {
		return found, err
	}
	return Read(ctx, s, actor, read)
}
