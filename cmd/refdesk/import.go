// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
)

// importCommand describes one kind of import. The import subcommands share their other flags and
// their output.
type importCommand struct {
	kind      desk.ImportKind
	fileHint  string // describes the expected file, for error messages
	afterNote string // printed after an import that changed something
	// flags defines additional flags and returns a function that validates them after parsing.
	flags func(in *invocation, a *adminapi.ImportArgs) (check func() error)
}

// fileFlags are the flags and the argument that all imports have.
type fileFlags struct {
	name    string
	dryRun  bool
	noInput bool
	strict  bool
	saveAs  string // where to write the mapping
	names   sheet.Headings
	mapping *importMapping

	grantsAccess bool // see importCommand.grantsAccess
}

// importFlags defines the flags and the argument that all imports have, and returns a function that
// reads them after parsing. want describes the file for the error message.
func (in *invocation) importFlags(names sheet.Headings, want string) (read func() (fileFlags, error)) {
	var f fileFlags
	var columns, values, answers []string
	in.flags.BoolVar(&f.dryRun, "dry-run", false, "show how the file is parsed and what would change, without importing it")
	in.listFlag(&columns, "map",
		"map a column to a field, as `HEADING=FIELD`; HEADING= skips the column; may be repeated")
	in.listFlag(&values, "value", "map a value in a column, as `HEADING=VALUE=CHOICE`; may be repeated")
	in.listFlag(&answers, "answer", "answer a question about the file, as `QUESTION=CHOICE`; may be repeated")
	var encoding string
	in.encodingFlag(&encoding)
	saved := in.flags.String("mapping", "", "load the mapping and the answers from `FILE`")
	in.flags.StringVar(&f.saveAs, "save-mapping", "", "save the mapping and the answers to `FILE`")
	in.flags.BoolVar(&f.noInput, "no-input", false, "don't ask questions, even in a terminal")
	in.flags.BoolVar(&f.strict, "strict", false, "fail without changing anything if a column or value is not mapped")
	in.flags.BoolVar(&in.progress.quiet, "quiet", false, "don't show progress or ask questions")
	fileArg(in)

	return func() (_ fileFlags, err error) {
		f.name = in.arg()
		f.names = names
		f.mapping, err = newImportMapping(names, *saved, columns, values)
		if err != nil {
			return f, err
		}
		f.mapping.Encoding = cmp.Or(encoding, f.mapping.Encoding)
		for _, answer := range answers {
			if err := f.mapping.setAnswer(answer); err != nil {
				return f, err
			}
		}
		if f.name == "" {
			return f, usagef("specify the file to import: %s, or - for standard input", want)
		}
		return f, nil
	}
}

// run imports a file into the desk on this machine. With --dry-run it only shows what would change.
func (c importCommand) run(in *invocation) action {
	a := adminapi.ImportArgs{Kind: c.kind}
	check := func() error { return nil }
	if c.flags != nil {
		check = c.flags(in, &a)
	}
	readFlags := in.importFlags(adminapi.ImportHeadings(c.kind), c.fileHint)

	return func(ctx context.Context) error {
		f, err := readFlags()
		if err != nil {
			return err
		}
		if err := check(); err != nil {
			return err
		}

		data, err := c.readFile(f.name)
		if err != nil {
			return err
		}
		if err := in.importPrompter(f).settleEncoding(ctx, f.name, data, &f.mapping.Encoding); err != nil {
			return err
		}

		var target adminapi.RotaResult
		if c.kind == desk.ImportedRota {
			if target, err = fetchRota(ctx, in, a.Department); err != nil {
				return err
			}
			a.Department = target.Department.ID
		}

		f.grantsAccess = c.grantsAccess()
		a.Name = filepath.Base(f.name)
		send := func(overrides sheet.Overrides, dryRun bool) (adminapi.ImportResult, error) {
			defer in.progress.end()
			a.Columns = overrides
			a.Try = dryRun
			r, err := adminapi.Import(ctx, in.dir, data, a, in.progress.update)
			return r, addFlagHints(r.Report, err)
		}

		preview := func(overrides sheet.Overrides) (sheet.Report, error) {
			r, err := send(overrides, true)
			return r.Report, err
		}
		if err := in.settleMapping(ctx, f, preview); err != nil {
			return err
		}
		if err := c.checkAccess(in, f, preview); err != nil {
			return err
		}

		r, err := send(f.mapping.given(), f.dryRun)
		if err != nil {
			in.printReport(f, r.Report)
			return fmt.Errorf("%s: %w", f.name, f.withMappingHint(explainInterrupt(err, c.kind), r.Report))
		}

		in.printReport(f, r.Report)
		in.printColumnAdvice(f, r.Report, r.Undo)
		if a.Holds == "" {
			in.printKindAdvice(r)
		}
		if r.Access != "" {
			fmt.Fprintln(in.stderr, r.Access)
		}

		if c.kind == desk.ImportedRota && r.Shifts == 0 {
			return fmt.Errorf("%s has no future shifts for %s; nothing was changed (refdesk rota clear empties a rota)",
				f.name, target.Department.Name)
		}
		if r.Rota != nil {
			in.printRotaPreview(r.Rota)
		}

		fmt.Fprint(in.stdout, r.Summary)
		switch {
		case a.Try:
			fmt.Fprint(in.stdout, " Nothing has been changed yet.")
			if len(r.First) > 0 {
				fmt.Fprint(in.stdout, " The first:\n", strings.Join(r.First, "\n"))
			}
		case r.Changes > 0:
			fmt.Fprint(in.stdout, c.afterNote)
		}

		if r.Undo {
			fmt.Fprintf(in.stdout, " To undo the import within 24 hours: refdesk %s undo.", in.topic)
		}

		fmt.Fprintln(in.stdout)
		return nil
	}
}

