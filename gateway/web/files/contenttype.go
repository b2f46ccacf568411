// SPDX-License-Identifier: Apache-2.0

package files

import (
	"cmp"
	"mime"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
)

// sniffLen is how many bytes of a file are needed to detect its type.
const sniffLen = 512

// IsPicture reports whether a media type is that of a raster picture, which browsers can show without running anything.
func IsPicture(kind string) bool {
	return slices.Contains([]string{"image/png", "image/jpeg", "image/gif", "image/webp"}, kind)
}

// TypeOf detects the media type of a file by its first bytes. The extension of its name only decides between types with the same
// signature.
func TypeOf(head []byte, name string) string {
	kind, _, _ := strings.Cut(http.DetectContentType(head), ";")
	return cmp.Or(typesByExtension()[kind][strings.ToLower(path.Ext(name))], kind)
}

// typesByExtension returns the types that share a signature: by detected type, then by file name extension.
func typesByExtension() map[string]map[string]string {
	const office = "application/vnd.openxmlformats-officedocument."
	const open = "application/vnd.oasis.opendocument."
	return map[string]map[string]string{
		"application/zip": {
			".docx": office + "wordprocessingml.document", ".xlsx": office + "spreadsheetml.sheet", ".pptx": office + "presentationml.presentation",
			".odt": open + "text", ".ods": open + "spreadsheet", ".odp": open + "presentation", ".epub": "application/epub+zip",
		},
		"text/plain":               {".csv": "text/csv", ".md": "text/markdown", ".ris": "application/x-research-info-systems", ".bib": "application/x-bibtex"},
		"application/octet-stream": {".doc": "application/msword", ".xls": "application/vnd.ms-excel", ".heic": "image/heic", ".heif": "image/heif", ".avif": "image/avif", ".mov": "video/quicktime"},
	}
}

// inertType returns the type that a file is served with. If a browser could run it, that is application/octet-stream.
func inertType(kind string) string {
	for _, word := range []string{"html", "xml", "svg", "script", "css", "wasm", "shockwave"} {
		if strings.Contains(kind, word) && !strings.HasPrefix(kind, "application/vnd.openxmlformats-") {
			return "application/octet-stream"
		}
	}
	if _, _, err := mime.ParseMediaType(kind); err != nil {
		return "application/octet-stream"
	}
	return kind
}

// disposition returns a Content-Disposition header (RFC 6266) with the name in ASCII, and also encoded as RFC 8187 has it if
// that loses something.
func disposition(what, name string) string {
	plain := strings.Map(func(r rune) rune {
		if r < ' ' || r > '~' || strings.ContainsRune(`"\%`, r) {
			return '_'
		}
		return r
	}, name)
	out := what + `; filename="` + plain + `"`
	if plain != name {
		out += "; filename*=UTF-8''" + strings.ReplaceAll(url.QueryEscape(name), "+", "%20")
	}
	return out
}
