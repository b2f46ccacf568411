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
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/sheet"
)

// rotaFlag defines --department, which selects the rota.
func (in *invocation) rotaFlag() *string {
	return in.flags.String("department", "", "department that the rota belongs to (default: the desk's default department)")
}

// namedRota parses a command line that only names a department, and returns that department's rota.
func (in *invocation) namedRota(ctx context.Context) (adminapi.RotaResult, error) {
	department := in.rotaFlag()
	if _, err := in.arguments(0, "unexpected argument %q; specify the department with --department"); err != nil {
		return adminapi.RotaResult{}, err
	}
	return fetchRota(ctx, in, *department)
}

func fetchRota(ctx context.Context, in *invocation, department string) (r adminapi.RotaResult, err error) {
	err = in.call(ctx, "rota get", adminapi.RotaArgs{Department: department}, &r)
	return r, err
}

func rotaArgs(current desk.Rota, shifts []desk.Shift) adminapi.RotaSetArgs {
	return adminapi.RotaSetArgs{Command: desk.EncodeCommand(nil, &desk.SetRota{
		Department: current.Department,
		Version:    current.Version,
		Shifts:     shifts,
	})}
}

// printCoverage prints who would be on duty and which opening hours would be unstaffed.
func printCoverage(ctx context.Context, in *invocation, current desk.Rota, shifts []desk.Shift) error {
	var o rota.DutyPreview
	if err := in.call(ctx, "rota try", rotaArgs(current, shifts), &o); err != nil {
		return err
	}

	fmt.Fprintln(in.stdout, o.Now)
	in.printDays(o.Days)
	if len(o.Gaps) > 0 {
		fmt.Fprintf(in.stdout, "No shift covers these opening hours: %s.\n", strings.Join(o.Gaps, ", "))
	}

	if o.FirstDay != "" {
		fmt.Fprintf(in.stdout, "First week, from %s:\n", o.FirstDay)
		in.printDays(o.FirstWeek)
	}
	return nil
}

func (in *invocation) printDays(days []rota.DutyPreviewDay) {
	for _, d := range days {
		fmt.Fprintf(in.stdout, "  %-10s  %s\n", d.Day, cmp.Or(strings.Join(d.On, "; "), "nobody"))
	}
}

// rotaImport replaces the shifts of a department with those of a file, from its first date on.
func rotaImport(ctx context.Context, in *invocation) error {
	department := in.rotaFlag()
	dates := in.datesFlag()
	f, err := in.importFlags(rotafile.Headings(), "a calendar (.ics), a spreadsheet (.csv, .xlsx)")
	if err != nil {
		return err
	}
	if err := checkDates(*dates); err != nil {
		return err
	}

	data, err := readUpTo(f.name, rotafile.MaxFile+1)
	if err == nil && len(data) <= rotafile.MaxFile { // a larger file is cut off, and refused below
		err = in.importPrompter(f).settleEncoding(ctx, f.name, data, &f.mapping.Encoding)
	}
	if err != nil {
		return err
	}

	current, err := fetchRota(ctx, in, *department)
	if err != nil {
		return err
	}

	order := map[string]rota.DateOrder{"": rota.UnknownOrder, "day": rota.DayFirst, "month": rota.MonthFirst}[*dates]
	var parsed rotafile.Imported
	read := func(overrides sheet.Overrides) (_ sheet.Report, err error) {
		options := rotafile.ImportOptions{Order: order, Overrides: overrides, Current: current.Rota.Shifts, Special: current.Special}
		options.KeepEnded = current.KeepEnded
		parsed, err = rotafile.Import(data, current.Department, current.Staff, time.Now(), options)
		if _, ok := errors.AsType[*rota.AmbiguousDates](err); ok {
			err = fmt.Errorf("%w; specify --dates day or --dates month", err)
		}
		return parsed.Report, err
	}
	if err := in.settleMapping(ctx, f, read); err != nil {
		return err
	}

	report, err := read(f.mapping.given())
	in.printReport(f, report)
	if err == nil && !f.dryRun {
		err = report.CheckDoubts()
	}
	if err != nil {
		return fmt.Errorf("%s: %w", f.name, f.withMappingHint(err, report))
	}

	in.printColumnAdvice(f, report, false)
	if len(parsed.Shifts) == 0 {
		return fmt.Errorf("%s has no future shifts for %s; nothing was changed (refdesk rota clear empties a rota)",
			f.name, current.Department.Name)
	}

	added, removed := parsed.Changes()
	if f.dryRun {
		for _, s := range removed {
			fmt.Fprintln(in.stdout, "-", s)
		}

		for _, s := range added {
			fmt.Fprintln(in.stdout, "+", s)
		}

		for i := range parsed.Kept {
			fmt.Fprintln(in.stdout, "=", rota.Summary(&parsed.Kept[i]))
		}

		if err := printCoverage(ctx, in, current.Rota, parsed.Rota()); err != nil {
			return err
		}
	} else if err := in.call(ctx, "rota set", rotaArgs(current.Rota, parsed.Rota()), nil); err != nil {
		return err
	}

	fmt.Fprintf(in.stdout, "%s: %d new, %d removed, %d unchanged.",
		current.Department.Name, len(added), len(removed), len(parsed.Shifts)-len(added))
	if notes := parsed.Notes(); notes != "" {
		fmt.Fprint(in.stdout, " ", notes)
	}
	if f.dryRun {
		fmt.Fprint(in.stdout, " Nothing has been changed yet.")
	}

	fmt.Fprintln(in.stdout)
	return nil
}

func rotaList(ctx context.Context, in *invocation) error {
	asJSON := in.jsonFlag()
	r, err := in.namedRota(ctx)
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

func rotaClear(ctx context.Context, in *invocation) error {
	r, err := in.namedRota(ctx)
	if err != nil {
		return err
	}
	return in.do(ctx, "rota set", rotaArgs(r.Rota, nil),
		r.Department.Name+" has no rota any more: everybody is on duty while it is open.")
}
