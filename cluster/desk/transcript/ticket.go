// SPDX-License-Identifier: Apache-2.0

package transcript

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// ticketState maps another system's status to a ticket state. Empty and unknown values mean closed.
func ticketState(word string) (state desk.TicketState, known bool) {
	key := sheet.Key(word)
	for state, words := range map[desk.TicketState]string{
		desk.TicketNew:     "new neu nuevo nouveau unclaimed unassigned",
		desk.TicketOpen:    "open offen abierto ouvert reopened inprogress claimed assigned active waitingreply overdue",
		desk.TicketPending: "pending waiting onhold hold wartend pendiente enattente stalled replied answered waitingoncustomer waitingonthirdparty",
		desk.TicketClosed:  "closed resolved solved done completed archived deleted rejected merged spam geschlossen erledigt gelost cerrado resuelto ferme resolu",
	} {
		if slices.Contains(strings.Fields(words), key) {
			return state, true
		}
	}

	return desk.TicketClosed, key == ""
}

// mailbox matches an email address with an optional display name.
var mailbox = regexp.MustCompile(`(?:("[^"]*"|[^,;<>"@]*?)\s*<)?([^\s@<>,;:"()]+@[^\s@<>,;:"()]+)>?`)

// parseAddresses parses a list such as "Mia Fenn <mia@example.org>, tom@example.org". name is the
// first display name.
func parseAddresses(cell string) (name string, all []string) {
	for _, m := range mailbox.FindAllStringSubmatch(cell, 1+desk.MaxCc) {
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
	if sheet.Key(mailbox.ReplaceAllString(contact, "")) == "" {
		contact = ""
	}

	if len(all) == 0 && strings.Contains(c.Name, "<") { // a bare address in the name column may be a JID
		name, all = parseAddresses(c.Name)
		if len(all) > 0 {
			c.Name = ""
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
	}

	return contact
}

// parseAssignee returns the assignee named in a cell, or "" if unassigned. It understands Request
// Tracker's "account (Name)".
func (f *File) parseAssignee(cell string) string {
	unassigned := []string{"nobody", "nobodyinparticular", "nobodynobodyinparticular", "unassigned", "noagent", "none"}
	if slices.Contains(unassigned, sheet.Key(cell)) {
		return ""
	}

	account, name, both := strings.Cut(strings.TrimSuffix(cell, ")"), " (")
	switch {
	case both && f.isStaff(f.resolveStaff(account)):
		return account
	case both && f.isStaff(f.resolveStaff(name)):
		return name
	}
	return cell
}

// heskReplyHeader matches the header that HESK writes above each reply.
var heskReplyHeader = regexp.MustCompile(`(?m)(?:\A|\n---\n)Reply by:? ([^\n]{1,100})\nDate:? (\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)\S*\n`)

// parseTranscript parses a transcript cell. A bare number is a message count and is ignored.
func parseTranscript(text string, opened time.Time, o Options) []message {
	if strings.Trim(text, "0123456789") == "" {
		return nil
	}
	if !strings.HasPrefix(text, "Reply by") {
		return splitTranscript(text, opened, o)
	}

	out := splitTranscript(heskReplyHeader.ReplaceAllString(strings.TrimSuffix(text, "\n---"), "\n$2 $3 $1: "), opened, o)
	slices.SortStableFunc(out, func(a, b message) int { return a.at.Compare(b.at) }) // HESK may list the newest first
	return out
}
