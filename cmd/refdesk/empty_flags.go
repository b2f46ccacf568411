// SPDX-License-Identifier: Apache-2.0

package main

import (
	"flag"
	"fmt"
	"strings"
)

// An empty string flag usually counts as omitted, because scripts pass unset variables. A command
// gives it a meaning with cleared, applyFlags, a non-empty default, or a flag that has its own parser.

// cleared reports whether a flag was given an empty value, which the command will act on.
func (in *invocation) cleared(name string) bool {
	in.ignoresEmpty[name] = false
	return in.given(name) && in.flags.Lookup(name).Value.String() == ""
}

// warnOfEmptyFlags names the flags that were ignored because they are empty. A blank value counts
// only if the command succeeded, since some commands reject it.
func (in *invocation) warnOfEmptyFlags(succeeded bool) {
	in.flags.Visit(func(f *flag.Flag) {
		_, hasValue := f.Value.(flag.Getter) // false for a flag with its own parser
		ignores, declared := in.ignoresEmpty[f.Name]
		if !declared {
			ignores = hasValue && f.DefValue == ""
		}

		value := f.Value.String()
		if succeeded {
			value = strings.TrimSpace(value)
		}
		if !ignores || value != "" {
			return
		}

		consequence := ""
		if in.verb == "set" {
			consequence = " The current value is kept."
		}
		fmt.Fprintf(in.stderr, "Warning: --%s is empty, so it was ignored.%s\n", f.Name, consequence)
	})
}
