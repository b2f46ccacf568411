// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// ticketVerbs returns the staff commands for tickets and FAQs. The first argument is the ticket
// number or FAQ slug.
func (a action) ticketVerbs() verbs {
	open := &desk.OpenTicket{Chat: a.n, Subject: a.text}
	if _, department := accountOrDepartment(a.first); department != "" {
		open = &desk.OpenTicket{Department: department, Email: a.second, Text: a.tail}
	}

	to, department := accountOrDepartment(a.text)
	source := desk.PhrasingSource{Slug: a.first, Number: a.m}
	return verbs{
		"ticket":            open, // CHAT [SUBJECT], or #DEPARTMENT ADDRESS TEXT
		"close-with-ticket": &desk.OpenTicket{Chat: a.n, Close: true, Tags: splitList(a.text)},

		"reply": &desk.ReplyTicket{Ticket: a.n, Text: a.text, State: desk.TicketPending},
		"reply-with": &desk.ReplyWithFiles{ // TICKET FILE, where FILE is an earlier upload
			Reply: desk.ReplyTicket{Ticket: a.n, Text: "Here it is.", State: desk.TicketPending},
			Files: []string{FileID(a.who, a.text)},
		},
		"undo-reply":  &desk.UndoReply{Ticket: a.n, Entry: a.m},
		"ticket-note": &desk.AddNote{Ticket: a.n, Text: a.text},
		"draft":       &desk.AddDraftLine{Ticket: a.n, Text: a.text},
		"send-draft":  &desk.SendDraft{Ticket: a.n},
		"drop-draft":  &desk.DiscardDraft{Ticket: a.n, Last: a.text == "last"},

		"assign":     &desk.AssignTicket{Ticket: a.n, To: to, Department: department},
		"state!":     &desk.SetTicketState{Ticket: a.n, State: desk.TicketState(a.text), NoAnswer: true},
		"state":      &desk.SetTicketState{Ticket: a.n, State: desk.TicketState(a.text)},
		"ticket-tag": &desk.TagTicket{Ticket: a.n, Tags: splitList(a.text)},
		"subject":    &desk.SetTicketSubject{Ticket: a.n, Subject: a.text},
		"requester":  &desk.SetTicketRequester{Ticket: a.n, Email: a.text},
		"see":        &desk.MarkTicketRead{Ticket: a.n},
		"merge":      &desk.MergeTickets{Ticket: a.n, Into: a.m},
		"link":       &desk.LinkTickets{Ticket: a.n, Other: a.m},
		"admit":      &desk.AcceptHeldEntry{Ticket: a.n, Entry: a.m},
		"leave-out":  &desk.DismissEntry{Ticket: a.n, Entry: a.m},
		"arrived":    &desk.ConfirmMailArrived{Ticket: a.n, Entry: a.m},
		"send-again": &desk.ResendEntry{Ticket: a.n, Entry: a.m},

		"faq": &desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     a.first,
			State:    desk.FAQState(a.second),
			Question: a.tail,
			Answer:   "Yes.",
		}},
		"unfaq":           &desk.DeleteFAQ{Slug: a.first},
		"synonyms":        &desk.SetSynonyms{Text: a.rest},
		"add-wording":     &desk.AddPhrasing{Source: source, Text: "wording " + a.text},
		"dismiss-wording": &desk.DismissPhrasing{Source: source},
		"restore-wording": &desk.RestorePhrasing{Source: source},
		"canned":          &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: a.first, Text: a.text}},
	}
}

// ticketActions returns DrawRequest's action templates for tickets and email. %d becomes a number
// from 1 to 4.
func ticketActions() map[string][]string {
	return map[string][]string{
		"p": {"ask reference a@b.example Q%d", "contact %d c@b.example", "vote slug up"},
		"s": {
			"ticket %d", "ticket %d subject", "reply-with %d c.pdf", "ticket #digital a@b.example text",
			"close-with-ticket %d renewals", "reply %d answer", "undo-reply %d 3", "ticket-note %d note",
			"draft %d line", "send-draft %d", "drop-draft %d", "drop-draft %d last", "assign %d ben",
			"assign %d #digital", "state %d closed", "ticket-tag %d renewals", "subject %d new",
			"requester %d c@b.example", "see %d", "merge %d 2", "merge 1 %d", "link %d 1", "admit %d 2",
			"leave-out %d 2", "send-again %d 3", "arrived %d 2", "faq slug published Q%d",
			"add-wording slug %d", "dismiss-wording slug %d", "restore-wording slug %d",
		},
		"n": {
			"mail from=a@b.example id=<%d@x> | text", "mail from=a@b.example to-token=%d | text",
			"mail from=c@b.example to-token=%d cc=d@b.example | text",
			"mail from=a@b.example auth=none re=<%d@x> | text",
			"mail from=a@b.example auth=fail tag=%d | text",
			"mail from=x@b.example kind=bounce answers=%d.2 hard=a@b.example | text",
			"mail kind=auto to-token=%d | text", "compose %d 2", "compose %d 3", "claim %d 0",
			"claim %d 0 again", "dot %d 0", "sent %d 0 q", "deferred %d 0 why", "failed %d 0 why",
			"unsure %d 0 why", "miss word%d", "make-link ana invite %d", "use-link invite %d",
			"sign-in ana %d", "expire", "propose-wording slug %d",
		},
	}
}

