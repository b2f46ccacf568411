// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"bufio"
	"context"
	"crypto/tls"
	"net"
	"sync"
	"time"

	"refdesk/cluster/wire"
)

// frameBuffer is how many bytes of frames are read or written at a time.
const frameBuffer = 32 << 10

// frameHandler handles a frame that has arrived. ctx ends with the connection, and an error ends
// the connection.
type frameHandler func(ctx context.Context, kind wire.Kind, payload []byte) error

// exchangeFrames writes first (optional) and the frames from out, and passes incoming frames to
// handle in order. When either direction fails or ctx is done, it closes the connection and returns
// the cause.
func exchangeFrames(ctx context.Context, conn net.Conn, first []byte, out <-chan []byte, handle frameHandler) error {
	ctx, cancel := context.WithCancelCause(ctx)
	var running sync.WaitGroup
	running.Go(func() { cancel(writeFrames(ctx, conn, first, out)) })
	running.Go(func() { cancel(readFrames(ctx, conn, handle)) })
	<-ctx.Done()
	hangUp(conn)
	running.Wait()
	return context.Cause(ctx)
}

// hangUp closes the underlying TCP connection, because tls.Conn.Close can block on an unresponsive
// peer.
func hangUp(conn net.Conn) {
	if c, ok := conn.(*tls.Conn); ok {
		conn = c.NetConn()
	}
	conn.Close()
}

func readFrames(ctx context.Context, conn net.Conn, handle frameHandler) error {
	r := bufio.NewReaderSize(conn, frameBuffer)
	for {
		kind, payload, err := wire.Read(r)
		if err == nil {
			err = handle(ctx, kind, payload)
		}
		if err != nil {
			return err
		}
	}
}

// writeFrames writes next and then frames as they come, flushing when none is left. It returns when
// ctx ends or a write fails.
func writeFrames(ctx context.Context, conn net.Conn, next []byte, frames <-chan []byte) error {
	w := bufio.NewWriterSize(conn, frameBuffer)
	for {
		err := conn.SetWriteDeadline(time.Now().Add(writeTimeout))
		if err == nil {
			_, err = w.Write(next)
		}
		if err == nil && len(frames) == 0 {
			err = w.Flush()
		}
		if err != nil {
			return err
		}

		select {
		case next = <-frames:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// queue sends frame on out unless ctx is done first.
func queue(ctx context.Context, out chan<- []byte, frame []byte) {
	select {
	case out <- frame:
	case <-ctx.Done():
	}
}

// discard drops the frames that wait to be written.
func discard(frames <-chan []byte) {
	for len(frames) > 0 {
		<-frames
	}
}
