// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"math"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

const lengthPattern = `\s*(\d{0,5}\.?\d+)(px|pt|in|cm|mm|)\s*`

var (
	widthAttribute = lazyregexp.New(`^` + lengthPattern + `$`)
	widthProperty  = lazyregexp.New(`(?:^|;)\s*width\s*:` + lengthPattern + `(?:[;!]|$)`)

	// pixelsPerUnit has the absolute lengths of CSS.
	pixelsPerUnit = map[string]float64{"": 1, "px": 1, "pt": 96.0 / 72, "in": 96, "cm": 96 / 2.54, "mm": 96 / 25.4}
)

// PictureWidth returns the width in pixels that the HTML states where it first shows an attachment, up
// to the width at which Compose shows any. It returns 0 if there is none, or it is relative.
func (m *Message) PictureWidth(a mimeparse.Attachment) int {
	if a.ContentID == "" {
		return 0
	}

	for t := range tokens(m.HTML) {
		if t.DataAtom == atom.Img && strings.EqualFold(pictureID(t), a.ContentID) {
			return statedWidth(t)
		}
	}
	return 0
}

// statedWidth prefers the style to the attribute, as browsers do.
func statedWidth(img html.Token) int {
	length := widthProperty().FindStringSubmatch(strings.ToLower(attr(img, "style")))
	if length == nil {
		length = widthAttribute().FindStringSubmatch(strings.ToLower(attr(img, "width")))
	}
	if length == nil {
		return 0
	}

	number, _ := strconv.ParseFloat(length[1], 64) // out of range is +Inf
	return int(math.Round(min(number*pixelsPerUnit[length[2]], maxPictureWidth)))
}
