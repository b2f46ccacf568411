// SPDX-License-Identifier: Apache-2.0

package socket

import (
	"bufio"
	"bytes"
	"io"
	"net"
	"net/http"
)

// bufferSize is the size of a socket's read and write buffers in bytes. The buffers of net/http are eight times as large,
// which adds up for thousands of idle sockets.
const bufferSize = 512

// hijacker hands the connection of a request over with small buffers, and remembers it.
type hijacker struct {
	http.ResponseWriter
	conn net.Conn
}

// Hijack implements http.Hijacker. The reader begins with what the server has read ahead.
func (h *hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, rw, err := http.NewResponseController(h.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}
	h.conn = conn
	ahead, _ := rw.Peek(rw.Reader.Buffered()) // what is buffered can't fail to be read
	rd := bufio.NewReaderSize(io.MultiReader(bytes.NewReader(bytes.Clone(ahead)), conn), max(bufferSize, len(ahead)))
	_, _ = rd.Peek(len(ahead))
	return conn, bufio.NewReadWriter(rd, bufio.NewWriterSize(conn, bufferSize)), nil
}
