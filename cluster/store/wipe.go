// SPDX-License-Identifier: Apache-2.0

package store

import (
	"bytes"
	"context"
	"database/sql/driver"
	"encoding/binary"
	"errors"
	"fmt"
)

const (
	// wipeBatchSize is how many pages are examined with the writer blocked.
	wipeBatchSize = 128

	// maxWipePages is the database size (128 GiB) up to which a page's first byte tells its type.
	// Overflow and freelist pages begin with a page number, whose first byte is then 0 or 1.
	maxWipePages = 1<<25 - 1
)

// The b-tree page types of the SQLite file format, section 1.6.
const (
	interiorIndexPage = 2
	interiorTablePage = 5
	leafIndexPage     = 10
	leafTablePage     = 13
)

// WipeUnusedSpace zeroes the unallocated region of every b-tree page. secure_delete overwrites a
// deleted record, but not the copies that SQLite left there when it rebalanced the tree. Unlike
// VACUUM, this blocks the writer only briefly and needs no second copy of the database.
func (s *Store) WipeUnusedSpace(ctx context.Context) error {
	if err := s.Flush(); err != nil { // a later flush of the deletions could leave new copies
		return err
	}

	// Page 1 holds only the file header and the schema.
	for first := 2; ctx.Err() == nil; first += wipeBatchSize {
		more, err := s.wipeBatch(first)
		if err != nil || !more {
			return err
		}
	}
	return ctx.Err()
}

// wipeBatch wipes a batch of pages in one transaction, and reports whether more pages follow.
func (s *Store) wipeBatch(first int) (more bool, err error) {
	s.swap.RLock()
	defer s.swap.RUnlock()

	if s.closed {
		return false, ErrClosed
	}

	s.writing.Lock()
	defer s.writing.Unlock()

	if err := s.Err(); err != nil {
		return false, err
	}
	total, err := queryInt(s.write, "PRAGMA page_count")
	if err != nil {
		return false, s.explain(err)
	}
	if total > maxWipePages {
		return false, fmt.Errorf("wipe %s: it has %d pages, and the limit is %d", s.path, total, maxWipePages)
	}

	last := min(first+wipeBatchSize-1, total)
	err = s.write.run("BEGIN IMMEDIATE")
	for number := first; number <= last && err == nil; number++ {
		err = s.write.wipePage(number)
	}
	if err == nil {
		err = s.write.run("COMMIT")
	}
	if err != nil {
		return false, s.explain(errors.Join(err, s.write.run("ROLLBACK")))
	}

	s.countWrittenPages()
	return last < total, s.explain(s.readers.endIdle())
}

// wipePage rewrites a page if its unallocated region holds anything but zeros.
func (c *conn) wipePage(number int) error {
	var page []byte
	pgno := intArg(1, int64(number))
	err := c.each(statement{text: "SELECT data FROM sqlite_dbpage WHERE pgno = ?1"}, []driver.NamedValue{pgno}, func(row []driver.Value) {
		page, _ = row[0].([]byte)
	})

	unused := unallocated(page)
	if err != nil || bytes.Count(unused, []byte{0}) == len(unused) {
		return err
	}

	clear(unused)
	return c.exec(statement{text: "UPDATE sqlite_dbpage SET data = ?2 WHERE pgno = ?1"}, pgno, blobArg(2, page))
}

// unallocated returns the part of a b-tree page between the cell pointers and the cells. It returns
// nil for any other page.
func unallocated(page []byte) []byte {
	if len(page) != pageSize {
		return nil
	}

	var headerSize int
	switch page[0] {
	case leafIndexPage, leafTablePage:
		headerSize = 8
	case interiorIndexPage, interiorTablePage:
		headerSize = 12
	default:
		return nil
	}

	cells := int(binary.BigEndian.Uint16(page[3:]))
	start := headerSize + 2*cells
	end := int(binary.BigEndian.Uint16(page[5:]))
	if start > end || end > len(page) {
		return nil
	}
	return page[start:end]
}
