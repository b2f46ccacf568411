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
)

// A blob connection carries one exchange. The client sends a 42-byte request
//
//	version (1) · operation (1) · hash (32) · size to push or offset to pull from (8, big-endian)
//
// and receives a 9-byte response
//
//	status (1) · file size (8, big-endian)
//
// If a push gets blobSend, the client sends the content, and a second response follows once it is
// durable. If a pull gets blobOK, the content follows from the offset.
const (
	blobVersion      = 1
	blobRequestSize  = 1 + 1 + 32 + 8
	blobResponseSize = 1 + 8
	blobChunk        = 64 << 10         // bytes that must be transferred within chunkTimeout
	blobAckTimeout   = 30 * time.Second // for the receiver's fsync after a push
	blobLimit        = 16               // concurrent exchanges per peer
)

// Operations.
const (
	pushBlob = 'P'
	pullBlob = 'G'
	hasBlob  = 'H'
)

// Response statuses.
const (
	blobOK           = 1 // the file is stored
	blobSend         = 2
	blobMissing      = 3
	blobFull         = 4
	blobTooLarge     = 5
	blobHashMismatch = 6
	blobBusy         = 7
	blobFailed       = 8
	blobUnknown      = 9 // unsupported version or operation
)

// ErrRefused means that the other node refused or failed to do what was asked.
var ErrRefused = errors.New("peer: refused")

// statusError converts the last status to an error, which is nil for blobOK.
func (x *exchange) statusError() error {
	switch x.status {
	case blobOK:
		return nil
	case blobMissing:
		return fmt.Errorf("node %s: %w", x.to, blob.ErrNotFound)
	case blobFull:
		return fmt.Errorf("%w: node %s has no disk space for files", ErrRefused, x.to)
	case blobTooLarge:
		return fmt.Errorf("%w: the file is larger than node %s accepts", ErrRefused, x.to)
	case blobHashMismatch:
		return fmt.Errorf("%w: at node %s: %w", ErrRefused, x.to, blob.ErrDamaged)
	case blobBusy:
		return fmt.Errorf("%w: node %s is busy with other files", ErrRefused, x.to)
	case blobUnknown:
		return fmt.Errorf("%w: node %s doesn't support this request; upgrade it", ErrRefused, x.to)
	}
	return fmt.Errorf("%w: node %s answered %d", ErrRefused, x.to, x.status)
}

// PushBlob sends one of this node's files to another node. When it returns nil, the file is on the
// disk there.
func (p *Port) PushBlob(ctx context.Context, to string, h blob.Hash) error {
	f, size, err := p.cfg.Blobs.Get(h)
	if err != nil {
		return err
	}
	defer f.Close()

	x, err := p.requestBlob(ctx, to, pushBlob, h, uint64(size))
	if err != nil {
		return err
	}
	defer x.Close()

	if x.status == blobSend {
		if _, err := copyChunks(x, f); err != nil {
			return x.wrapError(err)
		}
		if err := x.awaitResponse(blobAckTimeout); err != nil {
			return err
		}
	}

	return x.statusError()
}

// copyChunks copies a file in pieces of blobChunk.
func copyChunks(to io.Writer, from io.Reader) (int64, error) {
	// Hide the file's WriteTo, which would ignore the buffer.
	return io.CopyBuffer(to, struct{ io.Reader }{from}, make([]byte, blobChunk))
}

// PullBlob opens a file on another node at an offset and returns its total size. The content is not
// verified. Reads fail once ctx is done or the connection breaks.
func (p *Port) PullBlob(ctx context.Context, to string, h blob.Hash, offset int64) (io.ReadCloser, int64, error) {
	x, err := p.requestBlob(ctx, to, pullBlob, h, uint64(offset))
	if err != nil {
		return nil, 0, err
	}

	err = x.statusError()
	if err == nil && x.size < offset {
		err = fmt.Errorf("%w: node %s says that the file has %d bytes", ErrRefused, to, x.size)
	}
	if err != nil {
		x.Close()
		return nil, 0, err
	}

	x.remaining = x.size - offset
	return x, x.size, nil
}

