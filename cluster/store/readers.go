// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"errors"
	"sync"
)

// maxReaders limits the number of concurrent read transactions.
const maxReaders = 8

// pool holds the connections for reading. A connection that has read the newest state keeps its
// transaction open for the next reader, because most records are read many times between two
// flushes. Before a write or a checkpoint these idle transactions must be ended (endIdle): SQLite
// can't restart its write-ahead log while a transaction reads from it.
type pool struct {
	slots chan struct{} // one token per connection in use

	mu   sync.Mutex
	idle []*conn // most recently used last
}

func newPool() *pool { return &pool{slots: make(chan struct{}, maxReaders)} }

// acquire reserves a slot and returns an idle connection, or nil if the caller must open one. The
// caller must call release.
func (p *pool) acquire(ctx context.Context) (*conn, error) {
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

// release frees a slot and returns c to the pool. c may be nil.
func (p *pool) release(c *conn) {
	if c != nil {
		p.mu.Lock()
		p.idle = append(p.idle, c)
		p.mu.Unlock()
	}
	<-p.slots
}

// endIdle ends the read transactions of idle connections.
func (p *pool) endIdle() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	var err error
	for _, c := range p.idle {
		err = errors.Join(err, c.end())
	}
	return err
}

// close waits for all readers and closes the connections. acquire must not be called afterwards.
func (p *pool) close() error {
	for range maxReaders {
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

// isCurrent reports whether the connection has a read transaction that began in this generation.
func (c *conn) isCurrent(generation uint64) bool {
	return c.inReadTx && c.generation == generation && generation != unknownGeneration
}

// begin opens a read transaction on SQLite's last commit, or keeps the open one if it is current.
func (c *conn) begin(generation uint64) error {
	if c.isCurrent(generation) {
		return nil
	}
	if err := c.end(); err != nil {
		return err
	}
	if err := c.exec(statement{text: "BEGIN"}); err != nil {
		return err
	}

	c.inReadTx = true
	c.generation = generation
	var err error
	c.readIndex, err = c.snapshot()
	return err
}

// end ends the read transaction, if one is open.
func (c *conn) end() error {
	if !c.inReadTx {
		return nil
	}
	c.inReadTx = false
	return c.exec(statement{text: "ROLLBACK"})
}
