// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"fmt"
	"image"
	_ "image/gif" // these three register embeddableTypes with image.DecodeConfig
	_ "image/jpeg"
	_ "image/png"
	"slices"
	"strings"
)

// embeddableTypes are the image formats that all common email clients display.
var embeddableTypes = []string{"image/png", "image/jpeg", "image/gif"}

// EmbedPicture makes the named file an inline part, and returns its URL for use in HTML (RFC 2392).
// It returns "" if Files has no such image. Boundary must be set.
func (d Draft) EmbedPicture(name string) string {
	for i, f := range d.Files {
		if f.Name == name && slices.Contains(embeddableTypes, f.Type) {
			d.Files[i].contentID = fmt.Sprintf("%d.%s@refdesk", i+1, d.Boundary)
			return "cid:" + d.Files[i].contentID
		}
	}
	return ""
}

func (d Draft) splitFiles() (embedded, attached []File) {
	for _, f := range d.Files {
		if f.contentID != "" && d.HTML != "" {
			embedded = append(embedded, f)
		} else {
			attached = append(attached, f)
		}
	}
	return embedded, attached
}

// maxPictureWidth is the width in pixels at which a large picture is shown.
const maxPictureWidth = 600

// withPictureWidths gives embedded pictures a width attribute. Classic Outlook ignores max-width, and
// would show a screenshot at its full size.
func withPictureWidths(html string, pictures []File) string {
	for _, f := range pictures {
		width := maxPictureWidth
		if f.Width > 0 {
			width = min(width, f.Width)
		} else if size, _, err := image.DecodeConfig(bytes.NewReader(f.Data)); err == nil {
			width = min(width, size.Width)
		}

		src := `src="cid:` + f.contentID + `"`
		html = strings.ReplaceAll(html, src, fmt.Sprintf(`%s width="%d"`, src, width))
	}
	return html
}

// related writes the body and, as multipart/related (RFC 2387), any pictures embedded in it.
func (w *composer) related(d Draft, pictures []File) {
	if len(pictures) == 0 {
		w.text(d)
		return
	}

	d.HTML = withPictureWidths(d.HTML, pictures)
	boundary := "related" + d.Boundary
	w.field("Content-Type", "multipart/related; type=\"multipart/alternative\";\r\n boundary=\""+boundary+`"`)
	w.b.WriteString("\r\n--" + boundary + "\r\n")
	w.text(d)
	for _, f := range pictures {
		w.b.WriteString("\r\n--" + boundary + "\r\n")
		w.file(f)
	}
	w.b.WriteString("\r\n--" + boundary + "--\r\n")
}
