// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"

	"refdesk/cluster/desk/locale"
)

// LangOf returns the lang attribute for a text that the library wrote, which the page does not
// translate. It returns "" if the text is in the page's language, or if its language is unknown.
func (f Frame) LangOf(text string) string {
	tag := cmp.Or(locale.Detect(text), f.ContentLang)
	if text == "" || tag == f.T["lang"] {
		return ""
	}
	return tag
}

// foreignLanguage is like Frame.LangOf for a message on the staff pages, which are in English.
func foreignLanguage(text string) string {
	if tag := locale.Detect(text); tag != locale.Base {
		return tag
	}
	return ""
}
