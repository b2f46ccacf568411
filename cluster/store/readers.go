// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"errors"
	"sync"
)

// readers is how many transactions may read at once.
const readers = 8

// pool holds the connections for reading. A connection that has read the newest state keeps its transaction open for the next reader,
// because most records are read many times between two commits. Before a write or a checkpoint these idle transactions must be ended
// (endIdle): SQLite can't restart its write-ahead log while a transaction reads from it.
type pool struct {
	slots chan struct{} // one token per connection in use

	mu   sync.Mutex
	idle []*conn // the last is the one used last
}

func newPool() *pool { return &pool{slots: make(chan struct{}, readers)} }

// take reserves a connection and returns it, or nil if none is open: then the caller opens one. The caller must call give.
func (p *pool) take(ctx context.Context) (*conn, error) {
	select {
	case p.slots <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	n := len(p.idle)
	if n == 0 {
		return nil, nil
	}
	c := p.idle[n-1]
	p.idle = p.idle[:n-1]
	return c, nil
}

// give returns a connection to the pool. It is nil if the caller could not open one.
func (p *pool) give(c *conn) {
	if c != nil {
		p.mu.Lock()
		p.idle = append(p.idle, c)
		p.mu.Unlock()
	}
	<-p.slots
}

// endIdle ends the transactions of connections that nobody uses.
func (p *pool) endIdle() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	var err error
	for _, c := range p.idle {
		err = errors.Join(err, c.end())
	}
	return err
}

// close waits for all readers and closes the connections. take must not be called afterwards.
func (p *pool) close() error {
	for range readers {
		p.slots <- struct{}{}
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	var err error
	for _, c := range p.idle {
		err = errors.Join(err, c.close())
	}
	p.idle = nil
	return err
}

// begin opens a read transaction on the newest state, or keeps the open one if it reads that state already.
func (c *conn) begin(newest uint64) error {
	if c.reads && c.at == newest {
		return nil
	}
	if err := c.end(); err != nil {
		return err
	}
	if err := c.exec(statement{text: "BEGIN"}); err != nil {
		return err
	}
	c.reads = true
	var err error
	c.at, err = c.snapshot()
	return err
}

// end ends the read transaction, if one is open.
func (c *conn) end() error {
	if !c.reads {
		return nil
	}
	c.reads = false
	return c.exec(statement{text: "ROLLBACK"})
}
