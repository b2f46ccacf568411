// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/gateway/stafftext"
)

// Site returns the address of the staff pages, or "" if that is unknown.
func (c *Console) Site() stafftext.Site {
	if c.opts.StaffURL == nil {
		return ""
	}
	return stafftext.Site(strings.TrimSuffix(c.opts.StaffURL(), "/"))
}

// pageURL returns the URL of a staff page, or "" if that is unknown.
func (c *Console) pageURL(path string) string { return c.Site().URL(path) }

// pageLink ends a sentence with the URL of a staff page or, if that is unknown, a full stop.
func (c *Console) pageLink(path string) string {
	if url := c.pageURL(path); url != "" {
		return ": " + url
	}
	return "."
}

func ticketPath(number uint64) string { return stafftext.TicketPage(number).Path }

// withPage links an answer to the page of a ticket or else of a chat, for XMPP clients. Either may be 0.
func (c *Console) withPage(a Response, chat, ticket uint64) Response {
	if line := c.Site().Line(stafftext.PageOf(chat, ticket)); line != "" && !c.onPages && !slices.Contains(a.Links, line) {
		a.Links = append(a.Links, line)
	}
	return a
}
