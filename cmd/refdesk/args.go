// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
)

// usageError is an invalid command line. It results in exit status 2.
type usageError struct{ error }

func usagef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// unexpectedArg is the default error format for an excess argument.
const unexpectedArg = "unexpected argument %q"

// argumentSpec says which positional arguments a command takes.
type argumentSpec struct {
	limit   int
	excess  string // error format for the first argument over the limit
	missing string // error message if there is no argument; "" if that is allowed
	isID    bool   // arg trims it and returns it in lower case
}

// arguments declares up to limit optional arguments.
func (in *invocation) arguments(limit int, excess string) {
	in.expects = argumentSpec{limit: limit, excess: excess}
}

// argument declares exactly one argument.
func (in *invocation) argument(excess, missing string) {
	in.expects = argumentSpec{limit: 1, excess: excess, missing: missing}
}

// nameArg declares the argument that names an account, a department or a library.
func nameArg(in *invocation) {
	in.argument(in.verb+" takes one name; unexpected argument %q", in.verb+" takes one name")
}

// idArg declares the ID of a mail account or webhook.
func idArg(in *invocation) {
	in.argument(unexpectedArg, "missing ID; refdesk "+in.topic+" list shows them")
	in.expects.isID = true
}

// fileArg declares an optional file.
func fileArg(in *invocation) { in.arguments(1, "expected one file; unexpected argument %q") }

// checkArguments returns a usage error if there are too many arguments, or too few.
func (in *invocation) checkArguments() error {
	switch spec := in.expects; {
	case len(in.args) > spec.limit:
		excess := in.args[spec.limit]
		return usagef("%s%s", fmt.Sprintf(spec.excess, excess), in.suggestDir(excess))
	case len(in.args) == 0 && spec.missing != "":
		return usageError{errors.New(spec.missing)}
	}
	return nil
}

// arg returns the command's one argument, or "". One that spans several words is joined by spaces.
func (in *invocation) arg() string {
	arg := strings.Join(in.args, " ")
	if in.expects.isID {
		return strings.ToLower(strings.TrimSpace(arg))
	}
	return arg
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
