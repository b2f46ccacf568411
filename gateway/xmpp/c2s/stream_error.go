// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"errors"
	"net"
	"os"

	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// withText returns e with an English description.
func withText(e stream.Error, text string) stream.Error {
	e.Text = []struct{ Lang, Value string }{{"en", text}}
	return e
}

// appendEnd appends the stream error e, unless it is nil, and the closing stream tag.
func appendEnd(data []byte, e *stream.Error) []byte {
	if e != nil {
		data = element.AppendXML(data, xmpp.Marshal(e), xmpp.NSClient)
	}
	return append(data, "</stream:stream>"...)
}

// toStreamError maps err to a stream error (RFC 6120 §4.9.3). ok is false if the connection is
// broken, so that no error can be sent.
func toStreamError(err error) (e stream.Error, ok bool) {
	if e, ok := errors.AsType[stream.Error](err); ok {
		return e, true
	}
	if xmlErr, ok := errors.AsType[*element.Error](err); ok {
		return withText(stream.Error{Err: string(xmlErr.Kind)}, xmlErr.Reason), true
	}

	netErr, ok := errors.AsType[net.Error](err)
	if (ok && netErr.Timeout()) || errors.Is(err, os.ErrDeadlineExceeded) {
		return stream.ConnectionTimeout, true
	}
	return stream.Error{}, false
}
