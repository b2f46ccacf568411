// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"refdesk/cluster/wire"
)

// A conversion connection carries one exchange. The client sends one byte, which names its request.
// The response is a refusal frame, or
//
//	responseOK (1) · size (8, big-endian) · content
const (
	positionRequest = 'P'
	copyRequest     = 'C'
	responseOK      = 1

	maxPositionSize = 4 << 10
	copyTimeout     = 30 * time.Minute // for the other node to copy its database
)

// Conversion answers the requests with which nodes convert old data; see package convert. Its
// methods are called concurrently.
type Conversion interface {
	// Position returns the node's encoded position.
	Position() ([]byte, error)
	// Copy returns a consistent copy of the node's database, and its size.
	Copy() (io.ReadCloser, int64, error)
}

// AskPosition returns another node's encoded position. Releases without conversions refuse.
func (p *Port) AskPosition(ctx context.Context, to string) ([]byte, error) {
	x, err := p.requestConversion(ctx, to, positionRequest, p.handshakeTimeout)
	if err != nil {
		return nil, err
	}
	defer x.Close()

	return io.ReadAll(io.LimitReader(x, maxPositionSize))
}

// PullCopy opens a copy of another node's database, and returns its size. Reads fail once ctx is done
// or the connection breaks.
func (p *Port) PullCopy(ctx context.Context, to string) (io.ReadCloser, int64, error) {
	x, err := p.requestConversion(ctx, to, copyRequest, copyTimeout)
	if err != nil {
		return nil, 0, err
	}
	return x, x.remaining, nil
}

// requestConversion sends a request, and waits for the start of the response.
func (p *Port) requestConversion(ctx context.Context, to string, request byte, within time.Duration) (*exchange, error) {
	x, err := p.beginExchange(ctx, to, conversionByte, []byte{request})
	if err != nil {
		return nil, err
	}

	var header [9]byte
	if err = x.SetReadDeadline(time.Now().Add(within)); err == nil {
		_, err = io.ReadFull(x.Conn, header[:])
	}
	if err == nil && header[0] != responseOK {
		err = readRefusal(io.MultiReader(bytes.NewReader(header[:]), x.Conn), errors.New("invalid conversion response"))
	}
	if err != nil {
		err = x.wrapError(err)
		x.Close()
		return nil, err
	}

	x.remaining = int64(binary.BigEndian.Uint64(header[1:]))
	return x, nil
}

// readRefusal returns the error that a refusal frame stands for, and invalid for anything else.
func readRefusal(r io.Reader, invalid error) error {
	kind, why, err := wire.Read(r)
	if err != nil || kind != wire.RefusalKind {
		return errors.Join(err, invalid)
	}
	return fmt.Errorf("%w: %.200q", ErrRefused, why)
}

// serveConversion handles one request.
func (p *Port) serveConversion(raw *tls.Conn) error {
	conn := &pacedConn{Conn: raw, timeout: p.chunkTimeout}
	var request [1]byte
	if _, err := io.ReadFull(conn, request[:]); err != nil {
		return err
	}

	content, size, err := p.conversionResponse(request[0])
	if err != nil {
		p.refuse(raw, err.Error())
		return err
	}
	defer content.Close()

	if _, err := conn.Write(binary.BigEndian.AppendUint64([]byte{responseOK}, uint64(size))); err != nil {
		return err
	}
	_, err = copyChunks(conn, content)
	return err
}

func (p *Port) conversionResponse(request byte) (io.ReadCloser, int64, error) {
	switch request {
	case positionRequest:
		position, err := p.cfg.Conversion.Position()
		return io.NopCloser(bytes.NewReader(position)), int64(len(position)), err
	case copyRequest:
		return p.cfg.Conversion.Copy()
	}
	return nil, 0, errors.New("this node doesn't support the request; upgrade it")
}
