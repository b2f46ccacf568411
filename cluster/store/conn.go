// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"

	"modernc.org/sqlite"

	"refdesk/cluster/desk"
)

// conn is one SQLite connection with its prepared statements. It uses the driver directly:
// database/sql would add locks, conversions and a pool of its own, whose connections would outlive
// a replacement of the file.
type conn struct {
	c     driver.Conn
	stmts map[statement]driver.Stmt

	inReadTx   bool
	readIndex  uint64 // applied index of that transaction's snapshot
	generation uint64 // state.generation from before that transaction began
}

// pageSize is SQLite's default page size.
const pageSize = 4096

// writePragmas configures the write connection. checkpointLoop checkpoints and truncates the WAL.
func writePragmas() []string {
	return []string{
		"PRAGMA busy_timeout=5000", "PRAGMA journal_mode=WAL", "PRAGMA synchronous=NORMAL",
		"PRAGMA foreign_keys=OFF", "PRAGMA secure_delete=ON",
		"PRAGMA wal_autocheckpoint=0", "PRAGMA cache_size=-4096", "PRAGMA temp_store=MEMORY",
	}
}

// readPragmas sets up a reading connection. Its cache is small, because SQLite empties it after
// each commit of the writer.
func readPragmas() []string {
	return []string{"PRAGMA busy_timeout=5000", "PRAGMA query_only=ON", "PRAGMA cache_size=-256", "PRAGMA temp_store=MEMORY"}
}

func openConn(path string, pragmas []string) (*conn, error) {
	name := (&url.URL{Scheme: "file", Path: path, OmitHost: true}).String() // a relative path must not become a host
	dc, err := (&sqlite.Driver{}).Open(name)
	if err != nil {
		return nil, err
	}

	c := &conn{c: dc, stmts: map[statement]driver.Stmt{}}
	for _, p := range pragmas {
		if err := c.run(p); err != nil {
			return nil, errors.Join(err, c.close())
		}
	}
	return c, nil
}

func (c *conn) close() error {
	var err error
	for _, s := range c.stmts {
		err = errors.Join(err, s.Close())
	}
	clear(c.stmts)
	return errors.Join(err, c.c.Close())
}

// run executes a statement once, without keeping it prepared.
func (c *conn) run(text string, args ...driver.NamedValue) error {
	_, err := c.c.(driver.ExecerContext).ExecContext(context.Background(), text, args)
	return err
}

// statement is the cache key of a prepared statement. In text, %t stands for the table and %x for
// the index, so a cache hit needs no string formatting.
type statement struct {
	text  string
	table desk.Table
	index desk.Index
}

func (p statement) String() string {
	if p.table == "" {
		return p.text
	}
	return strings.ReplaceAll(strings.ReplaceAll(p.text, "%t", tableName(p.table)), "%x", indexName(p.table, p.index))
}

func (c *conn) prepared(p statement) (driver.Stmt, error) {
	s, ok := c.stmts[p]
	if ok {
		return s, nil
	}

	s, err := c.c.Prepare(p.String())
	if err == nil {
		c.stmts[p] = s
	}
	return s, err
}

// exec runs a prepared statement that returns no rows.
func (c *conn) exec(p statement, args ...driver.NamedValue) error {
	s, err := c.prepared(p)
	if err != nil {
		return err
	}
	_, err = s.(driver.StmtExecContext).ExecContext(context.Background(), args)
	return err
}

// each runs a prepared statement and calls f with each row; the slice is reused, the values in it
// are not.
func (c *conn) each(p statement, args []driver.NamedValue, f func(row []driver.Value)) error {
	return c.eachWhile(p, args, func(row []driver.Value) bool {
		f(row)
		return true
	})
}

// eachWhile is like each, but stops when f returns false.
func (c *conn) eachWhile(p statement, args []driver.NamedValue, f func(row []driver.Value) bool) error {
	s, err := c.prepared(p)
	if err != nil {
		return err
	}

	rows, err := s.(driver.StmtQueryContext).QueryContext(context.Background(), args)
	if err != nil {
		return err
	}

	row := make([]driver.Value, len(rows.Columns()))
	for more := true; more; {
		err = rows.Next(row)
		more = err == nil && f(row)
	}

	if errors.Is(err, io.EOF) {
		err = nil
	}
	return errors.Join(err, rows.Close())
}

// queryStrings reads the first column of the rows as strings.
func (c *conn) queryStrings(query string) ([]string, error) {
	var out []string
	err := c.each(statement{text: query}, nil, func(row []driver.Value) { out = append(out, fmt.Sprint(row[0])) })
	return out, err
}

// blobArg returns a statement argument. Keys and values are BLOBs rather than TEXT, so that they
// compare bytewise.
func blobArg[T ~string | ~[]byte](ordinal int, v T) driver.NamedValue {
	b := []byte(v)
	if b == nil {
		b = []byte{} // nil would be NULL
	}
	return driver.NamedValue{Ordinal: ordinal, Value: b}
}

func intArg(ordinal int, n int64) driver.NamedValue {
	return driver.NamedValue{Ordinal: ordinal, Value: n}
}
