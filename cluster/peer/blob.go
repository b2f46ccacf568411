// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/wire"
)

// A connection for files carries one exchange. The caller sends a question of 42 bytes
//
//	version (1) · what (1) · hash (32) · size of the file to push, or offset to pull from (8, big-endian)
//
// and gets an answer of 9 bytes
//
//	verdict (1) · size of the file (8, big-endian)
//
// After "send it" the bytes of the file go to the other side, and a second answer comes when they are on its disk. After
// "here it is" to a pull the bytes from the offset on come. A program that doesn't know files answers with a refusal's
// frame, whose first byte is no verdict.
const (
	blobVersion  = 1
	questionSize = 1 + 1 + 32 + 8
	answerSize   = 1 + 8
	blobChunk    = 64 << 10         // bytes that have to pass within blobTime
	blobAck      = 30 * time.Second // for the sync of what was pushed
	blobLimit    = 16               // exchanges that one peer may have under way here
)

// What is asked.
const (
	pushBlob = 'P'
	pullBlob = 'G'
	hasBlob  = 'H'
)

// The verdicts.
const (
	blobHere    = 1 // it is on the disk
	blobSend    = 2
	blobMissing = 3
	blobFull    = 4
	blobLarge   = 5
	blobWrong   = 6 // what came is not what the hash says
	blobBusy    = 7
	blobFailed  = 8
	blobUnknown = 9 // a question that this program doesn't know
)

// ErrRefused means that the other node refused or failed to do what was asked.
var ErrRefused = errors.New("peer: refused")

// refusal returns the error that the other side's verdict stands for; nil if the file is there.
func (x *exchange) refusal() error {
	switch x.verdict {
	case blobHere:
		return nil
	case blobMissing:
		return fmt.Errorf("node %s: %w", x.to, blob.ErrNotFound)
	case blobFull:
		return fmt.Errorf("%w: the disk of node %s has no room for files", ErrRefused, x.to)
	case blobLarge:
		return fmt.Errorf("%w: the file is larger than node %s takes", ErrRefused, x.to)
	case blobWrong:
		return fmt.Errorf("%w: at node %s: %w", ErrRefused, x.to, blob.ErrDamaged)
	case blobBusy:
		return fmt.Errorf("%w: node %s is busy with other files", ErrRefused, x.to)
	case blobUnknown:
		return fmt.Errorf("%w: node %s doesn't know the question; upgrade it", ErrRefused, x.to)
	}
	return fmt.Errorf("%w: node %s answered %d", ErrRefused, x.to, x.verdict)
}

// PushBlob sends one of this node's files to another node. When it returns nil, the file is on the disk there.
func (p *Port) PushBlob(ctx context.Context, to string, h blob.Hash) error {
	f, size, err := p.cfg.Blobs.Get(h)
	if err != nil {
		return err
	}
	defer f.Close()
	x, err := p.askBlob(ctx, to, pushBlob, h, uint64(size))
	if err != nil {
		return err
	}
	defer x.Close()
	if x.verdict == blobSend {
		if _, err := copyChunks(x, f); err != nil {
			return x.explain(err)
		}
		if err := x.awaitAnswer(blobAck); err != nil {
			return err
		}
	}
	return x.refusal()
}

// copyChunks copies a file in pieces of blobChunk.
func copyChunks(to io.Writer, from io.Reader) (int64, error) {
	return io.CopyBuffer(to, struct{ io.Reader }{from}, make([]byte, blobChunk)) // a file's own WriteTo would choose another size
}

// PullBlob opens a file on another node at an offset, and returns the size of the whole. What it gives is not checked. Its reader ends with
// an error when the connection or ctx does.
func (p *Port) PullBlob(ctx context.Context, to string, h blob.Hash, offset int64) (io.ReadCloser, int64, error) {
	x, err := p.askBlob(ctx, to, pullBlob, h, uint64(offset))
	if err != nil {
		return nil, 0, err
	}
	err = x.refusal()
	if err == nil && x.size < offset {
		err = fmt.Errorf("%w: node %s says that the file has %d bytes", ErrRefused, to, x.size)
	}
	if err != nil {
		x.Close()
		return nil, 0, err
	}
	x.rest = x.size - offset
	return x, x.size, nil
}

