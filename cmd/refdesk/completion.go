// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"strings"
)

func runCompletion(_ context.Context, in *invocation) error {
	shells := map[string]func(io.Writer, []command){"bash": completeBash, "zsh": completeZsh, "fish": completeFish}
	names, err := in.arguments(1, tooMuch)
	if err != nil {
		return err
	}
	if len(names) == 0 || shells[names[0]] == nil {
		return usagef("name the shell: bash, zsh or fish")
	}
	shells[names[0]](in.stdout, commandsBelow(""))
	return nil
}

const completionLicence = "# SPDX-License-Identifier: Apache-2.0\n# Made by refdesk completion.\n"

// completeBash writes a function that chooses the words by those that were typed before. Where it offers none, bash completes the names of
// files.
func completeBash(w io.Writer, all []command) {
	fmt.Fprint(w, completionLicence+"_refdesk() {\n\tlocal typed=${COMP_WORDS[COMP_CWORD]} offered=\n\tcase \"$COMP_CWORD ${COMP_WORDS[1]} ${COMP_WORDS[2]}\" in\n")
	fmt.Fprintf(w, "\t\"1 \"*) offered=%q ;;\n", names(all))
	for _, c := range all {
		below := commandsBelow(c.name)
		if len(below) > 0 {
			fmt.Fprintf(w, "\t\"2 %s \"*) offered=%q ;;\n", c.name, names(below))
		}
		for _, sub := range below {
			fmt.Fprintf(w, "\t*\" %s\") offered=%q ;;\n", sub.name, flagNames(sub))
		}
		if len(below) == 0 {
			fmt.Fprintf(w, "\t*\" %s \"*) offered=%q ;;\n", c.name, flagNames(c))
		}
	}
	fmt.Fprint(w, "\tesac\n\t[[ $typed == -* || $offered != -* ]] || offered=\n\tCOMPREPLY=($(compgen -W \"$offered\" -- \"$typed\"))\n}\ncomplete -o bashdefault -o default -F _refdesk refdesk\n")
}

func names(all []command) string { return strings.Join(lastWords(all), " ") }

func flagNames(c command) string {
	var out []string
	for _, o := range c.options() {
		out = append(out, o.name)
	}
	return strings.Join(out, " ")
}

// quoted quotes a text for sh, zsh and fish.
func quoted(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }

// completeZsh writes a function for zsh, which shows what each word does.
func completeZsh(w io.Writer, all []command) {
	fmt.Fprint(w, "#compdef refdesk\n"+completionLicence+"compdef _refdesk refdesk\n_refdesk() {\n\tlocal -a offered\n\tcase \"$CURRENT $words[2] $words[3]\" in\n")
	offer := func(pattern string, words ...string) {
		fmt.Fprintf(w, "\t%s) offered=(%s) ;;\n", pattern, strings.Join(words, " "))
	}
	flags := func(c command) (out []string) {
		for _, o := range c.options() {
			out = append(out, quoted(o.name+":"+o.usage))
		}
		return out
	}
	described := func(commands []command) (out []string) {
		for _, c := range commands {
			out = append(out, quoted(c.word()+":"+c.summary))
		}
		return out
	}
	offer(`("2 "*`, described(all)...)
	for _, c := range all {
		below := commandsBelow(c.name)
		if len(below) > 0 {
			offer(`("3 `+c.name+` "*`, described(below)...)
		}
		for _, sub := range below {
			offer(`(*" `+sub.name+`"`, flags(sub)...)
		}
		if len(below) == 0 {
			offer(`(*" `+c.name+` "*`, flags(c)...)
		}
	}
	fmt.Fprint(w, "\tesac\n\tif [[ $words[CURRENT] == -* || $offered[1] != -* ]] && (( $#offered )); then\n\t\t_describe refdesk offered\n\telse\n\t\t_files\n\tfi\n}\n"+
		"[ \"$funcstack[1]\" != _refdesk ] || _refdesk\n")
}

// completeFish writes one line for each word.
func completeFish(w io.Writer, all []command) {
	fmt.Fprint(w, completionLicence)
	for _, c := range all {
		fmt.Fprintf(w, "complete -c refdesk -f -n __fish_use_subcommand -a %s -d %s\n", c.name, quoted(c.summary))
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
			fmt.Fprintf(w, "complete -c refdesk -n %s %s -d %s\n", quoted(when), kind, quoted(o.usage))
		}
	}
	for _, c := range all {
		below := commandsBelow(c.name)
		when := "__fish_seen_subcommand_from " + c.name
		flags(c, when)
		for _, sub := range below {
			fmt.Fprintf(w, "complete -c refdesk -f -n %s -a %s -d %s\n", quoted(when+"; and not __fish_seen_subcommand_from "+names(below)), sub.word(), quoted(sub.summary))
			flags(sub, when+"; and __fish_seen_subcommand_from "+sub.word())
		}
	}
}
