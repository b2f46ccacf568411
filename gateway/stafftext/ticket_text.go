// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// FormatMergedRecipients is like FormatRecipients, but shows that each merged ticket gets its own email.
// people are the thread's correspondents. Any other address is a new Cc recipient of the first email.
func FormatMergedRecipients(to []string, people []desk.Correspondent) string {
	var tickets []uint64
	for _, p := range people {
		chosen := slices.ContainsFunc(to, func(address string) bool { return desk.SameAddress(address, p.Email) })
		if chosen && !slices.Contains(tickets, p.Ticket) {
			tickets = append(tickets, p.Ticket)
		}
	}

	emails := make([][]string, max(1, len(tickets)))
	for _, address := range to {
		n := 0
		if i := slices.IndexFunc(people, func(p desk.Correspondent) bool { return desk.SameAddress(address, p.Email) }); i >= 0 {
			n = slices.Index(tickets, people[i].Ticket)
		}
		emails[n] = append(emails[n], address)
	}
	return strings.Join(mapSlice(emails, FormatRecipients), ", and separately to ")
}

// FormatRecipients formats a reply's To and Cc addresses, with a warning after each doubtful one.
func FormatRecipients(all []string) string {
	if len(all) == 0 {
		return "nobody (no email address)"
	}

	name := func(addr string) string {
		if why := wording.AddressWarning(addr, ""); why != "" {
			return wording.Inline(addr, 254) + " (" + why + ")"
		}
		return wording.Inline(addr, 254)
	}

	s := name(all[0])
	if len(all) > 1 {
		s += ", Cc " + wording.List(mapSlice(all[1:], name))
	}
	return s
}

// UseAddressLabel labels the step for an address that AddressWarnings suggests.
const UseAddressLabel = "Make it the patron's address"

// AddressWarnings warns if the ticket's email address belongs to a web form or mailing list, and
// suggests addresses that may be the patron's own.
func AddressWarnings(ticket *desk.Ticket) (text string, suggested []string) {
	for _, o := range ticket.Others {
		switch addr := wording.Inline(o.Email, 254); {
		case o.Kind == desk.AddressGroup && strings.EqualFold(o.Email, ticket.Email):
			text += " It came through the group " + addr + ". Please choose the recipients on the staff pages."
		case o.Kind.Shared() && strings.EqualFold(o.Email, ticket.Email) && !desk.IsNoReplyAddress(o.Email):
			text += " That is " + wording.AddressWarning(o.Email, o.Kind) + "."
		case !o.Kind.Shared() && !ticket.HasParticipant(o.Email):
			text += fmt.Sprintf(" There is also %s (%s).", addr, wording.AddressSuggestion(o.Kind))
			suggested = append(suggested, addr)
		}
	}
	return text, suggested
}

func TicketPatronName(ticket *desk.Ticket) string {
	return cmp.Or(wording.Inline(ticket.Name, 40), wording.Inline(ticket.Address(), 60), "Guest")
}

// MaxEntryText limits how much of an entry is shown, in code points. The ticket's page shows all of it.
const MaxEntryText = 4000

// TicketName returns a ticket's roster name: "Ticket 57 – Ana – renewals".
func TicketName(ticket *desk.Ticket) string {
	if ticket.Parent != 0 {
		return fmt.Sprintf("Forward %d of ticket %d – %s", ticket.Number, ticket.Parent, TicketPatronName(ticket))
	}
	return fmt.Sprintf("Ticket %d – %s – %s", ticket.Number, TicketPatronName(ticket), wording.Inline(ticket.Subject, 60))
}

