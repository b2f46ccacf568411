// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
)

// rotaFlag defines --department, which selects the rota.
func (in *invocation) rotaFlag(department *string) {
	in.flags.StringVar(department, "department", "", "department that the rota belongs to (default: the desk's default department)")
}

// onlyRotaFlag is rotaFlag for a command that takes no arguments.
func (in *invocation) onlyRotaFlag() (department *string) {
	department = new("")
	in.rotaFlag(department)
	in.arguments(0, "unexpected argument %q; specify the department with --department")
	return department
}

func fetchRota(ctx context.Context, in *invocation, department string) (r adminapi.RotaResult, err error) {
	err = in.call(ctx, "rota get", adminapi.RotaArgs{Department: department}, &r)
	return r, err
}

func rotaImport() importCommand {
	return importCommand{
		kind:     desk.ImportedRota,
		fileHint: "a calendar (.ics), a spreadsheet (.csv, .xlsx)",
		flags: func(in *invocation, a *adminapi.ImportArgs) func() error {
			in.rotaFlag(&a.Department)
			return in.datesFlag(a)
		},
	}
}

// printRotaPreview prints the changes, who would be on duty, and which opening hours would be unstaffed.
func (in *invocation) printRotaPreview(p *adminapi.RotaPreview) {
	printAll := func(mark string, shifts []string) {
		for _, s := range shifts {
			fmt.Fprintln(in.stdout, mark, s)
		}
	}
	printAll("-", p.Removed)
	printAll("+", p.Added)
	printAll("=", p.Kept)

	fmt.Fprintln(in.stdout, p.Duty.Now)
	in.printDays(p.Duty.Days)
	if len(p.Duty.Gaps) > 0 {
		fmt.Fprintf(in.stdout, "No shift covers these opening hours: %s.\n", strings.Join(p.Duty.Gaps, ", "))
	}

	if p.Duty.FirstDay != "" {
		fmt.Fprintf(in.stdout, "First week, from %s:\n", p.Duty.FirstDay)
		in.printDays(p.Duty.FirstWeek)
	}
}

func (in *invocation) printDays(days []rota.DutyPreviewDay) {
	for _, d := range days {
		fmt.Fprintf(in.stdout, "  %-10s  %s\n", d.Day, cmp.Or(strings.Join(d.On, "; "), "nobody"))
	}
}

func rotaList(in *invocation) action {
	asJSON := in.jsonFlag()
	department := in.onlyRotaFlag()

	return func(ctx context.Context) error {
		r, err := fetchRota(ctx, in, *department)
		if err != nil {
			return err
		}
		if *asJSON {
			return in.printJSON(jsonList(r.Rota.Shifts, shiftJSON))
		}
		if len(r.Rota.Shifts) == 0 {
			fmt.Fprintf(in.stdout, "%s has no rota: everybody is on duty while it is open.\n", r.Department.Name)
			return nil
		}

		w := in.table("WHO\tWHEN\tWHERE")
		for i := range r.Rota.Shifts {
			shift := &r.Rota.Shifts[i]
			fmt.Fprintf(w, "%s\t%s\t%s\n", shift.Staff, rota.Describe(shift), shift.Location)
		}
		return w.Flush()
	}
}

func rotaClear(in *invocation) action {
	department := in.onlyRotaFlag()

	return func(ctx context.Context) error {
		r, err := fetchRota(ctx, in, *department)
		if err != nil {
			return err
		}

		command := desk.EncodeCommand(nil, &desk.SetRota{Department: r.Rota.Department, Version: r.Rota.Version})
		return in.do(ctx, "rota set", adminapi.RotaSetArgs{Command: command},
			r.Department.Name+" has no rota any more: everybody is on duty while it is open.")
	}
}
