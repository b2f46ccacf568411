// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"maps"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/cmd/internal/shell"
	"refdesk/gateway/format/sheet"
)

// grantsAccess reports whether the import publishes rows or creates accounts.
func (c importCommand) grantsAccess() bool {
	return c.kind == desk.ImportedFAQs || c.kind == desk.ImportedStaff
}

// checkAccess refuses an import of FAQs or staff that would publish a row or create an account on an
// assumption. It must run before the import, which stores what it assumes.
func (c importCommand) checkAccess(in *invocation, f fileFlags, preview previewFunc) error {
	if !c.grantsAccess() {
		return nil
	}

	overrides := f.mapping.given()
	report, err := preview(overrides)
	switch {
	case err != nil && f.dryRun:
		return nil // the dry run reports it
	case err != nil: // the error may be temporary, and the import must not run unchecked
		in.printReport(f, report)
		return fmt.Errorf("%s: %w", f.name, f.withMappingHint(err, report))
	}

	questions := accessQuestions(report, overrides, preview)
	switch {
	case questions == "":
		return nil
	case f.dryRun:
		fmt.Fprintf(in.stderr, "%s: needs an answer, because access is in doubt:%s\n", f.name, questions)
		return nil
	}

	for _, d := range report.OpenDoubts() {
		questions += "\n" + d.Cause + "; " + answerHint(d)
	}
	return fmt.Errorf("%s: nothing was changed, because access is in doubt:%s", f.name, questions)
}

// accessQuestions lists the undecided columns that may restrict access, and the values that are only
// assumed to allow it, with the flags for each answer. Every line starts with a newline.
func accessQuestions(r sheet.Report, overrides sheet.Overrides, preview previewFunc) string {
	var out strings.Builder
	for _, heading := range r.UnmappedColumns(overrides) {
		if r.LikelyField(heading) != sheet.GroupField {
			continue
		}

		fmt.Fprintf(&out, "\nthe column %q may restrict access", heading)
		fmt.Fprintf(&out, "\n  if it does not, add --map %s", quoteChoice(heading+"="))
		fmt.Fprintf(&out, "\n  if it does, add --map %s", quoteChoice(heading+"="+sheet.GroupField))

		asGroup := maps.Clone(overrides)
		asGroup[sheet.Key(heading)] = sheet.GroupField
		trial, _ := preview(asGroup) // it lists the values even if no row is left to import
		for _, c := range trial.Values {
			for _, v := range c.Values {
				if c.Heading == heading && v.NeedsChoice() {
					fmt.Fprintf(&out, "\n    and for %q, %s", v.Text, valueFlags(c, v))
				}
			}
		}
	}

	for _, c := range r.Values {
		for _, v := range c.Values {
			if v.Assumed && !v.Chosen {
				fmt.Fprintf(&out, "\n%q in the column %q may restrict access\n  add %s", v.Text, c.Heading, valueFlags(c, v))
			}
		}
	}
	return out.String()
}

// valueFlags returns the --value flag for each meaning that a value can have.
func valueFlags(c *sheet.ValueColumn, v *sheet.Value) string {
	heading := strings.ReplaceAll(c.Heading, "=", " ") // it would end the heading, and sheet.Key ignores it

	var flags []string
	for _, o := range c.Options {
		flags = append(flags, "--value "+quoteChoice(heading+"="+v.Text+"="+o.ID))
	}
	return strings.Join(flags, " or ")
}

// quoteChoice quotes a flag's argument for a shell, in the manual's double quotes where they are safe.
func quoteChoice(choice string) string {
	choice = textutil.Clean(choice)
	if strings.ContainsAny(choice, "\"$`\\!") {
		return shell.Quote(choice)
	}
	return `"` + choice + `"`
}
