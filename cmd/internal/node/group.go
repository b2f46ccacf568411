// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"sync"
)

// group runs tasks that share a context. A task that fails stops the whole node.
type group struct {
	ctx    context.Context
	cancel context.CancelFunc
	stop   context.CancelCauseFunc // stops the node
	wg     sync.WaitGroup
}

func newGroup(ctx context.Context, stop context.CancelCauseFunc) *group {
	g := &group{stop: stop}
	g.ctx, g.cancel = context.WithCancel(ctx)
	return g
}

func (g *group) run(name string, f func(context.Context) error) {
	g.wg.Go(func() {
		if err := f(g.ctx); err != nil && g.ctx.Err() == nil {
			g.stop(fmt.Errorf("%s: %w", name, err))
		}
	})
}

// shutdown cancels the tasks and waits for them.
func (g *group) shutdown() {
	g.cancel()
	g.wg.Wait()
}
