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

// IsPicture reports whether mediaType is a raster image, which is safe to display inline.
func IsPicture(mediaType string) bool {
	return slices.Contains([]string{"image/png", "image/jpeg", "image/gif", "image/webp"}, mediaType)
}

// TypeOf detects the media type of a file by its first bytes. The extension of its name only
// decides between types with the same signature.
func TypeOf(head []byte, name string) string {
	mediaType, _, _ := strings.Cut(http.DetectContentType(head), ";")
	return cmp.Or(typesByExtension()[mediaType][strings.ToLower(path.Ext(name))], mediaType)
}

// typesByExtension returns the types that share a signature: by detected type, then by file name
// extension.
func typesByExtension() map[string]map[string]string {
	const office = "application/vnd.openxmlformats-officedocument."
	const open = "application/vnd.oasis.opendocument."
	return map[string]map[string]string{
		"application/zip": {
			".docx": office + "wordprocessingml.document",
			".xlsx": office + "spreadsheetml.sheet",
			".pptx": office + "presentationml.presentation",
			".odt":  open + "text",
			".ods":  open + "spreadsheet",
			".odp":  open + "presentation",
			".epub": "application/epub+zip",
		},
		"text/plain": {
			".csv": "text/csv",
			".md":  "text/markdown",
			".ris": "application/x-research-info-systems",
			".bib": "application/x-bibtex",
		},
		"application/octet-stream": {
			".doc":  "application/msword",
			".xls":  "application/vnd.ms-excel",
			".heic": "image/heic",
			".heif": "image/heif",
			".avif": "image/avif",
			".mov":  "video/quicktime",
		},
	}
}

// inertType returns the Content-Type to serve a file with. Types that a browser could execute
// become application/octet-stream.
func inertType(mediaType string) string {
	for _, word := range []string{"html", "xml", "svg", "script", "css", "wasm", "shockwave"} {
		if strings.Contains(mediaType, word) && !strings.HasPrefix(mediaType, "application/vnd.openxmlformats-") {
			return "application/octet-stream"
		}
	}

	if _, _, err := mime.ParseMediaType(mediaType); err != nil {
		return "application/octet-stream"
	}
	return mediaType
}

// disposition returns a Content-Disposition header (RFC 6266) with an ASCII filename, plus
// filename* (RFC 8187) if the ASCII form is lossy.
func disposition(dispositionType, name string) string {
	plain := strings.Map(func(r rune) rune {
		if r < ' ' || r > '~' || strings.ContainsRune(`"\%`, r) {
			return '_'
		}
		return r
	}, name)

	out := dispositionType + `; filename="` + plain + `"`
	if plain != name {
		out += "; filename*=UTF-8''" + strings.ReplaceAll(url.QueryEscape(name), "+", "%20")
	}
	return out
}
