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
	"refdesk/cmd/internal/setup"
)

// parse parses the flags, and leaves the arguments.
func (in *invocation) parse() error {
	for former, name := range formerFlags {
		if in.flags.Lookup(name) != nil && in.flags.Lookup(former) == nil {
			in.flags.Func(former, "", func(s string) error { return in.flags.Set(name, s) })
		}
	}
	if err := in.flags.Parse(in.args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return err
		}
		return usageError{err}
	}
	in.args = in.flags.Args()
	return nil
}

// applyFlags parses the command line again. A command calls it after reading a record into the flags' variables, so only what was given changes.
func (in *invocation) applyFlags() {
	in.args = in.given
	_, _ = in.arguments(len(in.given), tooMuch) // it has gone well before
}

// usageError is a mistake on the command line, for which refdesk exits with 2.
type usageError struct{ error }

func usagef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// What the error for an excess argument says about it.
const (
	tooMuch = "unexpected argument %q"
	whatIs  = "what is %q?"
)

// arguments parses flags that may stand before, between and after up to most arguments. One more is refused with the format
// excess, which gets it.
func (in *invocation) arguments(most int, excess string) ([]string, error) {
	var got []string
	for {
		if err := in.parse(); err != nil {
			return nil, err
		}
		if len(in.args) == 0 {
			return got, nil
		}
		if len(got) == most {
			return nil, usagef(excess, in.args[0])
		}
		got, in.args = append(got, in.args[0]), in.args[1:]
	}
}

// argument does the same for a command that needs one argument. missing is the error without it.
func (in *invocation) argument(excess, missing string) (string, error) {
	got, err := in.arguments(1, excess)
	if err == nil && len(got) == 0 {
		err = usageError{errors.New(missing)}
	}
	return strings.Join(got, ""), err
}

// oneName reads the argument that names a person, a department or a library.
func oneName(in *invocation) (string, error) {
	return in.argument(in.verb+" takes one name; what is %q?", in.verb+" takes one name")
}

// listedID reads the argument that names a mail account or a webhook, in any letter case.
func listedID(in *invocation) (string, error) {
	id, err := in.argument(tooMuch, "say which one; refdesk "+in.flags.Name()+" list shows them")
	return strings.ToLower(strings.TrimSpace(id)), err
}

// fileName reads the argument that names a file, and returns "" without one.
func fileName(in *invocation) (string, error) {
	names, err := in.arguments(1, "one file at a time; unexpected argument %q")
	return strings.Join(names, ""), err
}

// dirFlag defines the flag that selects a node on this machine by its data directory.
func (in *invocation) dirFlag() {
	in.dir = setup.DataDir()
	in.flags.Func("dir", "the node's data directory, `DIR` (default: ./data if it holds a desk, otherwise "+setup.ServiceDir+")", func(s string) error {
		in.dir = setup.DataIn(s)
		return nil
	})
}

// configFile defines the flag that names a node's configuration.
func (in *invocation) configFile(usage string) *string {
	file := setup.ConfigFile()
	in.flags.Func("c", usage+" (default: ./refdesk.toml if there is one, otherwise that in "+setup.ServiceDir+")", func(s string) error {
		file = s
		return nil
	})
	return &file
}

// listFlag defines a flag that may be repeated, and appends its values to a list.
func (in *invocation) listFlag(list *[]string, name, usage string) {
	in.flags.Func(name, usage, func(s string) error {
		*list = append(*list, s)
		return nil
	})
}

// commasFlag defines a flag for a list with commas. Once it is given, the list isn't nil.
func (in *invocation) commasFlag(list *[]string, name, usage string) {
	in.flags.Func(name, usage, func(s string) error {
		*list = append([]string{}, commas(s)...)
		return nil
	})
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

// secondsFlag defines a flag for a time, which the desk checks.
func (in *invocation) secondsFlag(seconds *uint64, name, usage string) {
	in.flags.Func(name, usage, func(s string) error {
		*seconds = desk.Seconds(s)
		return nil
	})
}

// readUpTo reads at most most bytes of a file; "-" is standard input.
func readUpTo(name string, most int64) ([]byte, error) {
	if name == "-" {
		return io.ReadAll(io.LimitReader(os.Stdin, most))
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(f, most))
	return data, errors.Join(err, f.Close())
}
