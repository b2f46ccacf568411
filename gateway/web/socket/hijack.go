// SPDX-License-Identifier: Apache-2.0

package socket

import (
	"bufio"
	"bytes"
	"io"
	"net"
	"net/http"
)

// bufferSize is the size of a socket's read and write buffers in bytes. The buffers of net/http are
// eight times as large, which adds up for thousands of idle sockets.
const bufferSize = 512

// hijacker wraps a ResponseWriter to shrink the hijacked connection's buffers and expose its
// net.Conn.
type hijacker struct {
	http.ResponseWriter
	conn net.Conn
}

// Hijack implements http.Hijacker. It preserves bytes that the server has already buffered.
func (h *hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, rw, err := http.NewResponseController(h.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}

	h.conn = conn
	ahead, _ := rw.Peek(rw.Reader.Buffered()) // peeking at buffered bytes cannot fail
	rd := bufio.NewReaderSize(io.MultiReader(bytes.NewReader(bytes.Clone(ahead)), conn), max(bufferSize, len(ahead)))
	_, _ = rd.Peek(len(ahead))
	return conn, bufio.NewReadWriter(rd, bufio.NewWriterSize(conn, bufferSize)), nil
}