// nodeVerbs returns the commands that only nodes may issue.
func (a action) nodeVerbs() verbs {
	n := parseNumber(a.second)
	why := a.tail
	message := fmt.Sprintf("<t%d.%d.mac@library.example>", a.n, n)
	return verbs{
		"up":     &desk.NodeUp{Node: a.who, Incarnation: a.rest},
		"down":   &desk.NodeDown{Node: a.who, Incarnation: a.rest},
		"expire": &desk.Expire{},
		// CHAT BY [ACCOUNT]
		"reached": &desk.ReportHelpCall{Chat: a.n, Recipient: desk.HelpRecipient{Staff: a.tail, By: a.second}},

		"mail": parseIncomingMail(a.rest),
		"compose": &desk.ComposeMail{
			Ticket:    a.n,
			Entry:     n,
			MessageID: message,
			From:      "bounce@library.example",
			Body:      []byte("Message-ID: " + message + "\r\n\r\nHello\r\n"),
		},
		"claim":    &desk.ClaimMail{ID: a.n, Term: n, Retry: why == "again"},
		"dot":      &desk.MailDataSent{ID: a.n, Term: n},
		"sent":     &desk.MailSent{ID: a.n, Term: n, QueueID: why},
		"deferred": &desk.MailDeferred{ID: a.n, Term: n, At: Start.Add(time.Hour), Why: why},
		"failed":   &desk.MailFailed{ID: a.n, Term: n, Why: why, Hard: true},
		"unsure":   &desk.MailOutcomeUnknown{ID: a.n, Term: n, Why: why},

		"make-link": &desk.CreateOneTimeLink{Account: a.first, Kind: desk.OneTimeLinkKind(a.second), Hash: FileHash(a.tail)},
		"use-link": &desk.RedeemOneTimeLink{
			Kind:     desk.OneTimeLinkKind(a.first),
			Hash:     FileHash(a.second),
			Password: "$argon2id$v=19$m=1,t=1,p=1$c2FsdA$aGFzaA",
		},
		"sign-in": &desk.OpenWebSession{Account: a.first, Hash: FileHash(a.second)},

		"propose-wording": &desk.ProposePhrasing{Slug: a.first, Number: n, Entry: 1},
		"miss":            &desk.CountFAQMiss{Query: a.rest},
	}
}

// parseIncomingMail parses "FIELD=VALUE … | TEXT" into an IngestMail command. The fields are from,
// name, cc, auth, kind, id, subject (with _ for a space), group, to-token=TICKET,
// answers=TICKET.ENTRY, re=ID, tag=TICKET and hard=ADDRESS.
func parseIncomingMail(rest string) desk.Command {
	head, text, _ := strings.Cut(rest, "| ")
	x := &desk.IngestMail{
		Group: "help", Mailbox: "INBOX", Department: "reference", Text: text, Kind: desk.MailHuman, Auth: desk.AuthPass,
		BodyHash: FileHash(text), Blob: FileHash(rest), DedupeKey: FileHash(rest),
	}

	for part := range strings.FieldsSeq(head) {
		name, value, _ := strings.Cut(part, "=")
		first, second, _ := strings.Cut(value, ".")
		n := parseNumber(first)
		e := parseNumber(second)
		add := func(c desk.MailCandidate) { x.Candidates = append(x.Candidates, c) }

		switch name {
		case "from":
			x.From = value
		case "name":
			x.FromName = value
		case "cc":
			x.Cc = append(x.Cc, value)
		case "auth":
			x.Auth = desk.AuthState(value)
		case "kind":
			x.Kind = desk.MailKind(value)
		case "id":
			x.MessageID = value
		case "subject":
			x.Subject = strings.ReplaceAll(value, "_", " ")
		case "group":
			x.Group = value
			x.Department = value
		case "to-token":
			add(desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		case "answers":
			add(desk.MailCandidate{Kind: desk.ByOwnID, Ticket: n, Entry: e})
		case "re":
			add(desk.MailCandidate{Kind: desk.ByForeignID, MessageID: value})
		case "tag":
			add(desk.MailCandidate{Kind: desk.BySubject, Ticket: n})
		case "hard":
			x.Reports = append(x.Reports, desk.MailReport{Address: value, Status: "5.1.1", Hard: true})
		}
	}

	return x
}

// printTicket prints a ticket with its entries.
func (s *scenario) printTicket(t *testing.T, out *strings.Builder, what string) {
	err := s.store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		k, err := r.Ticket(parseNumber(what))
		if err != nil {
			return err
		}

		fmt.Fprintf(out, "look %s\n   %d %q %s %s", what, k.Number, k.Subject, k.Department, k.State)
		fmt.Fprint(out, field("for", k.Email), field("cc", strings.Join(k.Cc, " ")))
		fmt.Fprint(out, field("assigned", k.Assignee), field("failed", strings.Join(k.Failed, " ")))
		if k.Verified {
			fmt.Fprint(out, " verified")
		}

		fmt.Fprint(out, field("unread", k.Unread))
		if len(k.Links) > 0 {
			fmt.Fprintf(out, " links=%v", k.Links)
		}

		fmt.Fprintln(out)
		entries, err := r.Entries(k.Number, 0, 0)
		for _, e := range entries {
			fmt.Fprintf(out, "   %s\n", formatEntry(e))
		}
		return err
	})
	if err != nil {
		t.Fatalf("look %s: %v", what, err)
	}
}

func formatEntry(e *desk.TicketEntry) string {
	out := fmt.Sprintf("%d %s", e.N, e.Kind) + field("by", e.By) + field("from", e.Email) +
		field("held", e.Held) + field("mail", e.Mail) +
		field("to", strings.Join(e.Recipients, ",")) + field("what", e.What)
	if e.Text != "" {
		out += ": " + strings.ReplaceAll(e.Text, "\n", " / ")
	}
	return out
}
