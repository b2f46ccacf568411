// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// The DKIM library holds the header and any run of empty lines in memory, the latter once for each
// signature, and takes quadratic time to unfold the header.
const (
	maxDKIMHeaderBytes = 128 << 10
	maxDKIMHeaderLines = 2000
	maxDKIMBlankBytes  = 64 << 10
)

// withinDKIMLimits reports whether a message's signatures are cheap enough to verify. Other messages
// count as unsigned.
func withinDKIMLimits(message io.Reader) bool {
	r := bufio.NewReader(message)
	inHeader := true
	lineStart := true

	var headerBytes, headerLines, blankBytes int
	for headerBytes <= maxDKIMHeaderBytes && headerLines <= maxDKIMHeaderLines && blankBytes <= maxDKIMBlankBytes {
		line, err := r.ReadSlice('\n')
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return errors.Is(err, io.EOF)
		}

		switch {
		case inHeader:
			headerBytes += len(line)
			headerLines++
			inHeader = !lineStart || string(line) != "\r\n"
		case len(bytes.TrimSpace(line)) == 0:
			blankBytes += len(line)
		default:
			blankBytes = 0
		}
		lineStart = err == nil
	}
	return false
}
