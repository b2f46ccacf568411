// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"fmt"
	"net"
	"time"
)

// Timeouts from RFC 5321 §4.5.3.2. Shorter ones cause duplicates, because the server may still
// deliver a message that we then resend.
const (
	commandTimeout = 5 * time.Minute  // for the greeting, EHLO, MAIL and RCPT
	dataTimeout    = 2 * time.Minute  // for the reply to DATA
	blockTimeout   = 3 * time.Minute  // for writing each data block
	dotTimeout     = 10 * time.Minute // for the reply to the final dot
)

// Timeouts that the RFC does not specify.
const (
	noopTimeout = 10 * time.Second // for probing an idle connection
	quitTimeout = 2 * time.Second
)

// blockConn sets a new write deadline for each Write.
type blockConn struct{ net.Conn }

// Write implements net.Conn.
func (c blockConn) Write(p []byte) (int, error) {
	if err := c.SetWriteDeadline(time.Now().Add(blockTimeout)); err != nil {
		return 0, fmt.Errorf("set write deadline: %w", err)
	}
	return c.Conn.Write(p)
}
