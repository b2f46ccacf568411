// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"flag"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node"
)

// deptSet creates a department, or changes what the flags name.
func deptSet(ctx context.Context, in *invocation) error {
	var (
		name     = in.flags.String("name", "", "its name")
		public   = in.flags.String("public-name", "", "its name for patrons, if that is another")
		zone     = in.flags.String("time-zone", "UTC", "time zone of its hours, such as Europe/Dublin")
		hours    = in.flags.String("hours", "never", "opening hours, such as \"mon-fri 9:00-17:00, sat 10:00-13:00\", always or never")
		tags     = in.flags.String("tags", "", "tags to choose from, separated by commas (none: any tag is allowed)")
		answered = in.flags.String("answered-by", "", "other departments whose staff also answer here, separated by commas")
		helpers  = in.flags.String("helpers", "", "who a chat rings for next if nobody takes it: accounts, and departments as #ID, separated by commas")
		deadline = in.flags.Duration("deadline", 0, "how soon somebody should take a chat, such as 90s; after that it rings for everybody (0: same as the whole desk)")
		def      = in.flags.Bool("default", false, "send patrons here if they haven't chosen a department")
	)
	id, err := oneName(in)
	if err != nil {
		return err
	}
	d := desk.Department{ID: id, Name: id, TimeZone: *zone}
	if in.verb == "set" {
		if err := in.call(ctx, "department get", id, &d); err != nil {
			return err
		}
	}
	in.flags.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "name":
			d.Name = *name
		case "public-name":
			d.PublicName = *public
		case "time-zone":
			d.TimeZone = *zone
		case "hours":
			d.Hours, err = rota.ParseHours(*hours)
		case "tags":
			d.Tags = commas(*tags)
		case "answered-by":
			d.AnsweredBy = commas(*answered)
		case "helpers":
			d.Backups = commas(*helpers)
		case "deadline":
			d.Deadline = uint64(max(*deadline, 0).Seconds())
		case "default":
			d.Default = *def
		}
	})
	if err != nil {
		return usageError{err}
	}
	if err := in.call(ctx, "department "+in.verb, d, &d); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s (%s) is open: %s, %s.\n", d.Name, d.ID, rota.FormatHours(d.Hours), d.TimeZone)
	return nil
}

// commas splits a list.
func commas(s string) (out []string) {
	for w := range strings.SplitSeq(s, ",") {
		if w = strings.TrimSpace(w); w != "" {
			out = append(out, w)
		}
	}
	return out
}

func deptList(ctx context.Context, in *invocation) error {
	if err := in.parse(); err != nil {
		return err
	}
	return printList(ctx, in, "department list", false, "ID\tNAME\tSTATE\tWAITING\tANSWERED BY\tHOURS", func(d node.DepartmentResult) string {
		id := d.ID
		if d.Default {
			id += " (default)"
		}
		return fmt.Sprintf("%s\t%s\t%s\t%d\t%s\t%s %s", id, d.Name, d.State, d.Waiting, strings.Join(d.AnsweredBy, " "), rota.FormatHours(d.Hours), d.TimeZone)
	})
}
