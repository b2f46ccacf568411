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
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// librarySet creates a library or updates the fields given as flags.
func librarySet(in *invocation) action {
	var l desk.Library
	f := in.flags
	f.StringVar(&l.Name, "name", "", "name shown to patrons (default: the short name)")
	in.commasFlag(&l.Departments, "departments",
		"comma-separated `DEPARTMENTS` of the library (default: the one with the same short name)")
	f.StringVar(&l.Profile, "card", "",
		"Markdown `FILE` with the library profile for staff: hours, fees, contacts (- for standard input)")
	var encoding string
	in.encodingFlag(&encoding)
	f.StringVar(&l.Color, "color", "", "brand colour, such as #7a1f3d (default: the desk's)")
	f.StringVar(&l.URL, "url", "", "URL of the library's website")
	f.StringVar(&l.PrivacyURL, "privacy-statement", "", "`URL` of the library's privacy statement")
	f.StringVar(&l.Helpline, "helpline", "",
		"one line of emergency contact information for patrons (default: the desk's)")
	in.commasFlag(&l.Contacts, "contacts",
		"comma-separated `ACCOUNTS` of the library's staff to alert when a patron may be in danger (default: its leads)")
	f.BoolVar(&l.NamesPartners, "name-partners", false,
		"show patrons which library partner staff belong to, as in Ana (North Library)")
	in.secondsFlag(&l.RingFallback, "fallback-after",
		"`SECONDS` before an unclaimed chat also rings for fallback staff (0: use the desk-wide setting)")
	nameArg(in)

	return func(ctx context.Context) (err error) {
		id := in.arg()
		var all []desk.Library
		if err := in.call(ctx, "library list", nil, &all); err != nil {
			return err
		}

		cardFile := l.Profile
		l = desk.Library{ID: id, Name: id, Departments: []string{id}}
		i := slices.IndexFunc(all, func(l desk.Library) bool { return strings.EqualFold(l.ID, id) })
		if i >= 0 {
			l = all[i]
		}

		oldDepartments := l.Departments
		l.RemovedAt = 0
		if err := in.applyFlags(); err != nil {
			return err
		}
		if cardFile != "" {
			l.Profile, err = in.readCard(ctx, cardFile, encoding)
			if err != nil {
				return err
			}
		}

		if err := in.call(ctx, "library set", l, &l); err != nil {
			return err
		}

		fmt.Fprintf(in.stdout, "%s (%s) has %s: %s.\n",
			l.Name, l.ID, wording.CountPlain(len(l.Departments), "department"), wording.List(l.Departments))
		if i >= 0 && !slices.Equal(oldDepartments, l.Departments) {
			fmt.Fprintln(in.stderr, "Chats and tickets move with their department. If a department has no library, they belong to the whole desk.")
		}
		if i < 0 && len(all) == 1 {
			return offerAdoption(ctx, in, all[0].ID, l.ID)
		}
		return nil
	}
}

// offerAdoption asks which of the first two libraries should own the existing FAQs, saved replies
// and patron directory. Without a terminal it prints the command to run instead.
func offerAdoption(ctx context.Context, in *invocation, first, second string) error {
	var unowned string
	if err := in.call(ctx, "library unowned", nil, &unowned); err != nil || unowned == "" {
		return err
	}

	notice := "The desk has " + unowned + " not assigned to a library. Unassigned FAQs and saved replies reach every library's " +
		"patrons, and no library can see an unassigned directory."
	a := in.prompter()
	if a == nil {
		fmt.Fprintf(in.stderr, "%s To assign them: refdesk library adopt %s\n", notice, first)
		return nil
	}

	fmt.Fprintln(in.stdout, notice)
	question := fmt.Sprintf("Who should own them: %s, %s or everybody?", first, second)
	owner, err := a.ask(ctx, question, first, func(answer string) (string, string) {
		answer = strings.ToLower(answer)
		if answer != first && answer != second && answer != "everybody" {
			return "", "Please type one of these three words."
		}
		return answer, ""
	})
	if err != nil || owner == "everybody" {
		return nil //nolint:nilerr // the library is there, and library adopt can follow at any time
	}

	return libraryAdopt(ctx, in, owner)
}

