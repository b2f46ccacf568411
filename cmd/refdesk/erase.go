// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

// runErase permanently erases a chat, a ticket or a person's data, after showing a count and asking
// for confirmation.
func runErase(in *invocation) action {
	var a adminapi.EraseArgs
	in.flags.Uint64Var(&a.Chat, "chat", 0, "erase the chat with this `NUMBER` and any tickets created from it")
	in.flags.Uint64Var(&a.Ticket, "ticket", 0, "erase the ticket with this `NUMBER` and the chat it was created from")
	in.flags.StringVar(&a.Email, "person", "", "erase all data about the person with this email `ADDRESS` or phone number")
	in.flags.StringVar(&a.Name, "name", "",
		"the person's full `NAME`, to find mentions, and chats and tickets without an email address")
	in.flags.StringVar(&a.Card, "card", "", "the person's library card `NUMBER`, to find mentions")
	yes := in.flags.Bool("yes", false, "don't ask for confirmation")
	list := in.flags.Bool("list", false, "list past erasures")
	asJSON := in.flags.Bool("json", false, "print JSON")
	in.flags.BoolVar(&a.Wait, "wait", false, "also wait for nodes that are down")
	in.quietFlag()

	return func(ctx context.Context) error {
		if *list {
			return listErasures(ctx, in, *asJSON)
		}
		if err := checkEraseTarget(a); err != nil {
			return err
		}

		found, err := runJob[adminapi.ErasePreview](ctx, in, "erase count", a)
		if err != nil {
			return err
		}
		if len(found.Kept) > 0 {
			fmt.Fprintf(in.stderr, "The following are kept. Review them, and redact or erase any that concern this person:\n- %s\n",
				strings.Join(found.Kept, "\n- "))
		}
		if found.Warning != "" {
			fmt.Fprintln(in.stderr, found.Warning)
		}
		if found.IsEmpty() {
			return errors.New("there is nothing to erase: no data matches, or it has already been erased")
		}

		if !*yes {
			// The matches identify the person, so they stay out of a script's log.
			if len(found.Matches) > 0 {
				fmt.Fprintf(in.stderr, "The marked text will be removed from other people's conversations:\n- %s\n",
					strings.Join(found.Matches, "\n- "))
			}
			if found.Unshown != "" {
				fmt.Fprintln(in.stderr, found.Unshown)
			}

			what := formatTally(found.EraseTally)
			if found.InLog {
				what = "log entries left by rejected requests or earlier versions of a record"
			}
			if found.Uploads != "" {
				what += ". It discards " + found.Uploads
			}
			if found.Mentions > 0 {
				what += ". Other people's original emails are deleted if they may mention the person"
			}
			if !in.confirmed("This permanently removes: " + what + ".") {
				return errors.New("nothing was erased")
			}
		}

		r, err := runJob[adminapi.ErasureResult](ctx, in, "erase", a)
		if err != nil {
			return err
		}

		if *asJSON {
			return in.printJSON(r)
		}

		if found.Uploads != "" {
			fmt.Fprintf(in.stdout, "Discarded %s.\n", found.Uploads)
		}
		printErasure(in.stdout, r)
		return nil
	}
}

// checkEraseTarget requires exactly one of a chat, a ticket and a person.
func checkEraseTarget(a adminapi.EraseArgs) error {
	n := 0
	for _, named := range []bool{a.Chat != 0, a.Ticket != 0, a.Email != "" || a.Name != "" || a.Card != ""} {
		if named {
			n++
		}
	}

	if n != 1 {
		return usagef("specify exactly one of --chat NUMBER, --ticket NUMBER or --person ADDRESS")
	}
	return nil
}

