// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"compress/gzip"
	"net/http"
	"strings"
	"sync"
)

// leastCompressed is the size in bytes from which compression is worth its while.
const leastCompressed = 512

var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// compressible marks an answer that may be compressed.
type compressible struct{ http.ResponseWriter }

// public is for answers that anybody can get. Only these are compressed: where a secret stands beside a text that somebody else can choose,
// the compressed size gives it away.
func public(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		w.Header().Add("Vary", "Accept-Encoding")
		if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
			w = compressible{w}
		}
		return h(w, r)
	}
}

// send writes a whole answer of a media type. Errors of writing are ignored: the client has gone.
func send(w http.ResponseWriter, status int, kind string, body []byte) {
	w.Header().Set("Content-Type", kind)
	if _, ok := w.(compressible); !ok || len(body) < leastCompressed {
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
