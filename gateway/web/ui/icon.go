// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"fmt"
	"html"
	"html/template"
	"regexp"
	"slices"
	"strings"
)

// icon returns a decorative icon from the sprite in icons.part.html.
func icon(name string, classes ...string) template.HTML {
	const markup = `<svg class="%s" aria-hidden="true"><use href="#i-%s"/></svg>`
	return template.HTML(fmt.Sprintf(markup, classList("icon", classes), html.EscapeString(name)))
}

// avatar returns a decorative circle with a person's initials, or with an icon if the name has no
// letters. Staff get the class "teal"; otherwise the name determines the colour. The initials are
// an attribute, so that they are not copied with the name. src/staff/icon.ts builds the same markup.
func avatar(name string, classes ...string) template.HTML {
	const markup = `<span class="%s" data-initials="%s" aria-hidden="true">%s</span>`

	var content template.HTML
	letters := initials(name)
	switch {
	case letters == "":
		content = icon("user")
	case !slices.Contains(classes, "teal"):
		colours := []string{"blue", "plum"}
		classes = append(classes, colours[[]rune(letters)[0]%2])
	}

	return template.HTML(fmt.Sprintf(markup, classList("avatar", classes), letters, content))
}

var wordPattern = regexp.MustCompile(`(\pL)[^\s\pZ]*`)

// initials returns the first letters of the first and last word of a name.
func initials(name string) string {
	words := wordPattern.FindAllStringSubmatch(name, -1)
	if len(words) == 0 {
		return ""
	}

	letters := words[0][1]
	if len(words) > 1 {
		letters += words[len(words)-1][1]
	}
	return strings.ToUpper(letters)
}

func classList(first string, rest []string) string {
	return html.EscapeString(strings.Join(append([]string{first}, rest...), " "))
}
