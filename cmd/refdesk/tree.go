// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"refdesk/gateway/wording"
)

// newTree builds the command tree from groups. A tree runs one command line.
func newTree(stdout, stderr io.Writer) *cli.Command {
	root := newCommand(command{}, stdout, stderr)
	root.Name = "refdesk"
	root.Writer = escapingWriter{stdout}
	root.ErrWriter = escapingWriter{stderr}
	root.EnableShellCompletion = true
	root.HideHelpCommand = true // it would take the account in "mail test help" for a request
	root.CustomRootCommandHelpTemplate = overviewTemplate
	root.ExitErrHandler = func(context.Context, *cli.Command, error) {} // the default exits the process

	for _, g := range groups() {
		for _, c := range g.commands {
			cmd := newCommand(c, stdout, stderr)
			parent := root.Command(c.parent())
			if parent == nil {
				parent = root
				cmd.Category = g.title
			}
			parent.Commands = append(parent.Commands, cmd)
		}
	}
	return root
}

// newCommand converts an entry of the table, without its subcommands.
func newCommand(c command, stdout, stderr io.Writer) *cli.Command {
	in := newInvocation(c, stdout, stderr)
	cmd := &cli.Command{
		Name:     c.lastWord(),
		Usage:    c.summary,
		Metadata: map[string]any{"help": commandHelp{c, in.flags}},

		DisableSliceFlagSeparator: true, // values contain commas
	}

	if c.declare == nil {
		in.defineParent(cmd)
	} else {
		in.defineLeaf(cmd, c.declare(in))
	}

	for _, f := range *in.flags {
		cmd.Flags = append(cmd.Flags, f.Flag)
	}
	return cmd
}

// defineLeaf sets up a command that runs an action.
func (in *invocation) defineLeaf(cmd *cli.Command, run action) {
	cmd.CustomHelpTemplate = commandTemplate
	cmd.Action = func(ctx context.Context, cmd *cli.Command) error {
		if err := in.readCommandLine(cmd); err != nil {
			return in.finish(err)
		}

		in.warnOfIncompleteAddresses()
		err := run(ctx)
		in.warnOfEmptyFlags(err == nil)
		return in.finish(err)
	}

	cmd.OnUsageError = func(_ context.Context, _ *cli.Command, err error, _ bool) error {
		return in.finish(usagef("%s%s", strconvPrefix.ReplaceAllString(err.Error(), ""), in.suggestFlag(err)))
	}
}

// strconvPrefix matches the part of the error for an invalid number that only repeats the value.
var strconvPrefix = regexp.MustCompile(`strconv\.Parse\w+: parsing ".*": `)

// undefinedFlag precedes the flag's name in the error for an unknown flag.
const undefinedFlag = "flag provided but not defined: -"

// readCommandLine stores the parsed flags and arguments, and checks the number of arguments.
func (in *invocation) readCommandLine(cmd *cli.Command) error {
	ancestors := cmd.Lineage()[1:]
	in.allArgs = ancestors[0].Args().Tail()
	in.args = cmd.Args().Slice()

	for _, ancestor := range ancestors {
		if err := in.inheritNodeFlags(ancestor); err != nil {
			return err
		}
	}

	if err := in.flags.assign(); err != nil {
		return err
	}
	return in.checkArguments()
}

// defineParent sets up the root, or a command with subcommands. Its action runs only if the next
// word is not one of them.
func (in *invocation) defineParent(cmd *cli.Command) {
	in.nodeFlags()
	cmd.CustomHelpTemplate = subcommandsTemplate
	cmd.StopOnNthArg = new(1) // an unknown subcommand is reported instead of its flags
	cmd.Action = func(ctx context.Context, cmd *cli.Command) error {
		if cmd.Args().First() == "help" {
			return showHelp(ctx, cmd, cmd.Args().Tail())
		}
		return in.finish(missingSubcommand(in.name, cmd.Args().Slice()))
	}

	cmd.OnUsageError = func(_ context.Context, _ *cli.Command, err error, _ bool) error {
		if strings.HasPrefix(err.Error(), undefinedFlag) {
			return in.finish(usagef("%w; only --dir and -c can precede a command's name", err))
		}
		return in.finish(missingSubcommand(in.name, nil)) // the line ends in a flag without its value
	}
}

// showHelp prints the help for the command below cmd that words name.
func showHelp(ctx context.Context, cmd *cli.Command, words []string) error {
	words = slices.DeleteFunc(words, func(word string) bool { return word == "help" })
	for len(words) > 0 && cmd.Command(words[0]) != nil {
		cmd = cmd.Command(words[0])
		words = words[1:]
	}

	// Arguments are dropped. An unknown subcommand is parsed, so that it gets its usual error.
	line := cmd.Path()
	if len(cmd.Commands) > 0 && len(words) > 0 {
		line = append(line, words[0])
	}
	return cmd.Root().Run(ctx, append(line, "-h"))
}

// missingSubcommand returns the usage error for a missing or unknown subcommand of parent.
func missingSubcommand(parent string, rest []string) error {
	choices := lastWords(subcommands(parent))
	switch {
	case len(rest) == 0:
		return usagef("missing subcommand: %s", wording.ListWithOr(choices))
	case parent == "":
		return usagef("unknown command %q%s", rest[0], suggestCommand(rest[0]))
	}

	return usagef("%q isn't one of %s%s", rest[0], strings.Join(choices, ", "), suggestSubcommand(parent, rest[0], choices))
}
