// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"bufio"
	"errors"
	"net"
	"slices"
)

// maxReplyLine keeps a line of a reply, with its CRLF, within go-smtp's limit of 2,000 bytes.
const maxReplyLine = 1990

// replyConn truncates the long lines of a server's replies. Microsoft 365 appends kilobytes of diagnostic
// data to a refusal, and go-smtp would report that like a broken connection.
type replyConn struct {
	net.Conn
	lines  *bufio.Reader
	unread []byte // the rest of the current line
}

func newReplyConn(conn net.Conn) *replyConn {
	return &replyConn{Conn: conn, lines: bufio.NewReaderSize(conn, maxReplyLine)}
}

// Read implements net.Conn.
func (c *replyConn) Read(p []byte) (int, error) {
	if len(c.unread) == 0 {
		line, err := c.readLine()
		if len(line) == 0 {
			return 0, err
		}
		c.unread = line // a connection that has failed will do so again
	}

	n := copy(p, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

// readLine consumes a whole line, and returns its start. The command's deadline limits an endless one.
func (c *replyConn) readLine() ([]byte, error) {
	line, err := c.lines.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		line = append(slices.Clone(line), '\n')
	}
	for errors.Is(err, bufio.ErrBufferFull) {
		_, err = c.lines.ReadSlice('\n')
	}
	return line, err
}
