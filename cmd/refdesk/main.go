// SPDX-License-Identifier: Apache-2.0

// Command refdesk is a self-hosted live chat and email help desk for libraries.
//
// commands.go lists the subcommands, and tree.go turns them into urfave/cli's command tree. The exit
// status is 0 on success, 1 on failure and 2 for a usage error. Error messages go to standard error
// and suggest a remedy.
package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"text/tabwriter"

	"github.com/urfave/cli/v3"

	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/offline"
)

// invocation is the context in which a command runs: its flags, arguments and output.
type invocation struct {
	name       string // of the command, such as "staff add"
	topic      string // its first word
	verb       string // its last word
	flags      *flagSet
	expects    argumentSpec
	allArgs    []string      // flags and arguments as they were typed
	args       []string      // positional arguments
	dir        string        // data directory of the node that the command talks to; see withDir
	dirFlag    string        // --dir as it was given
	configFlag string        // -c as it was given
	configFile string        // the node's configuration file; "" if there is none
	stdin      *bufio.Reader // shared by all calls of readLine, because it reads ahead
	stdout     io.Writer
	stderr     io.Writer
	rawOut     io.Writer // stdout without escapingWriter, for data that must stay intact
	progress   progress

	ignoresEmpty map[string]bool // by flag name; overrides the guess of warnOfEmptyFlags
}

func newInvocation(c command, stdout, stderr io.Writer) *invocation {
	return &invocation{
		name:     c.name,
		topic:    cmp.Or(c.parent(), c.name),
		verb:     c.lastWord(),
		flags:    &flagSet{},
		expects:  argumentSpec{excess: unexpectedArg},
		progress: newProgress(stderr),
		stdout:   escapingWriter{stdout},
		stderr:   escapingWriter{stderr},
		rawOut:   stdout,

		ignoresEmpty: map[string]bool{},
	}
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
		run(ctx, []string{"-h"}, stderr, stderr)
		return 2
	}
	if args[0] == "--version" || args[0] == "-version" {
		fmt.Fprintln(stdout, "refdesk", buildinfo.Version)
		return 0
	}

	err := newTree(stdout, stderr).Run(ctx, append([]string{"refdesk"}, args...))
	if reported, ok := errors.AsType[cli.ExitCoder](err); ok {
		return reported.ExitCode()
	}
	if err != nil {
		fmt.Fprintln(stderr, "refdesk:", err)
		return 1
	}
	return 0
}

// finish reports a command's error, and converts it to the exit status.
func (in *invocation) finish(err error) error {
	prefix := strings.TrimSpace("refdesk " + in.topic)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errAlreadyExists):
		fmt.Fprintln(in.stdout, err)
		return nil
	case errors.As(err, new(usageError)):
		fmt.Fprintf(in.stderr, "%s: %v; for help, run %s -h\n", prefix, err, strings.TrimSpace("refdesk "+in.name))
		return cli.Exit(err, 2)
	}

	fmt.Fprintf(in.stderr, "%s: %v\n", prefix, err)
	if errors.Is(err, ctl.ErrNotRunning) {
		in.printStartAdvice()
	}
	return cli.Exit(err, 1)
}
