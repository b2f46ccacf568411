// SPDX-License-Identifier: Apache-2.0

package web

// HTTP/2 framing (RFC 9113 §3.4, §4.1, §6.2 and §6.10).
const (
	prefaceLen        = 24
	frameHeaderLen    = 9
	frameHeaders      = 0x1
	frameContinuation = 0x9
	flagEndHeaders    = 0x4

	// maxFrame is the protocol's default and minimum. A connection keeps a buffer as large as its
	// largest frame, and net/http would accept 1 MiB.
	maxFrame = 16 << 10
)

// frameScanner finds the header blocks in the bytes that an HTTP/2 client sends, because net/http
// has no hook for them. It validates nothing: the server closes a connection that breaks the framing.
type frameScanner struct {
	notify func(reading bool) // true in a header block; false at its end, and after the preface

	header     [frameHeaderLen]byte
	filled     int  // bytes in header
	remaining  int  // bytes left of the preface or of the current frame's payload
	endsHeader bool // those bytes complete the preface or a header block
}

func newFrameScanner(notify func(reading bool)) *frameScanner {
	return &frameScanner{notify: notify, remaining: prefaceLen, endsHeader: true}
}

// scan consumes the next bytes of the connection.
func (s *frameScanner) scan(p []byte) {
	for len(p) > 0 {
		if s.remaining > 0 {
			n := min(s.remaining, len(p))
			s.remaining -= n
			p = p[n:]
		} else {
			n := copy(s.header[s.filled:], p)
			s.filled += n
			p = p[n:]
			if s.filled == frameHeaderLen {
				s.startFrame()
			}
		}

		if s.remaining == 0 && s.endsHeader {
			s.endsHeader = false
			s.notify(false)
		}
	}
}

// startFrame interprets a complete frame header.
func (s *frameScanner) startFrame() {
	kind := s.header[3]
	flags := s.header[4]
	s.filled = 0
	s.remaining = int(s.header[0])<<16 | int(s.header[1])<<8 | int(s.header[2])
	s.endsHeader = (kind == frameHeaders || kind == frameContinuation) && flags&flagEndHeaders != 0

	if kind == frameHeaders {
		s.notify(true)
	}
}
