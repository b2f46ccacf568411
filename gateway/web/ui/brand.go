// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lucasb-eyer/go-colorful"
)

// Brand is the library's name, colour and helpline on the patrons' pages.
type Brand struct {
	Name  string // "" shows nothing
	Site  string // the library's website, "" if unknown
	Color string // such as "#7a1f3d"; "" selects the default
	Logo  string // path of the logo, "" if there is none

	Privacy string // URL of the library's privacy statement, "" if there is none

	Helpline     string // crisis helpline; "" shows nothing
	HelplineLang string // see Frame.LangOf
}

// Style returns the path of the style sheet with the library's colour, "" if it has none.
func (b Brand) Style() string {
	if BrandStyle(b.Color) == "" {
		return ""
	}
	return BrandPath + strings.TrimPrefix(b.Color, "#") + ".css"
}

// Subheading returns the library's name for the chat's header, unless the heading contains it.
func (d ChatPage) Subheading() string {
	if strings.Contains(d.Heading(), d.Brand.Name) {
		return ""
	}
	return d.Brand.Name
}

// Heading returns the chat's heading: the widget's button text, or else the department's name.
func (d ChatPage) Heading() string { return cmp.Or(d.ButtonText, d.Name) }

// BrandPath is the URL prefix of the generated colour style sheets, such as "/brand/7a1f3d.css".
const BrandPath = "/brand/"

// Page backgrounds, copied from app.css. The accent colour must be readable on each.
const (
	lightBackground = "#f1eee7"
	darkBackground  = "#20282b"
)

// minContrast is the contrast that WCAG 2.2 requires for text at level AA.
const minContrast = 4.5

// BrandStyle returns the style sheet that gives the patrons' pages a colour such as "#7a1f3d". If
// text in that colour would be hard to read in the light or the dark scheme, it uses a darker or
// lighter shade there. An invalid colour has no effect.
func BrandStyle(color string) string {
	c, err := colorful.Hex(color)
	if err != nil {
		return ""
	}

	black := colorful.Color{}
	white := colorful.Color{R: 1, G: 1, B: 1}
	light := ensureContrast(c, lightBackground, black)
	dark := ensureContrast(c, darkBackground, white)
	rules := func(accent, towards colorful.Color, on, soft string) string {
		strong := accent.BlendLab(towards, 0.2).Clamped().Hex()
		return fmt.Sprintf(":root{--accent:%s;--accent-strong:%s;--on-accent:%s;--soft:%s}", accent.Hex(), strong, on, soft)
	}

	lightRules := rules(light, black, "#ffffff", light.BlendLab(white, 0.86).Clamped().Hex())
	darkRules := rules(dark, white, "#0c1214", dark.BlendLab(black, 0.72).Clamped().Hex())
	return lightRules + "@media screen and (prefers-color-scheme:dark){" + darkRules + "}\n"
}

// ensureContrast moves a colour towards black or white until it can be read on a background.
func ensureContrast(c colorful.Color, background string, towards colorful.Color) colorful.Color {
	bg, err := colorful.Hex(background)
	for share := 0.0; err == nil && share < 1; share += 0.04 {
		if x := c.BlendLab(towards, share).Clamped(); contrast(x, bg) >= minContrast {
			return x
		}
	}
	return towards
}

// contrast returns the contrast ratio of WCAG 2.2, from 1 to 21.
func contrast(a, b colorful.Color) float64 {
	x := luminance(a)
	y := luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

func luminance(c colorful.Color) float64 {
	r, g, b := c.LinearRgb()
	return 0.2126*r + 0.7152*g + 0.0722*b
}
