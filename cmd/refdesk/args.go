// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"refdesk/cluster/desk"
)

// longConfigFlag is the long form of -c. The help mentions it in the usage of -c.
const longConfigFlag = "config"

// parse parses flags up to the next positional argument.
func (in *invocation) parse() error {
	if in.flags.Lookup("c") != nil && in.flags.Lookup(longConfigFlag) == nil {
		in.flags.Func(longConfigFlag, "", func(file string) error { return in.flags.Set("c", file) })
	}

	if err := in.flags.Parse(in.args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return err
		}
		return usagef("%w%s", err, in.suggestFlag(err))
	}

	in.args = in.flags.Args()
	return nil
}

// applyFlags parses the command line again. A command calls it after loading a record into the flag
// variables, so that only the given flags override the record. An empty value clears its field.
func (in *invocation) applyFlags() {
	in.args = in.allArgs
	_, _ = in.arguments(len(in.allArgs), unexpectedArg) // the first parse succeeded
	in.flags.Visit(func(f *flag.Flag) { in.ignoresEmpty[f.Name] = false })
}

// given reports whether a flag has been set.
func (in *invocation) given(name string) (set bool) {
	in.flags.Visit(func(f *flag.Flag) { set = set || f.Name == name })
	return set
}

// usageError is an invalid command line. It results in exit status 2.
type usageError struct{ error }

func usagef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// unexpectedArg is the default error format for an excess argument.
const unexpectedArg = "unexpected argument %q"

// arguments returns up to limit positional arguments, parsing flags before, between and after them.
// excess is the error format for one argument too many.
func (in *invocation) arguments(limit int, excess string) ([]string, error) {
	var got []string
	for {
		if err := in.parse(); err != nil {
			return nil, err
		}
		if len(in.args) == 0 {
			return got, nil
		}
		if len(got) == limit {
			return nil, usagef("%s%s", fmt.Sprintf(excess, in.args[0]), in.suggestDir(in.args[0]))
		}

		got = append(got, in.args[0])
		in.args = in.args[1:]
	}
}

// argument is like arguments, for exactly one argument. missing is the error message if it is
// absent.
func (in *invocation) argument(excess, missing string) (string, error) {
	got, err := in.arguments(1, excess)
	if err == nil && len(got) == 0 {
		err = usageError{errors.New(missing)}
	}
	return strings.Join(got, ""), err
}

// nameArg returns the argument that names an account, a department or a library.
func nameArg(in *invocation) (string, error) {
	return in.argument(in.verb+" takes one name; unexpected argument %q", in.verb+" takes one name")
}

// idArg returns the ID of a mail account or webhook, in lower case.
func idArg(in *invocation) (string, error) {
	id, err := in.argument(unexpectedArg, "missing ID; refdesk "+in.flags.Name()+" list shows them")
	return strings.ToLower(strings.TrimSpace(id)), err
}

// fileArg returns the optional file argument, or "".
func fileArg(in *invocation) (string, error) {
	names, err := in.arguments(1, "expected one file; unexpected argument %q")
	return strings.Join(names, ""), err
}

// listFlag defines a flag that may be repeated, and appends its values to a list.
func (in *invocation) listFlag(list *[]string, name, usage string) {
	in.flags.Func(name, usage, func(s string) error {
		*list = append(*list, s)
		return nil
	})
}

// commasFlag defines a flag for a comma-separated list. If the flag is given, the list is non-nil
// even when empty.
func (in *invocation) commasFlag(list *[]string, name, usage string) {
	in.flags.Func(name, usage, func(s string) error {
		*list = append([]string{}, splitCommas(s)...)
		return nil
	})
}

// secondsFlag defines a flag for a duration in seconds. The node validates the value.
func (in *invocation) secondsFlag(seconds *uint64, name, usage string) {
	in.flags.Func(name, usage, func(s string) error {
		*seconds = desk.Seconds(s)
		return nil
	})
}

// readUpTo reads at most limit bytes of a file, or of standard input if name is "-".
func readUpTo(name string, limit int64) ([]byte, error) {
	if name == "-" {
		return io.ReadAll(io.LimitReader(os.Stdin, limit))
	}

	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}

	data, err := io.ReadAll(io.LimitReader(f, limit))
	return data, errors.Join(err, f.Close())
}
