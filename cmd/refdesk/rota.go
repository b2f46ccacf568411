// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
)

// rotaFlag defines the flag that says whose rota is meant.
func (in *invocation) rotaFlag() *string {
	return in.flags.String("department", "", "whose rota (default: the desk's default department)")
}

// namedRota parses a command line that only names a department, and returns that department's rota.
func (in *invocation) namedRota(ctx context.Context) (adminapi.RotaResult, error) {
	department := in.rotaFlag()
	if _, err := in.arguments(0, "unexpected argument %q; name the department with --department"); err != nil {
		return adminapi.RotaResult{}, err
	}
	return rotaOf(ctx, in, *department)
}

func rotaOf(ctx context.Context, in *invocation, department string) (r adminapi.RotaResult, err error) {
	err = in.call(ctx, "rota get", adminapi.RotaArgs{Department: department}, &r)
	return r, err
}

func rotaArgs(was desk.Rota, shifts []desk.Shift) adminapi.RotaSetArgs {
	return adminapi.RotaSetArgs{Command: desk.EncodeCommand(nil, &desk.SetRota{Department: was.Department, Version: was.Version, Shifts: shifts})}
}

// printOutlook prints who would be on duty, and which opening hours nobody would cover.
func printOutlook(ctx context.Context, in *invocation, was desk.Rota, shifts []desk.Shift) error {
	var o rota.Outlook
	if err := in.call(ctx, "rota try", rotaArgs(was, shifts), &o); err != nil {
		return err
	}
	fmt.Fprintln(in.stdout, o.Now)
	for _, d := range o.Days {
		fmt.Fprintf(in.stdout, "  %-10s  %s\n", d.Day, cmp.Or(strings.Join(d.On, "; "), "nobody"))
	}
	if len(o.Gaps) > 0 {
		fmt.Fprintf(in.stdout, "Nobody has these opening hours: %s.\n", strings.Join(o.Gaps, ", "))
	}
	return nil
}

// rotaImport replaces the shifts of a department with those of a file.
func rotaImport(ctx context.Context, in *invocation) error {
	department, dates := in.rotaFlag(), in.datesFlag()
	f, err := in.importFlags(rota.Names(), "a calendar (.ics), a table (.csv, .xlsx)")
	if err != nil {
		return err
	}
	if err := checkDates(*dates); err != nil {
		return err
	}
	data, err := readUpTo(f.name, rota.MaxFile+1)
	if err != nil {
		return err
	}
	was, err := rotaOf(ctx, in, *department)
	if err != nil {
		return err
	}
	order := map[string]rota.DateOrder{"": rota.Unsure, "day": rota.DayFirst, "month": rota.MonthFirst}[*dates]
	read, err := rota.Import(data, was.Department, was.Staff, time.Now(), order, f.columns)
	in.printReport(f, read.Report)
	if _, ok := errors.AsType[*rota.AmbiguousDates](err); ok {
		return fmt.Errorf("%s: %w; say which with --dates day or --dates month", f.name, err)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", f.name, err)
	}
	if len(read.Shifts) == 0 {
		return fmt.Errorf("%s has no future shifts for %s; nothing was changed (refdesk rota clear empties a rota)", f.name, was.Department.Name)
	}
	added, gone := rota.Changes(was.Rota.Shifts, read.Shifts)
	if f.try {
		for _, s := range gone {
			fmt.Fprintln(in.stdout, "-", s)
		}
		for _, s := range added {
			fmt.Fprintln(in.stdout, "+", s)
		}
		if err := printOutlook(ctx, in, was.Rota, read.Shifts); err != nil {
			return err
		}
	} else if err := in.call(ctx, "rota set", rotaArgs(was.Rota, read.Shifts), nil); err != nil {
		return err
	}
	fmt.Fprintf(in.stdout, "%s: %d new, %d gone, %d as they were.", was.Department.Name, len(added), len(gone), len(read.Shifts)-len(added))
	if read.Over > 0 {
		fmt.Fprintf(in.stdout, " %d are over and left out.", read.Over)
	}
	if f.try {
		fmt.Fprint(in.stdout, " Nothing was done yet.")
	}
	fmt.Fprintln(in.stdout)
	return nil
}

func rotaList(ctx context.Context, in *invocation) error {
	r, err := in.namedRota(ctx)
	if err != nil {
		return err
	}
	if len(r.Rota.Shifts) == 0 {
		fmt.Fprintf(in.stdout, "%s has no rota: everybody is on duty while it is open.\n", r.Department.Name)
		return nil
	}
	w := in.table("WHO\tWHEN\tWHERE")
	for i := range r.Rota.Shifts {
		shift := &r.Rota.Shifts[i]
		fmt.Fprintf(w, "%s\t%s\t%s\n", shift.Staff, rota.Describe(shift), shift.Place)
	}
	return w.Flush()
}

func rotaClear(ctx context.Context, in *invocation) error {
	r, err := in.namedRota(ctx)
	if err != nil {
		return err
	}
	return in.do(ctx, "rota set", rotaArgs(r.Rota, nil), r.Department.Name+" has no rota any more: everybody is on duty while it is open.")
}
