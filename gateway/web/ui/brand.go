// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"fmt"
	"strings"

	"github.com/lucasb-eyer/go-colorful"
)

// Brand is the library's name, colour and helpline on the patrons' pages.
type Brand struct {
	Name  string // "" shows nothing
	Site  string // the library's website, "" if unknown
	Color string // such as "#7a1f3d", "" = the desk's own

	Helpline string // where patrons in danger can turn, "" shows nothing
}

// Style returns the path of the style sheet with the library's colour, "" if it has none.
func (b Brand) Style() string {
	if BrandStyle(b.Color) == "" {
		return ""
	}
	return BrandPath + strings.TrimPrefix(b.Color, "#") + ".css"
}

// BrandPath begins the paths of the style sheets of colours: "/brand/7a1f3d.css".
const BrandPath = "/brand/"

// The backgrounds of the pages, as app.css has them: the accent has to be readable on each.
const (
	lightPaper = "#f1eee7"
	darkPaper  = "#20282b"
)

// leastContrast is the contrast that WCAG 2.2 requires for text at level AA.
const leastContrast = 4.5

// BrandStyle returns the style sheet that gives the patrons' pages a colour such as "#7a1f3d". If text in that colour would be
// hard to read in the light or the dark scheme, it uses a darker or lighter shade there. An invalid colour has no effect.
func BrandStyle(color string) string {
	c, err := colorful.Hex(color)
	if err != nil {
		return ""
	}
	black, white := colorful.Color{}, colorful.Color{R: 1, G: 1, B: 1}
	light, dark := readable(c, lightPaper, black), readable(c, darkPaper, white)
	rules := func(accent, further colorful.Color, on, soft string) string {
		return fmt.Sprintf(":root{--accent:%s;--accent-strong:%s;--on-accent:%s;--soft:%s}", accent.Hex(), accent.BlendLab(further, 0.2).Clamped().Hex(), on, soft)
	}
	return rules(light, black, "#ffffff", light.BlendLab(white, 0.86).Clamped().Hex()) +
		"@media screen and (prefers-color-scheme:dark){" + rules(dark, white, "#0c1214", dark.BlendLab(black, 0.72).Clamped().Hex()) + "}\n"
}

// readable moves a colour towards black or white until it can be read on a background.
func readable(c colorful.Color, background string, towards colorful.Color) colorful.Color {
	paper, err := colorful.Hex(background)
	for share := 0.0; err == nil && share < 1; share += 0.04 {
		if x := c.BlendLab(towards, share).Clamped(); contrast(x, paper) >= leastContrast {
			return x
		}
	}
	return towards
}

// contrast returns the contrast ratio of WCAG 2.2, from 1 to 21.
func contrast(a, b colorful.Color) float64 {
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

func luminance(c colorful.Color) float64 {
	r, g, b := c.LinearRgb()
	return 0.2126*r + 0.7152*g + 0.0722*b
}
