// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
)

// deptSet creates a department or updates the fields given as flags.
func deptSet(ctx context.Context, in *invocation) error {
	var d desk.Department
	f := in.flags
	overnight := false
	f.StringVar(&d.Name, "name", "", "its name")
	f.StringVar(&d.PublicName, "public-name", "", "its name for patrons, if that is another")
	f.StringVar(&d.TimeZone, "time-zone", "UTC", "time zone of its hours, such as Europe/Dublin")

	f.Func("hours", "opening `HOURS`, such as \"mon-fri 9:00-17:00, sat 10:00-13:00\", always or never; 9:00-5:00 goes on past midnight (default: never)",
		func(s string) (err error) {
			d.Hours, err = rota.ParseHours(s)
			overnight = slices.ContainsFunc(d.Hours, func(o desk.Opening) bool { return o.From == 0 && o.To < 12*60 })
			return err
		})

	in.commasFlag(&d.Tags, "tags", "`TAGS` to choose from, separated by commas (none: any tag is allowed)")
	in.commasFlag(&d.AnsweredBy, "answered-by", "other `DEPARTMENTS` whose staff also answer here, separated by commas")
	in.commasFlag(&d.Backups, "helpers",
		"who a chat rings for next if nobody takes it: `ACCOUNTS`, and departments as #ID, separated by commas")
	in.secondsFlag(&d.Deadline, "deadline",
		"within how many `SECONDS` somebody should take a chat; after that it rings for everybody (0: same as the whole desk)")
	f.BoolVar(&d.Default, "default", false, "send patrons here if they haven't chosen a department")
	id, err := nameArg(in)
	if err != nil {
		return err
	}

	d.ID, d.Name = id, id
	if in.verb == "set" {
		if err := in.call(ctx, "department get", id, &d); err != nil {
			return err
		}
	}

	wasDefault := d.Default
	in.applyFlags()
	if err := in.call(ctx, "department "+in.verb, d, &d); err != nil {
		return err
	}

	fmt.Fprintf(in.stdout, "%s (%s) is open: %s, %s.\n", d.Name, d.ID, rota.FormatHours(d.Hours), d.TimeZone)
	if overnight {
		fmt.Fprintln(in.stderr, "These hours go on past midnight. If you meant the afternoon, give them again: 9-17 or 9-5pm.")
	}
	if wasDefault && !d.Default {
		fmt.Fprintln(in.stderr, "Give another department --default: patrons who choose none need one, and so do people who are added without one.")
	}
	return nil
}

func deptList(ctx context.Context, in *invocation) error {
	if err := in.parse(); err != nil {
		return err
	}
	const heading = "ID\tNAME\tSTATE\tWAITING\tANSWERED BY\tHOURS"
	return printList(ctx, in, "department list", false, heading, func(d adminapi.DepartmentResult) string {
		id := d.ID
		if d.Default {
			id += " (default)"
		}
		return fmt.Sprintf("%s\t%s\t%s\t%d\t%s\t%s %s",
			id, d.Name, d.State, d.Waiting, strings.Join(d.AnsweredBy, " "), rota.FormatHours(d.Hours), d.TimeZone)
	})
}