// EntryText formats a ticket entry for XMPP clients. It returns "" for entries that are not shown.
func EntryText(r desk.Reader, me string, e *desk.TicketEntry) string {
	if e.What == desk.SentToOtherDepartment {
		return r.OtherDepartmentText(e)
	}
	if text := r.EmailRuleText(e); text != "" {
		return text
	}
	if text := ticketops.SnoozeEntryText(r, e); text != "" {
		if t, err := r.Ticket(e.Ticket); err == nil && e.By != "" && t.HandedOverBy == e.By {
			return "" // TicketIntro shows it to the new assignee
		}
		return text
	}
	if transcript := questionTranscript(r, e); transcript != "" {
		return transcript
	}

	if attached, err := r.AttachedFiles(e.Ticket, e.N); err == nil && len(attached) > 0 {
		withFiles := *e
		withFiles.Files = slices.Clone(e.Files)
		for _, f := range attached {
			withFiles.Files = append(withFiles.Files, desk.MailFile{Name: f.Name})
		}
		e = &withFiles
	}

	if e.Trimmed != "" {
		thread, _ := r.Entries(e.Ticket, 0, TrimmedEntries) // without it, the text counts as new
		e = withoutKnownTrimmed(e, thread)
	}

	text := entryText(e, me, PublicNames(r))
	if text == "" {
		return ""
	}
	if others := wording.NoteRecipients(e); others != "" {
		text += "\n" + wording.Inline(others, MaxEntryText)
	}
	if r.CopiedToPatron(e) {
		text += "\n" + wording.CopiedToPatron
	}

	switch r.Delivery(e) {
	case desk.OutDeferred:
		text += "\n(" + cmp.Or(wording.PartialDelivery(r, e), "queued, not sent yet") + ")"
	case desk.OutFailed, desk.OutCaptured:
		text += failureLine(wording.WasMailCancelled(r, e.MailID))
	}
	return text
}

// failureLine returns a newline and the remark below an email that did not arrive.
func failureLine(stopped bool) string {
	if stopped {
		return "\n(stopped before sending)"
	}
	return "\n(not delivered)"
}

// withoutKnownTrimmed returns e without trimmed text that thread already has, such as a signature.
func withoutKnownTrimmed(e *desk.TicketEntry, thread []*desk.TicketEntry) *desk.TicketEntry {
	shown := *e
	if !e.HasNewTrimmedText(thread) {
		shown.Trimmed = ""
	}
	return &shown
}

func entryText(e *desk.TicketEntry, me string, name func(account string) string) string {
	text := wording.Truncate(strings.TrimSpace(e.Text), MaxEntryText)
	if e.Truncated || len(text) < len(strings.TrimSpace(e.Text)) {
		text += "\n(the rest is on the staff pages)"
	}

	if e.ArrivedLate() {
		text += "\n(sent " + wording.Count(int(e.At.Sub(e.Date).Hours()/24), "day") + " before it arrived)"
	}
	if e.RemotePictures > 0 {
		text += "\n(" + wording.Count(int(e.RemotePictures), "remote picture") + " not loaded)"
	}
	if e.IsProtectedMail() {
		text += "\n(" + desk.ProtectedMailHint + ")"
	}
	if e.DraftReply {
		text += "\n(an unsent draft of a reply)"
	}
	if e.CharsetAssumed {
		text += "\n(" + wording.CharsetAssumed + ")"
	}
	if e.QuoteMasked {
		text += "\n(" + wording.QuoteMasked(e) + ")"
	}
	if e.MayRepeat {
		text += "\n(" + wording.MayRepeatRedacted + ". Redact what has come back.)"
	}

	for _, word := range e.Problems {
		if strings.HasPrefix(word, "too large") || word == "not given out" || word == desk.ProblemRecipients || word == desk.ProblemMedia {
			text += "\n(" + wording.MailProblem(word) + ")"
		}
	}

	for i, f := range e.Files {
		if i < len(e.Saved) && e.Saved[i].Hash == "" {
			continue // redacted
		}
		text += fmt.Sprintf("\n[file: %s, on the staff pages]", wording.Inline(f.Name, 120))
	}

	if e.HasUnsentText() {
		text += "\nShow text that was left out and not sent: !trimmed"
	} else if e.Trimmed != "" {
		text += "\nShow trimmed text: !trimmed"
	}
	if e.MayRepeat {
		text += "\nMark it as checked afterwards: !checked"
	}

	switch {
	case e.What == desk.SMSOptedOut:
		return "The patron has opted out of texts."
	case e.What == desk.RequesterRemovedInChat:
		return wording.RequesterRemovedInChat(e.Ref)
	case e.What == desk.RequesterKept:
		return wording.RequesterKept(e.Ref)
	case e.What == desk.ForwardIncludedEntry:
		return forwardCopyText(e, text)
	case e.Kind == desk.EntrySystem || e.Kind == desk.EntryMailOut || e.CopyOf.Ticket != 0:
		return ""
	case e.Kind == desk.EntryNote && e.By == me:
		return "Note, " + NoteMarker + text
	case e.Kind == desk.EntryNote && e.What != "":
		who := EntrySender(e)
		if e.By != "" {
			who = wording.Inline(name(e.By), 40)
		}
		return wording.NotSent(e, who) + " " + wording.Capitalize(NoteMarker) + text
	case e.Kind == desk.EntryNote:
		return fmt.Sprintf("Note by %s, %s%s", cmp.Or(wording.Inline(name(e.By), 40), "staff"), NoteMarker, text)
	case e.Held != desk.NotHeld:
		return heldMailText(e)
	case e.From == desk.FromStaff && e.Mail == desk.OutUndone:
		return wording.Inline(name(e.By), 40) + ": (a reply was cancelled before sending)"
	case e.From == desk.FromStaff && e.Aside:
		return fmt.Sprintf("%s (by email, not to the patron): %s", wording.Inline(name(e.By), 40), text)
	case e.From == desk.FromStaff && e.By == "" && e.Email == "": // imported without an author
		return "Staff: " + text
	case e.From == desk.FromStaff && e.By == "": // from the shared mailbox
		return fmt.Sprintf("%s (by email): %s", EntrySender(e), text)
	case e.From == desk.FromStaff && len(e.Recipients) == 1 && desk.PersonByContact(e.Recipients[0]).Phone != "":
		return fmt.Sprintf("%s (by SMS): %s", wording.Inline(name(e.By), 40), text)
	case e.From == desk.FromStaff:
		return fmt.Sprintf("%s (by email): %s", wording.Inline(name(e.By), 40), text)
	}

	who := EntrySender(e)
	text = StripDeskPrefix(text)
	if e.Auto {
		who += " (automatic reply)"
	}
	if e.NewSubject && e.N > 1 {
		who += ", under the new subject " + wording.Quoted(StripDeskPrefix(e.Subject), 100)
	} else if e.MayRepeat && e.Subject != "" {
		who += ", under the subject " + wording.Quoted(StripDeskPrefix(e.Subject), 100)
	}
	if e.Inline {
		who += ", replying inline"
	}

	return who + ": " + cmp.Or(text, "(an email with no new text)")
}