// readFile reads the file to import. It refuses an oversized one by its size or, for a pipe, at the limit.
func (c importCommand) readFile(name string) (data []byte, err error) {
	var size int64
	if info, err := os.Stat(name); err == nil && name != "-" {
		size = info.Size()
	}

	if limit := adminapi.MaxImportSize(c.kind); size <= limit {
		data, err = readUpTo(name, limit+1)
		if err != nil {
			return nil, err
		}
		size = int64(len(data))
	}

	if err := adminapi.CheckImportSize(c.kind, size); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return data, nil
}

// undo undoes the last import.
func (c importCommand) undo(ctx context.Context, in *invocation) error {
	message, err := runJob[string](ctx, in, "import undo", adminapi.UndoArgs{Kind: c.kind})
	if err != nil {
		return explainInterrupt(err, c.kind)
	}

	fmt.Fprintln(in.stdout, message)
	return nil
}

// explainInterrupt replaces the error after Ctrl-C, since the node continues an import or undo of
// chats.
func explainInterrupt(err error, kind desk.ImportKind) error {
	if kind == desk.ImportedChats && errors.Is(err, context.Canceled) {
		return errors.New("the desk continues in the background")
	}
	return err
}

// printReport prints warnings about skipped or adjusted rows. With --dry-run it also prints the
// encoding and the column mapping in --map syntax.
func (in *invocation) printReport(f fileFlags, r sheet.Report) {
	if f.dryRun && r.Encoding != "" {
		fmt.Fprintf(in.stderr, "encoding: %s\n", r.Encoding)
	}

	var known []string
	for _, c := range r.Columns {
		if c.Holds != "" {
			known = append(known, fmt.Sprintf("%q=%s", c.Heading, c.Holds))
		}
	}

	if f.dryRun && len(known) > 0 {
		fmt.Fprintf(in.stderr, "columns: %s\n", strings.Join(known, ", "))
	}
	if len(r.Unread) > 0 {
		fmt.Fprintf(in.stderr, "ignored columns: %q\n", r.Unread)
	}

	if f.dryRun || r.OpenChoices() > 0 {
		in.printValues(r)
	}
	if n := r.OpenChoices(); n > 0 {
		fmt.Fprintf(in.stderr, "values not mapped: %d; %s\n", n, valueHint)
	}

	for _, m := range r.Remarks {
		at := f.name
		if m.Line > 0 {
			at = fmt.Sprintf("%s:%d", f.name, m.Line)
		}
		fmt.Fprintf(in.stderr, "%s: %s\n", at, m.Text)
	}

	if r.More > 0 {
		fmt.Fprintf(in.stderr, "%s: %d more warnings\n", f.name, r.More)
	}
	if f.dryRun {
		in.printDoubts(f, r)
	}
}