// HasBlob asks another node whether it has a file, and returns its size there.
func (p *Port) HasBlob(ctx context.Context, to string, h blob.Hash) (int64, bool, error) {
	x, err := p.askBlob(ctx, to, hasBlob, h, 0)
	if err != nil {
		return 0, false, err
	}
	defer x.Close()
	if x.verdict == blobMissing {
		return 0, false, nil
	}
	return x.size, x.verdict == blobHere, x.refusal()
}

// exchange is a request about a file, and its answer.
type exchange struct {
	pacedConn
	ctx  context.Context
	stop func() // ends ctx
	to   string

	verdict byte  // of the last answer
	size    int64 // of the file there
	rest    int64 // of the bytes that are to come
}

// askBlob connects to another node, sends a request and waits for the answer. The exchange ends with ctx or the port.
func (p *Port) askBlob(ctx context.Context, to string, what byte, h blob.Hash, number uint64) (*exchange, error) {
	ctx, cancel := context.WithCancel(ctx)
	unhook := context.AfterFunc(p.ctx, cancel)
	x := &exchange{ctx: ctx, to: to, stop: func() {
		unhook()
		cancel()
	}}
	conn, err := p.dial(ctx, to, blobByte)
	if err != nil {
		x.stop()
		return nil, err
	}
	x.pacedConn = pacedConn{Conn: conn, time: p.blobTime}
	context.AfterFunc(ctx, func() { hangUp(conn) })
	question := append([]byte{blobVersion, what}, h[:]...)
	if _, err = x.Write(binary.BigEndian.AppendUint64(question, number)); err != nil {
		err = x.explain(err)
	} else {
		err = x.awaitAnswer(p.blobTime)
	}
	if err != nil {
		x.Close()
		return nil, err
	}
	return x, nil
}

// Close ends the exchange.
func (x *exchange) Close() error {
	x.stop()
	hangUp(x.Conn)
	return nil
}

// explain says what went wrong in an exchange.
func (x *exchange) explain(err error) error {
	if x.ctx.Err() != nil {
		err = x.ctx.Err()
	}
	return fmt.Errorf("node %s: %w", x.to, err)
}

// awaitAnswer waits for the other side's verdict.
func (x *exchange) awaitAnswer(within time.Duration) error {
	err := x.SetReadDeadline(time.Now().Add(within))
	if err == nil {
		x.verdict, x.size, err = readAnswer(x.Conn)
	}
	if err != nil {
		return x.explain(err)
	}
	return nil
}

func readAnswer(r io.Reader) (byte, int64, error) {
	var b [answerSize]byte
	if _, err := io.ReadFull(r, b[:]); err != nil {
		return 0, 0, err
	}
	if b[0] == 'R' { // a frame
		kind, why, err := wire.Read(io.MultiReader(bytes.NewReader(b[:]), r))
		if err == nil && kind == wire.RefusalKind {
			return 0, 0, fmt.Errorf("%w: %.200q", ErrRefused, why)
		}
		return 0, 0, errors.Join(err, errNoAnswer)
	}
	size := binary.BigEndian.Uint64(b[1:])
	if size > blob.MaxSize {
		return 0, 0, errNoAnswer
	}
	return b[0], int64(size), nil
}

var errNoAnswer = errors.New("that is no answer about a file")

// Read returns the content of a file that is pulled.
func (x *exchange) Read(b []byte) (int, error) {
	if x.rest <= 0 {
		return 0, io.EOF
	}
	n, err := x.pacedConn.Read(b[:min(int64(len(b)), x.rest)])
	x.rest -= int64(n)
	if errors.Is(err, io.EOF) && x.rest > 0 {
		err = io.ErrUnexpectedEOF
	}
	if err != nil && x.rest > 0 {
		return n, x.explain(err)
	}
	return n, nil
}

// pacedConn is a connection on which each 64 KiB have a deadline, so that a peer that sends a byte now and then can't hold it open.
type pacedConn struct {
	net.Conn
	time time.Duration
	left int // bytes that may be read until the deadline is set anew
}