// HasBlob asks another node whether it has a file, and returns its size there.
func (p *Port) HasBlob(ctx context.Context, to string, h blob.Hash) (int64, bool, error) {
	x, err := p.requestBlob(ctx, to, hasBlob, h, 0)
	if err != nil {
		return 0, false, err
	}
	defer x.Close()

	if x.status == blobMissing {
		return 0, false, nil
	}
	return x.size, x.status == blobOK, x.statusError()
}

// exchange is the client side of one blob or conversion request.
type exchange struct {
	pacedConn
	ctx  context.Context
	stop func() // ends ctx
	to   string

	status    byte  // from the last response
	size      int64 // size of the remote file
	remaining int64 // bytes left to pull
}

// requestBlob connects to another node, sends a request and waits for the answer.
func (p *Port) requestBlob(ctx context.Context, to string, op byte, h blob.Hash, sizeOrOffset uint64) (*exchange, error) {
	request := append([]byte{blobVersion, op}, h[:]...)
	x, err := p.beginExchange(ctx, to, blobByte, binary.BigEndian.AppendUint64(request, sizeOrOffset))
	if err != nil {
		return nil, err
	}

	if err := x.awaitResponse(p.chunkTimeout); err != nil {
		x.Close()
		return nil, err
	}
	return x, nil
}

