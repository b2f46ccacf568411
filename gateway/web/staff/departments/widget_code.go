// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"fmt"
	"html"
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/staff/form"
)

// embedCodes holds the HTML that a library pastes into its website.
type embedCodes struct{ Button, Inline, Search string }

// embedAttribute is a data- attribute of an embed code. It is omitted if it has the default value.
type embedAttribute struct{ name, value, defaultValue string }

// savedEmbedCodes returns embed codes whose scripts are served with the department's saved widget.
func savedEmbedCodes(baseURL string, w desk.Widget) embedCodes {
	tag := func(script string) string {
		src := baseURL + script + "?for=" + url.QueryEscape(w.Department)
		return scriptTag(src, embedAttribute{"department", w.Department, ""})
	}

	noscript := noscriptLink(baseURL, w)
	return embedCodes{
		Button: tag("/widget.js") + noscript,
		Inline: tag("/inline.js") + noscript,
		Search: tag("/faq.js"),
	}
}

// attributeEmbedCodes returns embed codes that carry a widget's options as attributes, for users who
// cannot save them. widgetsetup.ts must generate identical code.
func attributeEmbedCodes(baseURL string, w desk.Widget) embedCodes {
	side := "right"
	if w.Left {
		side = "left"
	}
	if w.Invite == 0 {
		w.InviteText = ""
	}

	department := embedAttribute{"department", w.Department, ""}
	color := embedAttribute{"color", w.Color, desk.DefaultColor}
	language := embedAttribute{"locale", w.Locale, ""}
	button := scriptTag(baseURL+"/widget.js", []embedAttribute{
		department,
		{"text", w.Text, ""},
		color,
		{"side", side, "right"},
		{"offset", strconv.FormatUint(w.Offset, 10), strconv.Itoa(desk.DefaultWidgetOffset)},
		language,
		{"invite", form.FormatNonZero(w.Invite), ""},
		{"invite-text", w.InviteText, ""},
	}...)

	noscript := noscriptLink(baseURL, w)
	return embedCodes{
		Button: button + noscript,
		Inline: scriptTag(baseURL+"/inline.js", department, language) + noscript,
		Search: scriptTag(baseURL+"/faq.js", department, color, language),
	}
}

// noscriptLink returns a line with a link to the chat page, for browsers without JavaScript.
func noscriptLink(baseURL string, w desk.Widget) string {
	chat := baseURL + "/chat/" + url.PathEscape(w.Department)
	if w.Locale != "" {
		chat += "?lang=" + w.Locale
	}

	label := cmp.Or(w.Text, locale.Get(locale.Match(w.Locale)).Button["open"])
	return fmt.Sprintf("\n<noscript><a href=\"%s\">%s</a></noscript>", html.EscapeString(chat), html.EscapeString(label))
}

func scriptTag(src string, attributes ...embedAttribute) string {
	var b strings.Builder
	fmt.Fprintf(&b, `<script src="%s"`, html.EscapeString(src))
	for _, a := range attributes {
		if a.value != a.defaultValue {
			fmt.Fprintf(&b, ` data-%s="%s"`, a.name, html.EscapeString(a.value))
		}
	}
	return b.String() + " async></script>"
}
