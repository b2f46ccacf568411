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

// offer is a case of a shell's function: the commands or the flags that may be typed where a pattern matches.
type offer struct {
	pattern  string // for the number of the word that is being typed, and the first two words after refdesk
	commands []command
	options  []option
}

// offers returns all cases, for a shell in which the word after refdesk has the number first.
func offers(all []command, first int) []offer {
	out := []offer{{pattern: fmt.Sprintf(`"%d "*`, first), commands: all}}
	for _, c := range all {
		below := commandsBelow(c.name)
		if len(below) == 0 {
			out = append(out, offer{pattern: `*" ` + c.name + ` "*`, options: c.options()})
			continue
		}
		out = append(out, offer{pattern: fmt.Sprintf(`"%d %s "*`, first+1, c.name), commands: below})
		for _, sub := range below {
			out = append(out, offer{pattern: `*" ` + sub.name + `"`, options: sub.options()})
		}
	}
	return out
}

// completeBash writes a function that chooses the words by those that were typed before. Where it offers none, bash completes the names of
// files.
func completeBash(w io.Writer, all []command) {
	fmt.Fprint(w, completionLicence+"_refdesk() {\n\tlocal typed=${COMP_WORDS[COMP_CWORD]} offered=\n\tcase \"$COMP_CWORD ${COMP_WORDS[1]} ${COMP_WORDS[2]}\" in\n")
	for _, x := range offers(all, 1) {
		words := lastWords(x.commands)
		for _, o := range x.options {
			words = append(words, o.name)
		}
		fmt.Fprintf(w, "\t%s) offered=%q ;;\n", x.pattern, strings.Join(words, " "))
	}
	fmt.Fprint(w, "\tesac\n\t[[ $typed == -* || $offered != -* ]] || offered=\n\tCOMPREPLY=($(compgen -W \"$offered\" -- \"$typed\"))\n}\ncomplete -o bashdefault -o default -F _refdesk refdesk\n")
}

func names(all []command) string { return strings.Join(lastWords(all), " ") }

// quoted quotes a text for sh, zsh and fish.
func quoted(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }

// completeZsh writes a function for zsh, which shows what each word does.
func completeZsh(w io.Writer, all []command) {
	fmt.Fprint(w, "#compdef refdesk\n"+completionLicence+"compdef _refdesk refdesk\n_refdesk() {\n\tlocal -a offered\n\tcase \"$CURRENT $words[2] $words[3]\" in\n")
	for _, x := range offers(all, 2) {
		var words []string
		for _, c := range x.commands {
			words = append(words, quoted(c.word()+":"+c.summary))
		}
		for _, o := range x.options {
			words = append(words, quoted(o.name+":"+o.usage))
		}
		fmt.Fprintf(w, "\t(%s) offered=(%s) ;;\n", x.pattern, strings.Join(words, " "))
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
