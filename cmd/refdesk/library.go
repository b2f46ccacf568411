// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/wording"
)

// librarySet creates a library, or changes what the flags name.
func librarySet(ctx context.Context, in *invocation, dir *string) error {
	var (
		name        = in.flags.String("name", "", "name, as patrons read it (default: the short name)")
		departments = in.flags.String("departments", "", "its departments, separated by commas (default: the one with the same short name)")
		card        = in.flags.String("card", "", "`FILE` in Markdown with what whoever answers has to know: hours, fees, whom to call (-: standard input)")
		color       = in.flags.String("color", "", "colour of its pages, such as #7a1f3d (default: the desk's)")
		website     = in.flags.String("url", "", "address of its website")
		helpline    = in.flags.String("helpline", "", "one line that tells its patrons where to turn when they are in danger (default: the desk's)")
		ringBackup  = in.flags.Duration("ring-backup", 0, "how long a chat rings at home before it rings for the backups too, such as 30s (0: same as the whole desk)")
	)
	id, err := in.account("set")
	if err != nil {
		return err
	}
	all, err := libraries(ctx, *dir)
	if err != nil {
		return err
	}
	l := desk.Library{ID: id, Name: id, Departments: []string{id}}
	if i := slices.IndexFunc(all, func(l desk.Library) bool { return strings.EqualFold(l.ID, id) }); i >= 0 {
		l = all[i]
	}
	in.flags.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "name":
			l.Name = *name
		case "departments":
			l.Departments = commas(*departments)
		case "card":
			l.Card, err = readCard(*card)
		case "color":
			l.Color = *color
		case "url":
			l.URL = *website
		case "helpline":
			l.Helpline = *helpline
		case "ring-backup":
			l.RingBackup = uint64(max(*ringBackup, 0).Seconds())
		}
	})
	if err != nil {
		return err
	}
	if err := ctl.Call(ctx, *dir, "library set", l, &l); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s (%s) has %s: %s.\n", l.Name, l.ID, wording.CountPlain(len(l.Departments), "department"), wording.List(l.Departments))
	return nil
}

// readCard reads a library's card; an empty name removes it.
func readCard(name string) (string, error) {
	if name == "" {
		return "", nil
	}
	f, err := openInput(name)
	if err != nil {
		return "", err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, 4*desk.MaxCard+1))
	if err != nil {
		return "", err
	}
	text, _, err := sheet.Decode(data)
	if text = strings.TrimSpace(text); err == nil && len([]rune(text)) > desk.MaxCard {
		err = fmt.Errorf("%s is longer than the %d characters that a card can have", name, desk.MaxCard)
	}
	return text, err
}

func libraries(ctx context.Context, dir string) (all []desk.Library, err error) {
	err = ctl.Call(ctx, dir, "library list", nil, &all)
	return all, err
}

func libraryList(ctx context.Context, in *invocation, dir *string) error {
	if _, err := in.arguments(0, whatIs); err != nil {
		return err
	}
	all, err := libraries(ctx, *dir)
	if err != nil {
		return err
	}
	if len(all) == 0 {
		fmt.Fprintln(in.stdout, "The whole desk is one library. If several share it, refdesk library set NAME --departments … adds each of them.")
		return nil
	}
	w := tabwriter.NewWriter(in.stdout, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "ID\tNAME\tDEPARTMENTS\tBACKUPS RING\tCARD CONFIRMED")
	for _, l := range all {
		after, confirmed := "as usual", "no card"
		if l.RingBackup > 0 {
			after = "after " + (time.Duration(l.RingBackup) * time.Second).String()
		}
		if l.Card != "" {
			confirmed = l.CardConfirmed.Std().Local().Format(time.DateOnly) + " by " + cmp.Or(l.CardBy, "an administrator")
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", l.ID, l.Name, strings.Join(l.Departments, " "), after, confirmed)
	}
	return w.Flush()
}

func libraryRemove(ctx context.Context, in *invocation, dir *string) error {
	id, err := in.account("remove")
	if err != nil {
		return err
	}
	if err := ctl.Call(ctx, *dir, "library remove", id, nil); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s is no library of its own any more. Its departments stay, with their chats and tickets.\n", id)
	return nil
}