// formatTally lists the non-zero counts, such as "2 chats, 1 file".
func formatTally(t adminapi.EraseTally) string {
	var parts []string
	for _, p := range []struct {
		n         uint64
		one, many string
	}{
		{t.Chats, "chat", "chats"},
		{t.Messages, "message", "messages"},
		{t.Tickets, "ticket", "tickets"},
		{t.Entries, "ticket entry", "ticket entries"},
		{t.Mails, "outgoing email", "outgoing emails"},
		{t.Files, "file", "files"},
		{t.Mentions, "mention elsewhere", "mentions elsewhere"},
		{t.EmailRules, "email rule", "email rules"},
	} {
		switch p.n {
		case 0:
		case 1:
			parts = append(parts, "1 "+p.one)
		default:
			parts = append(parts, fmt.Sprintf("%d %s", p.n, p.many))
		}
	}

	if len(parts) == 0 {
		return "no records"
	}
	return strings.Join(parts, ", ")
}

func printErasure(w io.Writer, r adminapi.ErasureResult) {
	fmt.Fprintf(w, "Erased: %s.\n", formatTally(r.EraseTally))
	var done []string
	for _, n := range r.Nodes {
		if n.Done != nil {
			done = append(done, n.ID)
		}
	}

	if len(done) > 0 {
		fmt.Fprintf(w, "The data has been removed from disk on %s.\n", strings.Join(done, ", "))
	}
	if _, away := r.Waiting(); len(away) > 0 {
		fmt.Fprintf(w, "Waiting for %s: the data will be erased there before the node serves again.\n", strings.Join(away, ", "))
	}
	printErasedMailboxes(w, r.Mailboxes)

	if len(r.Flagged) > 0 {
		fmt.Fprintf(w, "\nOther people's messages may still quote it, and were kept. Check those marked %q in:\n", wording.MayRepeatRedacted)
	}
	for _, n := range r.Flagged {
		fmt.Fprintf(w, "- ticket %d\n", n)
	}
	if kept := wording.KeptTexts(r.Review.Texts); kept != "" {
		fmt.Fprintf(w, "\n%s\n", kept)
	}
	if r.Review.AuditLog {
		fmt.Fprintf(w, "\n%s\n", wording.AuditLogKept)
	}

	fmt.Fprintf(w, "\nThe desk can't erase the following; please handle them yourself:\n"+
		"- backups made before %s\n"+
		"- the person's entry in the patron directory: use refdesk patrons remove\n"+
		"- FAQs that mention the person: edit or delete them; if that keeps a copy, use Delete history or Delete for good\n"+
		"- in the mailboxes that the desk reads: what people sent themselves, emails that only mention the person,\n"+
		"  and folders other than Refdesk/Done, Refdesk/Too large and Sent\n"+
		"- texts in your SMS gateway's logs\n"+
		"- encrypted messages between staff: the desk can't read them, and removes them after 30 days\n", r.At.Local().Format("2006-01-02 15:04"))
	if r.Delivered > 0 {
		fmt.Fprintf(w, "- emails that were delivered: %d\n", r.Delivered)
	}
	if r.Server != "" {
		fmt.Fprintf(w, "- archived and offline messages of staff on your XMPP server for %s\n",
			r.Server)
	}
	if len(r.Staff) > 0 {
		fmt.Fprintf(w, "- XMPP client history on the devices of %s\n", strings.Join(r.Staff, ", "))
	}
}

func listErasures(ctx context.Context, in *invocation, asJSON bool) error {
	const heading = "NO\tWHEN\tBY\tWHAT\tERASED\tNODES\tMAILBOXES"
	return printList(ctx, in, "erase list", asJSON, heading, func(r adminapi.ErasureResult) string {
		by := cmp.Or(r.By, "command line")
		what := r.Kind
		nodes := "done"
		if r.Number != 0 {
			what = fmt.Sprintf("%s %d", r.Kind, r.Number)
		}

		up, away := r.Waiting()
		switch {
		case r.Gone == nil:
			nodes = "erasing records"
		case len(up)+len(away) > 0:
			nodes = "waiting for " + strings.Join(append(up, away...), ", ")
		}
		mailboxes := formatErasedMailboxes(r.Mailboxes)
		if r.More {
			mailboxes += "\nOlder erasures are listed in the browser, at /erase."
		}
		return fmt.Sprintf("%d\t%s\t%s\t%s\t%s\t%s\t%s",
			r.ID, r.At.Local().Format("2006-01-02 15:04"), by, what, formatTally(r.EraseTally), nodes, mailboxes)
	})
}
