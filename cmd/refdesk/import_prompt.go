// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
)

// previewFunc reads a file without importing it. The report is also valid with an error.
type previewFunc func(sheet.Overrides) (sheet.Report, error)

// settleMapping completes, checks and saves the mapping before an import. It asks only in a terminal,
// and leaves errors in the file for the import to report.
func (in *invocation) settleMapping(ctx context.Context, f fileFlags, preview previewFunc) error {
	prompt := in.importPrompter(f)
	if prompt == nil && !f.strict && f.saveAs == "" && len(f.mapping.Values) == 0 {
		return nil
	}

	report, fileErr := preview(f.mapping.given())
	for prompt != nil {
		changed, err := prompt.askColumns(ctx, f, report, fileErr)
		if err != nil {
			return err
		}
		if !changed {
			break
		}
		report, fileErr = preview(f.mapping.given())
	}

	if fileErr != nil && len(report.Values) == 0 {
		if f.saveAs != "" {
			fmt.Fprintf(in.stderr, "%s was not saved\n", f.saveAs)
		}
		if f.strict { // the error may be temporary, and the import must not run unchecked
			return fmt.Errorf("%s: %w", f.name, f.withMappingHint(fileErr, report))
		}
		return nil
	}
	if err := f.mapping.check(report); err != nil {
		return err
	}
	if unused := f.mapping.unused(report); len(unused) > 0 {
		fmt.Fprintf(in.stderr, "choices that apply to no row: %q\n", unused)
	}

	if prompt != nil && report.OpenChoices() > 0 {
		in.printValues(report)
		if err := prompt.askValues(ctx, f, report); err != nil {
			return err
		}
		report, _ = preview(f.mapping.given()) // the choices decide which rows are in doubt
	}
	if prompt != nil {
		var err error
		if report, err = prompt.askDoubts(ctx, f.mapping, report, preview); err != nil {
			return err
		}
	}

	if f.saveAs != "" {
		if err := f.mapping.save(f.saveAs, report); err != nil {
			return err
		}
	}
	if f.strict {
		return f.mapping.checkComplete(report)
	}
	return nil
}

// askColumns asks one question about all unrecognised columns, and reports whether the mapping changed.
func (a *prompter) askColumns(ctx context.Context, f fileFlags, r sheet.Report, fileErr error) (changed bool, err error) {
	overrides := f.mapping.given()
	headings := r.UnmappedColumns(overrides)
	lacksField := fileErr != nil && len(r.Values) == 0
	worthAsking := lacksField || f.strict || r.NeedsColumnReview(overrides)
	if len(headings) == 0 || !worthAsking || ctl.Code(fileErr) == adminapi.CodeAmbiguousDates {
		return false, nil
	}

	if lacksField {
		fmt.Fprintf(a.out, "%s: %s\n", f.name, fileErr)
	}
	fmt.Fprintln(a.out, "These columns are not recognised:")
	for _, heading := range headings {
		fmt.Fprintf(a.out, "  %q%s\n", heading, columnHint(r.LikelyField(heading)))
	}
	fmt.Fprintln(a.out, "The fields are:", fieldList(f.names))

	choices, err := a.askColumnChoices(ctx, f.names, headings)
	if err != nil {
		return false, err
	}

	// While a required field is missing, the importer has not examined the columns for restrictions.
	for _, heading := range headings {
		if field, ok := choices[sheet.Key(heading)]; ok || !lacksField {
			f.mapping.Columns[heading] = field
			changed = true
		}
	}
	return changed, nil
}

func columnHint(field string) string {
	switch field {
	case "":
		return ""
	case sheet.GroupField:
		return " (if it restricts access, map it to group)"
	}
	return " (perhaps " + field + ")"
}

// askColumnChoices reads the fields for any of the headings from one line.
func (a *prompter) askColumnChoices(ctx context.Context, names sheet.Headings, headings []string) (choices sheet.Overrides, err error) {
	const question = "Which do you need? Type HEADING=FIELD, with semicolons between several."

	_, err = a.ask(ctx, question, "none", func(answer string) (string, string) {
		if strings.EqualFold(answer, "none") {
			return "", ""
		}

		typed, err := names.Overrides(strings.Split(strings.Trim(answer, "; "), ";"))
		if err != nil {
			return "", err.Error()
		}
		for key := range typed {
			if !slices.ContainsFunc(headings, func(heading string) bool { return sheet.Key(heading) == key }) {
				return "", "Use the headings listed above, or type none."
			}
		}

		choices = typed
		return "", ""
	})
	return choices, err
}

// askValues asks for each unmapped value, and records the answers in f and r.
func (a *prompter) askValues(ctx context.Context, f fileFlags, r sheet.Report) error {
	const skipRest = "*"

	for _, c := range r.Values {
		for _, v := range c.Values {
			if !v.NeedsChoice() {
				continue
			}

			preset := v.Choice
			if f.grantsAccess { // Enter must not grant what is only assumed
				preset = c.Options[0].ID
			}

			question := fmt.Sprintf("%s: import %q as (* skips this column)?", c.Heading, v.Text)
			choice, err := a.ask(ctx, question, preset, func(answer string) (string, string) {
				if option, ok := c.Find(answer); ok || answer == skipRest {
					return option.ID, ""
				}
				return "", "The choices are: " + optionList(c.Target)
			})
			if err != nil {
				return err
			}
			if choice == "" {
				break
			}

			f.mapping.setValue(c.Heading, v.Text, choice)
			v.Choice = choice
			v.Chosen = true
		}
	}
	return nil
}
