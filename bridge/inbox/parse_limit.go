// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"fmt"
)

// maxConcurrentParses is how many messages are parsed at a time. The others wait on disk.
const maxConcurrentParses = 2

// parseSlots is a semaphore that all listeners and mailboxes share, as they share the process's memory.
var parseSlots = make(chan struct{}, maxConcurrentParses)

// beginParse waits for a free slot. The caller must not wait for the network before it calls end.
func beginParse(ctx context.Context) (end func(), err error) {
	select {
	case parseSlots <- struct{}{}:
	case <-ctx.Done():
		return nil, fmt.Errorf("wait to parse a message: %w", ctx.Err())
	}

	return func() { <-parseSlots }, nil
}
