// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"refdesk/cluster/desk"
)

// flagSet holds a command's flags, sorted by name, and the variables that they are bound to.
type flagSet []boundFlag

// boundFlag keeps its value apart from its variable, so that a command can load a record into the
// variables and then apply the flags again.
type boundFlag struct {
	cli.Flag
	assign func() error // copies the parsed value to the variable
}

func (f boundFlag) name() string { return f.Names()[0] }

// bind adds a flag to s. assign gets the flag's value, if the flag is given.
func bind[T, C any, V cli.ValueCreator[T, C]](s *flagSet, f *cli.FlagBase[T, C, V], assign func(T) error) {
	f.Local = true
	f.TakesFile = true // any value is completed as a file name
	if f.Name == "c" {
		f.Aliases = []string{"config"}
	}

	*s = append(*s, boundFlag{f, func() error { return assign(f.Get().(T)) }})
	slices.SortFunc(*s, func(a, b boundFlag) int { return strings.Compare(a.name(), b.name()) })
}

// bindVar adds a flag that is stored in *p, which gets the default at once.
func bindVar[T comparable, C any, V cli.ValueCreator[T, C]](s *flagSet, p *T, f *cli.FlagBase[T, C, V]) *T {
	*p = f.Value
	if f.Value != *new(T) {
		f.DefaultText = fmt.Sprint(f.Value)
	}

	bind(s, f, func(value T) error {
		*p = value
		return nil
	})
	return p
}

func (s *flagSet) StringVar(p *string, name, value, usage string) *string {
	return bindVar(s, p, &cli.StringFlag{Name: name, Value: value, Usage: usage})
}

func (s *flagSet) BoolVar(p *bool, name string, value bool, usage string) *bool {
	return bindVar(s, p, &cli.BoolFlag{Name: name, Value: value, Usage: usage})
}

func (s *flagSet) IntVar(p *int, name string, value int, usage string) *int {
	return bindVar(s, p, &cli.IntFlag{Name: name, Value: value, Usage: usage})
}

func (s *flagSet) Uint64Var(p *uint64, name string, value uint64, usage string) *uint64 {
	return bindVar(s, p, &cli.Uint64Flag{Name: name, Value: value, Usage: usage})
}

func (s *flagSet) String(name, value, usage string) *string {
	return s.StringVar(new(string), name, value, usage)
}

func (s *flagSet) Bool(name string, value bool, usage string) *bool {
	return s.BoolVar(new(bool), name, value, usage)
}

// Func defines a flag that may be repeated. parse gets each value in order, even an empty one.
func (s *flagSet) Func(name, usage string, parse func(string) error) {
	bind(s, &cli.StringSliceFlag{Name: name, Usage: usage}, func(values []string) error {
		for _, value := range values {
			if err := parse(value); err != nil {
				return usagef("invalid value %q for flag -%s: %w", value, name, err)
			}
		}
		return nil
	})
}

// optionalBool defines a boolean flag that leaves *p nil unless it is given.
func (s *flagSet) optionalBool(p **bool, name, usage string) {
	bind(s, &cli.BoolFlag{Name: name, Usage: usage}, func(value bool) error {
		*p = &value
		return nil
	})
}

// lookup returns the flag of that name, or nil.
func (s *flagSet) lookup(name string) *boundFlag {
	i := slices.IndexFunc(*s, func(f boundFlag) bool { return f.name() == name })
	if i < 0 {
		return nil
	}
	return &(*s)[i]
}

// givenNames returns the names of the flags that have been set.
func (s *flagSet) givenNames() (names []string) {
	for _, f := range *s {
		if f.IsSet() {
			names = append(names, f.name())
		}
	}
	return names
}

// assign copies the values of the given flags to their variables.
func (s *flagSet) assign() error {
	for _, f := range *s {
		if !f.IsSet() {
			continue
		}
		if err := f.assign(); err != nil {
			return err
		}
	}
	return nil
}

// given reports whether a flag has been set.
func (in *invocation) given(name string) bool { return slices.Contains(in.flags.givenNames(), name) }

// applyFlags assigns the flags again. A command calls it after loading a record into the flag
// variables, so that only the given flags override the record. An empty value clears its field.
func (in *invocation) applyFlags() error {
	for _, name := range in.flags.givenNames() {
		in.ignoresEmpty[name] = false
	}
	return in.flags.assign()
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
