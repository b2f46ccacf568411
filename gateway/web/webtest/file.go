// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/color"
	"image/png"
	"strconv"
	"strings"
)

// Picture returns a PNG of some hills, width pixels wide.
func Picture(width int) []byte {
	img := image.NewRGBA(image.Rect(0, 0, width, width*2/3))
	for y := range img.Rect.Dy() {
		for x := range width {
			c := color.RGBA{0xa8, 0xc8, 0xdc, 0xff}
			for i, top := range []int{img.Rect.Dy() / 3, img.Rect.Dy() / 2} {
				if d := x - width*(1+i)/3; y > top+d*d*2/width {
					c = color.RGBA{0x5c + uint8(i)*0x10, 0x8c - uint8(i)*0x18, 0x64, 0xff}
				}
			}
			img.SetRGBA(x, y, c)
		}
	}

	var b bytes.Buffer
	if err := png.Encode(&b, img); err != nil {
		panic(err) // writing to a buffer cannot fail
	}
	return b.Bytes()
}

// Files returns a JavaScript expression that builds a DataTransfer from name-content pairs. Names
// ending in .png get the type image/png.
func Files(pairs ...string) string {
	var b strings.Builder
	b.WriteString("(() => { const d = new DataTransfer();")
	for i := 0; i+1 < len(pairs); i += 2 {
		kind := ""
		if strings.HasSuffix(pairs[i], ".png") {
			kind = "image/png"
		}
		content := base64.StdEncoding.EncodeToString([]byte(pairs[i+1]))
		b.WriteString(`d.items.add(new File([Uint8Array.from(atob("` + content +
			`"), (c) => c.charCodeAt(0))], ` + strconv.Quote(pairs[i]) + `, {type: "` + kind + `"}));`)
	}

	return b.String() + " return d })()"
}
