// SPDX-License-Identifier: Apache-2.0

// Command refdesk is a self-hosted live chat and email help desk for libraries.
//
// commands.go lists the subcommands, all of which accept -h. The exit status is 0 on success, 1 on
// failure and 2 for a usage error. Error messages go to standard error and suggest a remedy.
package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"text/tabwriter"

	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/offline"
	"refdesk/gateway/wording"
)

// invocation is the context in which a command runs: its flags, arguments and output.
type invocation struct {
	verb       string // the last word of the command's name
	flags      *flag.FlagSet
	allArgs    []string      // all arguments after the command's name
	args       []string      // arguments not parsed yet
	dir        string        // data directory of the node that the command talks to; see withDir
	dirFlag    string        // --dir as it was given
	configFile string        // its configuration file; "" if there is none
	stdin      *bufio.Reader // shared by all calls of readLine, because it reads ahead
	stdout     io.Writer
	stderr     io.Writer
	rawOut     io.Writer // stdout without escapingWriter, for data that must stay intact
	progress   progress

	ignoresEmpty map[string]bool // by flag name; overrides the guess of warnOfEmptyFlags
}

func newInvocation(c command, args []string, stdout, stderr io.Writer) *invocation {
	in := &invocation{
		verb:     c.lastWord(),
		allArgs:  args,
		args:     args,
		progress: newProgress(stderr),
		stdout:   escapingWriter{stdout},
		stderr:   escapingWriter{stderr},
		rawOut:   stdout,

		ignoresEmpty: map[string]bool{},
	}

	in.flags = flag.NewFlagSet(cmp.Or(c.parent(), c.name), flag.ContinueOnError)
	in.flags.SetOutput(io.Discard)
	in.flags.Usage = func() {}
	return in
}

// call sends a command to the node on this machine; see ctl.Call.
func (in *invocation) call(ctx context.Context, cmd string, args, result any) error {
	err := ctl.Call(ctx, in.dir, cmd, args, result)
	if errors.Is(err, ctl.ErrNotRunning) {
		return in.callDemo(ctx, err, cmd, args, result)
	}
	return err
}

// do sends a command that has no result and prints message on success.
func (in *invocation) do(ctx context.Context, cmd string, args any, message string) error {
	if err := in.call(ctx, cmd, args, nil); err != nil {
		return err
	}
	fmt.Fprintln(in.stdout, message)
	return nil
}

func (in *invocation) printJSON(v any) error { return json.NewEncoder(in.stdout).Encode(v) }

// table begins a table with its heading. Tabs separate the cells.
func (in *invocation) table(heading string) *tabwriter.Writer {
	w := tabwriter.NewWriter(in.stdout, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, heading)
	return w
}

// printList fetches a list from the node and prints it as JSON or as a table.
func printList[T any](
	ctx context.Context, in *invocation, cmd string, asJSON bool, heading string, row func(T) string,
) error {
	var all []T
	if err := in.call(ctx, cmd, nil, &all); err != nil {
		return err
	}
	if asJSON {
		return in.printJSON(nonNil(all))
	}

	w := in.table(heading)
	for _, x := range all {
		fmt.Fprintln(w, row(x))
	}
	return w.Flush()
}

func main() {
	if code, ok := offline.RunConfined(os.Args); ok {
		os.Exit(code)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// run executes a command line and returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	if len(args) == 0 {
		printOverview(stderr)
		return 2
	}
	if args[0] == "--version" || args[0] == "-version" {
		fmt.Fprintln(stdout, "refdesk", buildinfo.Version)
		return 0
	}

	if args[0] == "help" {
		c, rest := findCommand(args[1:])
		if c.run != nil {
			rest = nil // drop the arguments, so that the command only prints its help
		}
		args = slices.Concat(strings.Fields(c.name), rest, []string{"-h"})
	}

	leading, args := cutNodeFlags(args)
	c, rest := findCommand(args)
	if c.run != nil {
		rest = slices.Concat(leading, rest)
	}

	in := newInvocation(c, rest, stdout, stderr)
	var err error
	if c.run != nil {
		in.warnOfIncompleteAddresses()
		err = c.run(ctx, in)
		in.warnOfEmptyFlags(err == nil)
	} else {
		err = missingSubcommand(c, rest)
	}

	prefix := strings.TrimSpace("refdesk " + in.flags.Name())
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errAlreadyExists):
		fmt.Fprintln(in.stdout, err)
		return 0
	case errors.Is(err, flag.ErrHelp):
		printHelp(stdout, c)
		return 0
	case errors.As(err, new(usageError)):
		fmt.Fprintf(in.stderr, "%s: %v; for help, run %s -h\n", prefix, err, strings.TrimSpace("refdesk "+c.name))
		return 2
	}

	fmt.Fprintf(in.stderr, "%s: %v\n", prefix, err)
	if errors.Is(err, ctl.ErrNotRunning) {
		in.printStartAdvice()
	}
	return 1
}

// missingSubcommand returns the usage error for a missing or unknown subcommand of c, or
// flag.ErrHelp if help was requested.
func missingSubcommand(c command, rest []string) error {
	choices := lastWords(subcommands(c.name))
	switch {
	case len(rest) == 0:
		return usagef("missing subcommand: %s", wording.ListWithOr(choices))
	case slices.Contains([]string{"-h", "-help", "--help", "help"}, rest[0]):
		return flag.ErrHelp
	case c.name == "":
		return usagef("unknown command %q%s", rest[0], suggestCommand(rest[0]))
	}

	return usagef("%q isn't one of %s%s", rest[0], strings.Join(choices, ", "), suggestSubcommand(c.name, rest[0], choices))
}
