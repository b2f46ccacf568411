// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/cluster/desk/lazyregexp"
)

// quoteRole is the role of an HTML element in a client's quote markup.
type quoteRole uint8

const (
	roleNone      quoteRole = iota
	roleQuote               // contains quoted text
	roleIntro               // contains an attribution
	roleContainer           // wraps attribution and quote, and may contain reply text
	roleCut                 // everything from here on is the quoted message
)

// outlookLine matches the border that desktop Outlook draws above a quoted message's header block.
var outlookLine = lazyregexp.New(`border-top(-color)?:[^;]*(#e1e1e1|#b5c4df|rgb\(225, ?225, ?225\)|rgb\(181, ?196, ?223\)|rgb\(229, ?229, ?229\))`)

// quoteRoleOf recognises the quote markup of common email clients.
func quoteRoleOf(t html.Token) quoteRole {
	id := attr(t, "id")
	class := strings.ToLower(attr(t, "class"))
	switch {
	case id == "divRplyFwdMsg", id == "x_divRplyFwdMsg", id == "OLK_SRC_BODY_SECTION", id == "reply-intro",
		strings.HasPrefix(id, "mail-editor-reference-message"):
		return roleCut // Outlook on the web; Outlook for Mac; Roundcube; Outlook's apps
	case hasClass(class, "moz-cite-prefix", "moz-email-headers-table", "gmail_attr", "zmail_extra_hr"):
		return roleIntro // Thunderbird; Gmail; Zoho
	case t.DataAtom == atom.Blockquote:
		return blockquote(t, class)
	case hasClass(class, "gmail_quote", "gmail_quote_container", "protonmail_quote", "tutanota_quote",
		"zmail_extra", "ik_mail_quote", "sh-signature-quote"):
		return roleContainer
	case strings.Contains(class, "yahoo_quoted"), strings.Contains(id, "yahoo_quoted"),
		strings.Contains(id, "ymail_android_signature_quote"):
		return roleQuote
	case hasClass(class, "wordsection1_quote", "freebirdformessage"):
		return roleQuote
	case t.DataAtom == atom.Div && outlookLine().MatchString(strings.ToLower(attr(t, "style"))):
		return roleCut
	}

	return roleNone
}

// blockquote distinguishes quotes from indentation, for which several editors also use
// <blockquote>.
func blockquote(t html.Token, class string) quoteRole {
	style := strings.ReplaceAll(strings.ToLower(attr(t, "style")), " ", "")
	switch {
	case strings.EqualFold(attr(t, "type"), "cite"), attr(t, "cite") != "",
		strings.Contains(class, "quote"), strings.Contains(class, "cite"):
		return roleQuote
	case strings.Contains(style, "border:none") && strings.Contains(style, "margin"),
		strings.Contains(style, "border:medium none"):
		return roleNone // the indent of Gmail and Outlook
	}
	return roleQuote
}

// hasClass reports whether classes contains any of want, ignoring the x_ and ecx prefixes that
// Outlook and Hotmail add.
func hasClass(classes string, want ...string) bool {
	return slices.ContainsFunc(strings.Fields(classes), func(c string) bool {
		return slices.Contains(want, strings.TrimPrefix(c, "x_")) || slices.Contains(want, strings.TrimPrefix(c, "ecx"))
	})
}