// Read reads at most a chunk.
func (c *pacedConn) Read(b []byte) (int, error) {
	if c.left <= 0 {
		if err := c.SetReadDeadline(time.Now().Add(c.time)); err != nil {
			return 0, err
		}
		c.left = blobChunk
	}
	n, err := c.Conn.Read(b[:min(len(b), c.left)])
	c.left -= n
	return n, err
}

// Write writes chunk by chunk.
func (c *pacedConn) Write(b []byte) (done int, err error) {
	for done < len(b) {
		if err := c.SetWriteDeadline(time.Now().Add(c.time)); err != nil {
			return done, err
		}
		n, err := c.Conn.Write(b[done:min(len(b), done+blobChunk)])
		done += n
		if err != nil {
			return done, err
		}
	}
	return done, nil
}

// serveBlob answers one question of another node.
func (p *Port) serveBlob(raw net.Conn, from string) {
	conn := &pacedConn{Conn: raw, time: p.blobTime}
	var q [questionSize]byte
	if _, err := io.ReadFull(conn, q[:]); err != nil {
		return
	}
	conn.left = 0
	n := p.remote(from)
	if n == nil {
		p.verdict(conn, blobBusy, 0)
		return
	}
	select {
	case n.blobs <- struct{}{}:
		defer func() { <-n.blobs }()
	default:
		p.verdict(conn, blobBusy, 0)
		return
	}
	h, number := blob.Hash(q[2:34]), binary.BigEndian.Uint64(q[34:])
	if q[0] != blobVersion {
		q[1] = 0
	}
	switch q[1] {
	case pushBlob:
		p.receiveBlob(conn, from, h, number)
	case pullBlob:
		p.sendBlob(conn, h, number)
	case hasBlob:
		if size, ok := p.cfg.Blobs.Has(h); ok {
			p.verdict(conn, blobHere, size)
		} else {
			p.verdict(conn, blobMissing, 0)
		}
	default:
		p.verdict(conn, blobUnknown, 0)
	}
}

func (p *Port) verdict(conn *pacedConn, v byte, size int64) {
	if _, err := conn.Write(binary.BigEndian.AppendUint64([]byte{v}, uint64(size))); err != nil {
		p.cfg.Log.Debug("answer a peer about a file", "err", err)
	}
}

// receiveBlob stores a file that another node pushes. One that is here already isn't sent again.
func (p *Port) receiveBlob(conn *pacedConn, from string, h blob.Hash, size uint64) {
	if size > blob.MaxSize {
		p.verdict(conn, blobLarge, 0)
		return
	}
	ref := blob.Ref{Hash: h, Size: int64(size)}
	if has, ok := p.cfg.Blobs.Has(h); ok && has == ref.Size && p.cfg.Blobs.Pin(h) == nil {
		p.verdict(conn, blobHere, has)
		return
	}
	p.verdict(conn, blobSend, 0)
	err := p.cfg.Blobs.PutRef(p.ctx, ref, io.LimitReader(conn, ref.Size))
	switch {
	case err == nil:
		p.verdict(conn, blobHere, ref.Size)
		return
	case errors.Is(err, blob.ErrFull):
		p.verdict(conn, blobFull, 0)
	case errors.Is(err, blob.ErrDamaged):
		p.verdict(conn, blobWrong, 0)
	default:
		p.verdict(conn, blobFailed, 0)
	}
	if p.ctx.Err() == nil {
		p.cfg.Log.Warn("take a peer's file", "node", from, "file", h.String(), "err", err)
	}
}

// sendBlob sends a file to another node, from an offset on.
func (p *Port) sendBlob(conn *pacedConn, h blob.Hash, offset uint64) {
	f, size, err := p.cfg.Blobs.Get(h)
	if err != nil {
		p.verdict(conn, blobMissing, 0)
		return
	}
	defer f.Close()
	if offset > uint64(size) {
		p.verdict(conn, blobFailed, 0)
		return
	}
	if _, err := f.Seek(int64(offset), io.SeekStart); err != nil {
		p.verdict(conn, blobFailed, 0)
		return
	}
	p.verdict(conn, blobHere, size)
	_, err = copyChunks(conn, f)
	if err != nil && p.ctx.Err() == nil {
		p.cfg.Log.Debug("give a peer a file", "file", h.String(), "err", err)
	}
}
