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

// ticketState reads how a ticket stands. Without a word, or with one that isn't known, it is over.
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

// mailbox matches an address in a list, with the name before it.
var mailbox = regexp.MustCompile(`(?:("[^"]*"|[^,;<>"@]*?)\s*<)?([^\s@<>,;:"()]+@[^\s@<>,;:"()]+)>?`)

// addresses reads a cell such as "Mia Fenn <mia@example.org>, tom@example.org". name is that of the first.
func addresses(cell string) (name string, all []string) {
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

// readPatron reads who asked, and who gets copies. It returns what is left of the cell for their address: a phone number, say.
func (c *conversation) readPatron(row sheet.Row) (contact string) {
	c.Name, contact = row.Cell("name"), row.Cell("email")
	name, all := addresses(contact)
	if sheet.Key(mailbox.ReplaceAllString(contact, "")) == "" {
		contact = ""
	}
	if len(all) == 0 && strings.Contains(c.Name, "<") { // a bare address there may be a chat's
		if name, all = addresses(c.Name); len(all) > 0 {
			c.Name = ""
		}
	}
	c.Name = desk.CutBytes(cmp.Or(c.Name, name), 200)
	if len(all) > 0 {
		c.Email, all = all[0], all[1:]
	}
	if _, copies := addresses(row.Cell("cc")); c.ticket {
		c.Cc = append(all, copies...)
	}
	return contact
}

// answerer reads who dealt with a conversation; "" if the cell says that nobody did. Request Tracker writes "account (Name)".
func (f *File) answerer(cell string) string {
	if slices.Contains([]string{"nobody", "nobodyinparticular", "nobodynobodyinparticular", "unassigned", "noagent", "none"}, sheet.Key(cell)) {
		return ""
	}
	account, name, both := strings.Cut(strings.TrimSuffix(cell, ")"), " (")
	switch {
	case both && f.isStaff(f.member(account)):
		return account
	case both && f.isStaff(f.member(name)):
		return name
	}
	return cell
}

// replyBy matches what HESK writes above a reply.
var replyBy = regexp.MustCompile(`(?m)(?:\A|\n---\n)Reply by:? ([^\n]{1,100})\nDate:? (\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)\S*\n`)

// thread takes the transcript of a row apart. A number in its place only says how many messages there were.
func thread(text string, opened time.Time, o Options) []said {
	if strings.Trim(text, "0123456789") == "" {
		return nil
	}
	if !strings.HasPrefix(text, "Reply by") {
		return spoken(text, opened, o)
	}
	out := spoken(replyBy.ReplaceAllString(strings.TrimSuffix(text, "\n---"), "\n$2 $3 $1: "), opened, o)
	slices.SortStableFunc(out, func(a, b said) int { return a.at.Compare(b.at) }) // the newest may stand first
	return out
}