func libraryAdopt(ctx context.Context, in *invocation, id string) error {
	var message string
	if err := in.call(ctx, "library adopt", id, &message); err != nil {
		return err
	}
	fmt.Fprintln(in.stdout, message)
	return nil
}

// libraryExport writes a library's data to an archive.
func libraryExport(in *invocation) action {
	in.arguments(2, unexpectedArg)

	return func(ctx context.Context) error {
		if len(in.args) < 2 {
			return usagef("specify the library and the output file: refdesk library export north north.zip")
		}

		r, err := adminapi.ExportLibrary(ctx, in.dir, in.args[0], in.args[1], in.progress.update)
		in.progress.end()
		if err != nil {
			return err
		}

		fmt.Fprintf(in.stdout, "%s, and the library's FAQs, saved replies, staff and profile.\n", summarizeArchive(in, in.args[1], r))
		return nil
	}
}

// readCard reads a library profile from a file.
func (in *invocation) readCard(ctx context.Context, name, encoding string) (string, error) {
	const maxBytes = 4 * desk.MaxLibraryProfile
	tooLong := fmt.Errorf("%s exceeds the limit of %d characters for a library profile", name, desk.MaxLibraryProfile)

	data, err := readUpTo(name, maxBytes+1)
	if err != nil {
		return "", err
	}
	if len(data) > maxBytes {
		return "", tooLong
	}
	if err := in.importPrompter(fileFlags{name: name}).settleEncoding(ctx, name, data, &encoding); err != nil {
		return "", err
	}

	text, _, err := sheet.Decode(data, encoding)
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}

	text = strings.TrimSpace(text)
	if len([]rune(text)) > desk.MaxLibraryProfile {
		return "", tooLong
	}
	return text, nil
}

func libraryList(in *invocation) action {
	asJSON := in.jsonFlag()

	return func(ctx context.Context) error {
		var all []desk.Library
		if err := in.call(ctx, "library list", nil, &all); err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(jsonList(all, libraryJSON))
		}
		if len(all) == 0 {
			fmt.Fprintln(in.stdout, "No libraries are defined. If several share this desk, add each with refdesk library set NAME --departments LIST.")
			return nil
		}

		w := in.table("ID\tNAME\tDEPARTMENTS\tFALLBACK RINGS\tPROFILE CONFIRMED")
		for _, l := range all {
			if l.RemovedAt != 0 {
				fmt.Fprintf(in.stderr, "%s (%s) was removed on %s\n", l.Name, l.ID, l.RemovedAt.Std().Local().Format(time.DateOnly))
				continue
			}

			after := "as usual"
			confirmed := "no profile"
			if l.RingFallback > 0 {
				after = "after " + (time.Duration(l.RingFallback) * time.Second).String()
			}
			if l.Profile != "" {
				confirmed = l.ProfileConfirmed.Std().Local().Format(time.DateOnly) + " by " + cmp.Or(l.ProfileBy, "an admin")
			}

			fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", l.ID, l.Name, strings.Join(l.Departments, " "), after, confirmed)
		}

		return w.Flush()
	}
}

// libraryRemove prints the effects of removing a library and removes it, after confirmation if on a
// terminal.
func libraryRemove(in *invocation) action {
	var a adminapi.RemovalArgs
	in.flags.StringVar(&a.To, "to", "",
		"`ID` of the library that takes over its departments, chats, tickets, FAQs and saved replies (default: they stay private)")
	dryRun := in.flags.Bool("dry-run", false, "show what would happen without removing the library")
	nameArg(in)

	return func(ctx context.Context) error {
		a.ID = in.arg()
		var plan []string
		if err := in.call(ctx, "library plan", a, &plan); err != nil {
			return err
		}

		switch text, prompt := strings.Join(plan, "\n"), in.prompter(); {
		case *dryRun:
			fmt.Fprintln(in.stdout, text+"\nNothing has been changed yet.")
			return nil
		case prompt == nil:
			fmt.Fprintln(in.stderr, text)
		default:
			if err := prompt.confirm(ctx, text); err != nil {
				return err
			}
		}

		return in.do(ctx, "library remove", a,
			a.ID+" is no longer a separate library. Its departments stay, with their chats and tickets.")
	}
}
