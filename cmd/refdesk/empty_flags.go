// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"strings"

	"github.com/urfave/cli/v3"
)

// An empty string flag usually counts as omitted, because scripts pass unset variables. A command
// gives it a meaning with cleared, applyFlags, a non-empty default, or a flag that has its own parser.

// cleared reports whether a flag was given an empty value, which the command will act on.
func (in *invocation) cleared(name string) bool {
	in.ignoresEmpty[name] = false
	return in.given(name) && in.flags.lookup(name).Get() == ""
}

// warnOfEmptyFlags names the flags that were ignored because they are empty. A blank value counts
// only if the command succeeded, since some commands reject it.
func (in *invocation) warnOfEmptyFlags(succeeded bool) {
	for _, bound := range *in.flags {
		f, isString := bound.Flag.(*cli.StringFlag) // false for a flag with its own parser
		if !isString || !f.IsSet() {
			continue
		}

		ignores, declared := in.ignoresEmpty[f.Name]
		if !declared {
			ignores = f.Value == ""
		}

		value := f.Get().(string)
		if succeeded {
			value = strings.TrimSpace(value)
		}
		if !ignores || value != "" {
			continue
		}

		consequence := ""
		if in.verb == "set" {
			consequence = " The current value is kept."
		}
		fmt.Fprintf(in.stderr, "Warning: --%s is empty, so it was ignored.%s\n", f.Name, consequence)
	}
}
