// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"compress/gzip"
	"net/http"
	"strings"
	"sync"
)

// minCompressSize is the smallest response worth compressing, in bytes.
const minCompressSize = 512

var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// compressible marks a response that writeResponse may gzip.
type compressible struct{ http.ResponseWriter }

// withGzip enables compression. Use it only for public responses: compressing a secret together
// with attacker-controlled text leaks it through the size (BREACH).
func withGzip(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		w.Header().Add("Vary", "Accept-Encoding")
		if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
			w = compressible{w}
		}
		return h(w, r)
	}
}

// writeResponse writes a complete response. It ignores write errors, which mean that the client
// disconnected.
func writeResponse(w http.ResponseWriter, status int, contentType string, body []byte) {
	w.Header().Set("Content-Type", contentType)
	if _, ok := w.(compressible); !ok || len(body) < minCompressSize {
		w.WriteHeader(status)
		_, _ = w.Write(body)
		return
	}

	w.Header().Set("Content-Encoding", "gzip")
	w.WriteHeader(status)
	z, _ := compressors.Get().(*gzip.Writer)
	defer compressors.Put(z)

	z.Reset(w)
	_, _ = z.Write(body)
	_ = z.Close()
}
