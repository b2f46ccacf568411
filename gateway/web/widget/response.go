// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"net/http"
	"time"
)

// chunkSize is how many bytes a chunkedResponse buffers before it sends them.
const chunkSize = 32 << 10

// chunkedResponse writes a 200 response of any length in bounded memory. Until the first chunk is
// sent, an error can still be answered with a problem.
type chunkedResponse struct {
	w           http.ResponseWriter
	contentType string
	buf         bytes.Buffer
	started     bool
}

// Write implements io.Writer.
func (c *chunkedResponse) Write(b []byte) (int, error) {
	c.buf.Write(b)
	if c.buf.Len() < chunkSize {
		return len(b), nil
	}
	return len(b), c.flush()
}

func (c *chunkedResponse) flush() error {
	if !c.started {
		c.started = true
		c.w.Header().Set("Content-Type", c.contentType)
		c.w.Header().Set("Cache-Control", "no-store")
	}

	// Ignore errors: httptest.ResponseRecorder does not support deadlines.
	_ = http.NewResponseController(c.w).SetWriteDeadline(time.Now().Add(chunkWriteTimeout))
	_, err := c.buf.WriteTo(c.w)
	return err
}

// finish completes the response if err is nil, and returns err if nothing was sent yet. Otherwise
// it aborts the handler, so that the client can't mistake a part for the whole.
func (c *chunkedResponse) finish(err error) error {
	switch {
	case err == nil:
		_ = c.flush() // an error means that the client has gone
	case c.started:
		panic(http.ErrAbortHandler)
	}
	return err
}
