// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"

	"github.com/hashicorp/raft"
)

// Await waits for a Raft future until ctx is done. Futures still queued at shutdown never resolve,
// which leaks the waiting goroutine; it holds no other resources.
func Await(ctx context.Context, f raft.Future) error {
	done := make(chan error, 1)
	go func() { done <- f.Error() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