// heldMailText announces an email that is held for review. It omits the body, because the sender is
// untrusted.
func heldMailText(e *desk.TicketEntry) string {
	why := "the sender may not be who they say they are"
	if e.Held == desk.HeldUnknownSender {
		why = "the sender is new to this ticket"
	}
	return fmt.Sprintf("An email from %s is on hold, because %s. Please check it on the staff pages.", EntrySender(e), why)
}

// EntrySender formats the sender of an incoming entry as "Name <address>", omitting a missing part.
func EntrySender(e *desk.TicketEntry) string {
	who := wording.Inline(StripDeskPrefix(e.Name), 40)
	address := wording.Inline(e.Email, 100)
	if who == "" || address == "" {
		return cmp.Or(who, address, "Patron")
	}
	return who + " <" + address + ">"
}

// forwardCopyText describes what a forward includes. text is the copy's text, shortened.
func forwardCopyText(e *desk.TicketEntry, text string) string {
	for _, f := range e.Copied {
		text += fmt.Sprintf("\n[file: %s]", wording.Inline(f.Name, 120))
	}
	if text == "" {
		return "It includes no messages from the patron's ticket."
	}
	return "It includes:\n" + StripDeskPrefix(strings.TrimSpace(text))
}

// StatusText returns the staff pages' words for a value of desk.Ticket.List, in lower case.
func StatusText(list desk.TicketState) string { return strings.ToLower(wording.TicketStatuses[list]) }

// TicketPatronField is TicketPatronName for a name that other fields follow.
func TicketPatronField(ticket *desk.Ticket) string {
	return cmp.Or(wording.InlineName(ticket.Name), wording.Inline(ticket.Address(), 60), "Guest")
}

// subjectReplacer keeps a subject from imitating the marks that follow it.
var subjectReplacer = strings.NewReplacer("(", "[", ")", "]")

// WithSubject appends a ticket's subject and the non-empty marks to a heading.
func WithSubject(heading string, ticket *desk.Ticket, marks ...string) string {
	return WithMarks(heading+": "+wording.Inline(subjectReplacer.Replace(ticket.Subject), 60), marks...)
}

// WithMarks appends the marks that are not empty, in parentheses.
func WithMarks(line string, marks ...string) string {
	if all := wording.JoinFields(marks...); all != "" {
		line += " (" + all + ")"
	}
	return line
}

// AddressList names the recipients in the label of a step.
func AddressList(to []string) string {
	return cmp.Or(wording.List(mapSlice(to, func(address string) string { return wording.Inline(address, 254) })), "its recipients")
}

// TrimmedEntries is how many of a ticket's newest entries !trimmed searches.
const TrimmedEntries = 200
