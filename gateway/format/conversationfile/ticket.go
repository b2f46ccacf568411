// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

// mailbox matches an email address with an optional display name.
var mailbox = lazyregexp.New(`(?:("[^"]*"|[^,;<>"@]*?)\s*<)?([^\s@<>,;:"()]+@[^\s@<>,;:"()]+)>?`)

// parseAddresses parses a list such as "Mia Fenn <mia@example.org>, tom@example.org". name is the
// first display name.
func parseAddresses(cell string) (name string, all []string) {
	for _, m := range mailbox().FindAllStringSubmatch(cell, 2+desk.MaxCc) { // the patron, and one too many
		if !desk.ValidEmail(m[2]) {
			continue
		}
		if len(all) == 0 {
			name = strings.Trim(m[1], `" `)
		}
		all = append(all, m[2])
	}
	return name, all
}

// readPatron sets the patron's name, email address and Cc list. It returns the contact cell if that
// holds anything besides email addresses, such as a phone number.
func (c *conversation) readPatron(row sheet.Row) (contact string) {
	c.Name = row.Cell("name")
	contact = row.Cell("email")
	name, all := parseAddresses(contact)
	if sheet.Key(mailbox().ReplaceAllString(contact, "")) == "" {
		contact = ""
	}

	for heading, cell := range row.Cells("name") {
		// In a chat, a bare address in the name column may be a JID.
		isEmail := strings.Contains(cell, "<") || (c.ticket && sheet.Key(heading) != "guest")
		if len(all) == 0 && isEmail {
			name, all = parseAddresses(cell)
			if len(all) > 0 && cell == c.Name && (name != "" || !strings.Contains(cell, " ")) {
				c.Name = ""
			}
		}
	}

	c.Name = desk.CutBytes(cmp.Or(c.Name, name), 200)
	if len(all) > 0 {
		c.Email = all[0]
		all = all[1:]
	}
	if c.ticket {
		_, cc := parseAddresses(row.Cell("cc"))
		c.Cc = append(all, cc...)
	} else if len(all) > 0 || row.Cell("cc") != "" {
		c.warn("a chat has only one email address, so the others were ignored")
	}
	if len(c.Cc) > desk.MaxCc {
		c.warn("only the first %d Cc addresses are kept", desk.MaxCc)
	}

	return contact
}

// readChannel sets how a ticket reached the other system, if the cell says so.
func (c *conversation) readChannel(cell string) {
	channel := desk.Channel(strings.TrimPrefix(sheet.Key(cell), "web")) // as in "Web form"
	if slices.Contains(desk.ImportableChannels(), channel) {
		c.Channel = channel
	} else if cell != "" {
		c.warn("the channel is not chat, email, form or SMS, so the ticket is listed as imported")
	}
}

// parseAssignee returns the assignee named in a cell, or "" if unassigned. It understands Request
// Tracker's "account (Name)".
func (f *File) parseAssignee(cell string) string {
	unassigned := []string{"nobody", "nobodyinparticular", "nobodynobodyinparticular", "unassigned", "noagent", "none", "rootlocalhost"}
	if slices.Contains(unassigned, sheet.Key(cell)) {
		return ""
	}

	account, name, both := strings.Cut(strings.TrimSuffix(cell, ")"), " (")
	switch {
	case both && f.staff.find(account) != nil:
		return account
	case both && f.staff.find(name) != nil:
		return name
	}
	return cell
}

// heskReplyHeader matches the header that HESK writes above each reply.
var heskReplyHeader = lazyregexp.New(`(?m)(?:\A|\n---\n)Reply by:? ([^\n]{1,100})\nDate:? (\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)\S*\n`)

// parseTranscript parses a transcript cell. A bare number is a message count and is ignored.
func parseTranscript(text string, opened time.Time, o Options) []message {
	if strings.Trim(text, "0123456789") == "" {
		return nil
	}
	if !strings.HasPrefix(text, "Reply by") {
		return splitTranscript(text, opened, o)
	}

	out := splitTranscript(heskReplyHeader().ReplaceAllString(strings.TrimSuffix(text, "\n---"), "\n$2 $3 $1: "), opened, o)
	slices.SortStableFunc(out, func(a, b message) int { return a.at.Compare(b.at) }) // HESK may list the newest first
	return out
}
