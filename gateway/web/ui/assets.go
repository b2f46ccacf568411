// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"path"
	"strings"
	"sync"
	"time"
)

// asset is a static file, ready to be served.
type asset struct {
	data       []byte
	gzipped    func() []byte // compresses on first use
	mime, etag string
	hashed     bool // the name changes with the content
}

// mediaTypes are the types of assets by extension.
var mediaTypes = map[string]string{
	".js":          "text/javascript; charset=utf-8",
	".css":         "text/css; charset=utf-8",
	".svg":         "image/svg+xml",
	".png":         "image/png",
	".webmanifest": "application/manifest+json",
}

func newAsset(name string, data []byte, hashed bool) asset {
	sum := sha256.Sum256(data)
	a := asset{data: data, hashed: hashed, etag: base64.RawURLEncoding.EncodeToString(sum[:12])}
	a.mime = cmp.Or(mediaTypes[path.Ext(name)], "application/octet-stream")
	a.gzipped = sync.OnceValue(func() []byte { return compress(data) })
	return a
}

// compress returns data in gzip format, or nil if that is no smaller.
func compress(data []byte) []byte {
	var buf bytes.Buffer

	// The level is valid, and writing to memory doesn't fail.
	z, _ := gzip.NewWriterLevel(&buf, gzip.BestCompression)
	_, _ = z.Write(data)
	if z.Close() == nil && buf.Len() < len(data) {
		return buf.Bytes()
	}
	return nil
}

// Assets serves scripts and styles. Files with a hash in their name may be cached for a year, the
// others for five minutes.
func (p *Pages) Assets() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a, ok := p.latest().assets[r.URL.Path]
		if !ok {
			http.NotFound(w, r)
			return
		}

		if a.hashed {
			a.serve(w, r, "public, max-age=31536000, immutable")
		} else {
			a.serve(w, r, "public, max-age=300")
		}
	})
}

// serve writes the asset, or 304 if the client has it.
func (a asset) serve(w http.ResponseWriter, r *http.Request, cacheControl string) {
	h := w.Header()
	h.Set("Content-Type", a.mime)
	h.Set("Cache-Control", cacheControl)

	// Other sites load the widget's script. Pages with a Cross-Origin-Embedder-Policy need the
	// first header, and ES modules need CORS.
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	h.Set("Access-Control-Allow-Origin", "*")

	if strings.HasPrefix(a.mime, "text/javascript") {
		// These headers are meant for documents. The CSP lists every node, and would add a
		// quarter to the size of the widget's script.
		h.Del("Content-Security-Policy")
		h.Del("Permissions-Policy")
	}

	data := a.data
	tag := a.etag
	h.Add("Vary", "Accept-Encoding")
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") && a.gzipped() != nil {
		h.Set("Content-Encoding", "gzip")
		data = a.gzipped()
		tag = a.etag + "-gz"
	}

	h.Set("ETag", `"`+tag+`"`)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(data))
}
