// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"refdesk/cmd/internal/shell"
)

func runCompletion(_ context.Context, in *invocation) error {
	shells := map[string]func(io.Writer, []command){"bash": completeBash, "zsh": completeZsh, "fish": completeFish}
	names, err := in.arguments(1, unexpectedArg)
	if err != nil {
		return err
	}
	if len(names) == 0 || shells[names[0]] == nil {
		return usagef("specify a shell: bash, zsh or fish")
	}

	shells[names[0]](in.stdout, subcommands(""))
	return nil
}

const completionLicence = "# SPDX-License-Identifier: Apache-2.0\n# Made by refdesk completion.\n"

// completionCase is one branch of the generated case statement: the commands or flags to offer when
// pattern matches.
type completionCase struct {
	pattern  string // matches the current word's index and the first two arguments
	commands []command
	options  []option
}

// completionCases returns all branches. first is the shell's index of the first argument.
func completionCases(all []command, first int) []completionCase {
	out := []completionCase{{pattern: fmt.Sprintf(`"%d "*`, first), commands: all}}
	for _, c := range all {
		children := subcommands(c.name)
		if len(children) == 0 {
			out = append(out, completionCase{pattern: `*" ` + c.name + ` "*`, options: c.options()})
			continue
		}

		out = append(out, completionCase{pattern: fmt.Sprintf(`"%d %s "*`, first+1, c.name), commands: children})
		for _, sub := range children {
			out = append(out, completionCase{pattern: `*" ` + sub.name + `"`, options: sub.options()})
		}
	}

	return out
}

// completeBash writes the bash completion function. If it has no candidates, bash completes file
// names.
func completeBash(w io.Writer, all []command) {
	fmt.Fprint(w, completionLicence+"_refdesk() {\n\tlocal typed=${COMP_WORDS[COMP_CWORD]} offered=\n\tcase \"$COMP_CWORD ${COMP_WORDS[1]} ${COMP_WORDS[2]}\" in\n")
	for _, x := range completionCases(all, 1) {
		words := lastWords(x.commands)
		for _, o := range x.options {
			words = append(words, o.name)
		}
		fmt.Fprintf(w, "\t%s) offered=%q ;;\n", x.pattern, strings.Join(words, " "))
	}

	fmt.Fprint(w, "\tesac\n\t[[ $typed == -* || $offered != -* ]] || offered=\n\tCOMPREPLY=($(compgen -W \"$offered\" -- \"$typed\"))\n}\ncomplete -o bashdefault -o default -F _refdesk refdesk\n")
}

func joinNames(all []command) string { return strings.Join(lastWords(all), " ") }

// completeZsh writes the zsh completion function, with descriptions.
func completeZsh(w io.Writer, all []command) {
	fmt.Fprint(w, "#compdef refdesk\n"+completionLicence+"compdef _refdesk refdesk\n_refdesk() {\n\tlocal -a offered\n\tcase \"$CURRENT $words[2] $words[3]\" in\n")
	for _, x := range completionCases(all, 2) {
		var words []string
		for _, c := range x.commands {
			words = append(words, shell.Quote(c.lastWord()+":"+c.summary))
		}
		for _, o := range x.options {
			words = append(words, shell.Quote(o.name+":"+o.usage))
		}
		fmt.Fprintf(w, "\t(%s) offered=(%s) ;;\n", x.pattern, strings.Join(words, " "))
	}

	fmt.Fprint(w, "\tesac\n\tif [[ $words[CURRENT] == -* || $offered[1] != -* ]] && (( $#offered )); then\n\t\t_describe refdesk offered\n\telse\n\t\t_files\n\tfi\n}\n"+
		"[ \"$funcstack[1]\" != _refdesk ] || _refdesk\n")
}

// completeFish writes one fish completion rule per command and flag.
func completeFish(w io.Writer, all []command) {
	fmt.Fprint(w, completionLicence)
	for _, c := range all {
		fmt.Fprintf(w, "complete -c refdesk -f -n __fish_use_subcommand -a %s -d %s\n", c.name, shell.Quote(c.summary))
	}

	flags := func(c command, when string) {
		for _, o := range c.options() {
			kind := "-l " + strings.TrimLeft(o.name, "-")
			if !strings.HasPrefix(o.name, "--") {
				kind = "-s " + o.name[1:]
			}
			if o.value != "" {
				kind += " -r"
			}
			fmt.Fprintf(w, "complete -c refdesk -n %s %s -d %s\n", shell.Quote(when), kind, shell.Quote(o.usage))
		}
	}

	for _, c := range all {
		children := subcommands(c.name)
		when := "__fish_seen_subcommand_from " + c.name
		flags(c, when)
		for _, sub := range children {
			fmt.Fprintf(w, "complete -c refdesk -f -n %s -a %s -d %s\n",
				shell.Quote(when+"; and not __fish_seen_subcommand_from "+joinNames(children)), sub.lastWord(), shell.Quote(sub.summary))
			flags(sub, when+"; and __fish_seen_subcommand_from "+sub.lastWord())
		}
	}
}
