// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

// librarySet creates a library, or changes what the flags name.
func librarySet(ctx context.Context, in *invocation) error {
	var l desk.Library
	f := in.flags
	f.StringVar(&l.Name, "name", "", "name, as patrons read it (default: the short name)")
	in.commasFlag(&l.Departments, "departments", "its `DEPARTMENTS`, separated by commas (default: the one with the same short name)")
	f.StringVar(&l.Card, "card", "", "`FILE` in Markdown with what staff need to know to answer its patrons: hours, fees, whom to call (-: standard input)")
	f.StringVar(&l.Color, "color", "", "colour of its pages, such as #7a1f3d (default: the desk's)")
	f.StringVar(&l.URL, "url", "", "address of its website")
	f.StringVar(&l.Helpline, "helpline", "", "one line that tells its patrons where to turn when they are in danger (default: the desk's)")
	in.commasFlag(&l.Contacts, "contacts", "`ACCOUNTS` of its own that are called when a patron may be in danger, separated by commas (default: its leads)")
	f.BoolVar(&l.NamesPartners, "name-partners", false, "show patrons a partner's library after the name: Ana (North Library)")
	in.secondsFlag(&l.RingBackup, "ring-helpers", "for how many `SECONDS` a chat rings at its own library before it rings for the helpers too (0: same as the whole desk)")
	id, err := oneName(in)
	if err != nil {
		return err
	}
	var all []desk.Library
	if err := in.call(ctx, "library list", nil, &all); err != nil {
		return err
	}
	cardFile := l.Card
	l = desk.Library{ID: id, Name: id, Departments: []string{id}}
	i := slices.IndexFunc(all, func(l desk.Library) bool { return strings.EqualFold(l.ID, id) })
	if i >= 0 {
		l = all[i]
	}
	had := l.Departments
	l.Left = 0
	if in.applyFlags(); cardFile != "" {
		if l.Card, err = readCard(cardFile); err != nil {
			return err
		}
	}
	if err := in.call(ctx, "library set", l, &l); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s (%s) has %s: %s.\n", l.Name, l.ID, wording.CountPlain(len(l.Departments), "department"), wording.List(l.Departments))
	if i >= 0 && !slices.Equal(had, l.Departments) {
		fmt.Fprintln(in.stderr, "A department takes its chats and tickets along. Those of one that belongs to no library are the whole desk's.")
	}
	if i < 0 && len(all) == 1 {
		return askWhose(ctx, in, all[0].ID, l.ID)
	}
	return nil
}

// askWhose asks to which of a desk's first two libraries the things belong that it had before. A script is told how to say it.
func askWhose(ctx context.Context, in *invocation, first, second string) error {
	var unowned string
	if err := in.call(ctx, "library unowned", nil, &unowned); err != nil || unowned == "" {
		return err
	}
	there, a := "The desk has "+unowned+" from before. Such FAQs and replies reach every library's patrons, and no library sees such a directory.", in.asker()
	if a == nil {
		fmt.Fprintf(in.stderr, "%s If they are one library's: refdesk library adopt %s\n", there, first)
		return nil
	}
	fmt.Fprintln(in.stdout, there)
	whose, err := a.ask(ctx, fmt.Sprintf("Whose are they: %s, %s or everybody?", first, second), first, func(answer string) (string, string) {
		if answer = strings.ToLower(answer); answer != first && answer != second && answer != "everybody" {
			return "", "Please type one of these three words."
		}
		return answer, ""
	})
	if err != nil || whose == "everybody" {
		return nil //nolint:nilerr // the library is there, and library adopt can follow at any time
	}
	return libraryAdopt(ctx, in, whose)
}

func libraryAdopt(ctx context.Context, in *invocation, id string) error {
	var said string
	if err := in.call(ctx, "library adopt", id, &said); err != nil {
		return err
	}
	fmt.Fprintln(in.stdout, said)
	return nil
}

// libraryExport writes what a library takes along when it leaves.
func libraryExport(ctx context.Context, in *invocation) error {
	names, err := in.arguments(2, whatIs)
	if err != nil {
		return err
	}
	if len(names) < 2 {
		return usagef("name the library, and the file to write: refdesk library export north north.zip")
	}
	r, err := adminapi.ExportLibrary(ctx, in.dir, names[0], names[1], in.progress.tell)
	in.progress.end()
	if err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s, and the library's FAQs, replies, people and card.\n", archived(in, names[1], r))
	return nil
}

// readCard reads a library's card.
func readCard(name string) (string, error) {
	data, err := readUpTo(name, 4*desk.MaxCard+1)
	if err != nil {
		return "", err
	}
	text, _, err := sheet.Decode(data)
	if text = strings.TrimSpace(text); err == nil && len([]rune(text)) > desk.MaxCard {
		err = fmt.Errorf("%s is longer than the %d characters that a card can have", name, desk.MaxCard)
	}
	return text, err
}

func libraryList(ctx context.Context, in *invocation) error {
	if _, err := in.arguments(0, whatIs); err != nil {
		return err
	}
	var all []desk.Library
	if err := in.call(ctx, "library list", nil, &all); err != nil {
		return err
	}
	if len(all) == 0 {
		fmt.Fprintln(in.stdout, "The whole desk is one library. If several share it, refdesk library set NAME --departments … adds each of them.")
		return nil
	}
	w := in.table("ID\tNAME\tDEPARTMENTS\tBACKUPS RING\tCARD CONFIRMED") // scripts know the columns by these names
	for _, l := range all {
		if l.Left != 0 {
			fmt.Fprintf(in.stderr, "%s (%s) was removed on %s\n", l.Name, l.ID, l.Left.Std().Local().Format(time.DateOnly))
			continue
		}
		after, confirmed := "as usual", "no card"
		if l.RingBackup > 0 {
			after = "after " + (time.Duration(l.RingBackup) * time.Second).String()
		}
		if l.Card != "" {
			confirmed = l.CardConfirmed.Std().Local().Format(time.DateOnly) + " by " + cmp.Or(l.CardBy, "an admin")
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", l.ID, l.Name, strings.Join(l.Departments, " "), after, confirmed)
	}
	return w.Flush()
}

// libraryRemove says what removing a library means and, at a terminal, waits for a yes.
func libraryRemove(ctx context.Context, in *invocation) (err error) {
	var a adminapi.RemovalArgs
	in.flags.StringVar(&a.To, "to", "", "`ID` of the library that gets its departments, chats, tickets, FAQs and replies (default: they stay closed)")
	try := in.flags.Bool("try", false, "change nothing, only say what would happen")
	if a.ID, err = oneName(in); err != nil {
		return err
	}
	var plan []string
	if err := in.call(ctx, "library plan", a, &plan); err != nil {
		return err
	}
	switch text, asker := strings.Join(plan, "\n"), in.asker(); {
	case *try:
		fmt.Fprintln(in.stdout, text+"\nNothing was done yet.")
		return nil
	case asker == nil:
		fmt.Fprintln(in.stderr, text)
	default:
		if err := asker.confirm(ctx, text); err != nil {
			return err
		}
	}
	return in.do(ctx, "library remove", a, a.ID+" is no longer a separate library. Its departments stay, with their chats and tickets.")
}