// beginExchange connects to another node and sends a request. The exchange ends with ctx or the port.
func (p *Port) beginExchange(ctx context.Context, to string, purpose byte, request []byte) (*exchange, error) {
	ctx, cancel := context.WithCancel(ctx)
	unhook := context.AfterFunc(p.ctx, cancel)
	x := &exchange{ctx: ctx, to: to, stop: func() {
		unhook()
		cancel()
	}}

	conn, err := p.dial(ctx, to, purpose)
	if err != nil {
		x.stop()
		return nil, err
	}

	x.pacedConn = pacedConn{Conn: conn, timeout: p.chunkTimeout}
	context.AfterFunc(ctx, func() { hangUp(conn) })
	if _, err := x.Write(request); err != nil {
		err = x.wrapError(err)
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

// wrapError adds the node's ID to err, preferring the context's error.
func (x *exchange) wrapError(err error) error {
	if x.ctx.Err() != nil {
		err = x.ctx.Err()
	}
	return fmt.Errorf("node %s: %w", x.to, err)
}

// awaitResponse reads the peer's next response.
func (x *exchange) awaitResponse(within time.Duration) error {
	err := x.SetReadDeadline(time.Now().Add(within))
	if err == nil {
		x.status, x.size, err = readBlobResponse(x.Conn)
	}
	if err != nil {
		return x.wrapError(err)
	}
	return nil
}

func readBlobResponse(r io.Reader) (byte, int64, error) {
	var b [blobResponseSize]byte
	if _, err := io.ReadFull(r, b[:]); err != nil {
		return 0, 0, err
	}

	if b[0] == 'R' { // a frame
		return 0, 0, readRefusal(io.MultiReader(bytes.NewReader(b[:]), r), errBadBlobResponse)
	}

	size := binary.BigEndian.Uint64(b[1:])
	if size > blob.MaxSize {
		return 0, 0, errBadBlobResponse
	}
	return b[0], int64(size), nil
}

var errBadBlobResponse = errors.New("invalid file response")

// Read returns the content of a file that is pulled.
func (x *exchange) Read(b []byte) (int, error) {
	if x.remaining <= 0 {
		return 0, io.EOF
	}

	n, err := x.pacedConn.Read(b[:min(int64(len(b)), x.remaining)])
	x.remaining -= int64(n)
	if errors.Is(err, io.EOF) && x.remaining > 0 {
		err = io.ErrUnexpectedEOF
	}
	if err != nil && x.remaining > 0 {
		return n, x.wrapError(err)
	}

	return n, nil
}

// pacedConn sets a deadline for each 64 KiB, so that a peer cannot hold the connection open by
// trickling bytes.
type pacedConn struct {
	net.Conn
	timeout time.Duration
	left    int // bytes to read before the deadline is renewed
}

// Read reads at most a chunk.
func (c *pacedConn) Read(b []byte) (int, error) {
	if c.left <= 0 {
		if err := c.SetReadDeadline(time.Now().Add(c.timeout)); err != nil {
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
		if err := c.SetWriteDeadline(time.Now().Add(c.timeout)); err != nil {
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

// serveBlob handles one blob request.
func (p *Port) serveBlob(raw net.Conn, from string) {
	conn := &pacedConn{Conn: raw, timeout: p.chunkTimeout}
	var q [blobRequestSize]byte
	if _, err := io.ReadFull(conn, q[:]); err != nil {
		return
	}

	conn.left = 0
	n := p.remote(from)
	if n == nil {
		p.writeBlobStatus(conn, blobBusy, 0)
		return
	}

	select {
	case n.blobSlots <- struct{}{}:
		defer func() { <-n.blobSlots }()
	default:
		p.writeBlobStatus(conn, blobBusy, 0)
		return
	}

	h := blob.Hash(q[2:34])
	sizeOrOffset := binary.BigEndian.Uint64(q[34:])
	if q[0] != blobVersion {
		q[1] = 0
	}

	switch q[1] {
	case pushBlob:
		p.receiveBlob(conn, from, h, sizeOrOffset)
	case pullBlob:
		p.sendBlob(conn, h, sizeOrOffset)
	case hasBlob:
		if size, ok := p.cfg.Blobs.Has(h); ok {
			p.writeBlobStatus(conn, blobOK, size)
		} else {
			p.writeBlobStatus(conn, blobMissing, 0)
		}
	default:
		p.writeBlobStatus(conn, blobUnknown, 0)
	}
}

func (p *Port) writeBlobStatus(conn *pacedConn, v byte, size int64) {
	if _, err := conn.Write(binary.BigEndian.AppendUint64([]byte{v}, uint64(size))); err != nil {
		p.cfg.Log.Debug("respond to peer file request", "err", err)
	}
}

// receiveBlob stores a file that another node pushes. One that is here already isn't sent again.
func (p *Port) receiveBlob(conn *pacedConn, from string, h blob.Hash, size uint64) {
	if size > blob.MaxSize {
		p.writeBlobStatus(conn, blobTooLarge, 0)
		return
	}

	ref := blob.Ref{Hash: h, Size: int64(size)}
	if has, ok := p.cfg.Blobs.Has(h); ok && has == ref.Size && p.cfg.Blobs.Pin(h) == nil {
		p.writeBlobStatus(conn, blobOK, has)
		return
	}

	p.writeBlobStatus(conn, blobSend, 0)
	err := p.cfg.Blobs.PutRef(p.ctx, ref, io.LimitReader(conn, ref.Size))
	switch {
	case err == nil:
		p.writeBlobStatus(conn, blobOK, ref.Size)
		return
	case errors.Is(err, blob.ErrFull):
		p.writeBlobStatus(conn, blobFull, 0)
	case errors.Is(err, blob.ErrDamaged):
		p.writeBlobStatus(conn, blobHashMismatch, 0)
	default:
		p.writeBlobStatus(conn, blobFailed, 0)
	}

	if p.ctx.Err() == nil {
		p.cfg.Log.Warn("receive file from peer", "node", from, "file", h.String(), "err", err)
	}
}

// sendBlob sends a file to another node, from an offset on.
func (p *Port) sendBlob(conn *pacedConn, h blob.Hash, offset uint64) {
	f, size, err := p.cfg.Blobs.Get(h)
	if err != nil {
		p.writeBlobStatus(conn, blobMissing, 0)
		return
	}
	defer f.Close()

	if offset > uint64(size) {
		p.writeBlobStatus(conn, blobFailed, 0)
		return
	}
	if _, err := f.Seek(int64(offset), io.SeekStart); err != nil {
		p.writeBlobStatus(conn, blobFailed, 0)
		return
	}

	p.writeBlobStatus(conn, blobOK, size)
	_, err = copyChunks(conn, f)
	if err != nil && p.ctx.Err() == nil {
		p.cfg.Log.Debug("send file to peer", "file", h.String(), "err", err)
	}
}
