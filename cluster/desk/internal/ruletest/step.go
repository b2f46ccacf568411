// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"cmp"
	"errors"
	"os"
	"reflect"
	"strconv"
	"strings"
	"sync"

	"refdesk/cluster/desk"
)

// run runs steps that are separated by semicolons. The outcome has the results of all queries, and
// of a command if it is the last step. Only that command may be refused.
func (w *world) run(text string) (outcome string, refused bool) {
	steps := w.expand(text)
	for i, step := range steps {
		words := split(w.substitute(step), ' ')
		actor, isCommand := strings.CutSuffix(words[0], ":")
		if !isCommand {
			outcome = joinResults(outcome, w.runBuiltin(words[0], words[1:]))
			continue
		}

		var err error
		c := w.command(words[1], words[2:])
		w.events = nil
		w.reply, err = w.apply(parseActor(actor), c)

		switch isLast := i == len(steps)-1; {
		case err != nil && isLast:
			return joinResults(outcome, formatRefusal(err)), true
		case err != nil:
			panic(words[1] + ": " + formatRefusal(err))
		case isLast:
			outcome = joinResults(outcome, cmp.Or(w.reply.Value, "ok"))
		}
	}
	return outcome, false
}

func (w *world) command(name string, args []string) desk.Command {
	c := newCommand(name)
	w.setFields(reflect.ValueOf(c).Elem(), args)
	return c
}

// newCommand returns an empty command, given the name of its Go type.
func newCommand(name string) desk.Command {
	kind, ok := commandTypes()[name]
	if !ok {
		panic("unknown command " + name)
	}
	return reflect.New(kind).Interface().(desk.Command)
}

// commandTypes maps the names of the commands' Go types to those types.
var commandTypes = sync.OnceValue(func() map[string]reflect.Type {
	kinds := map[string]reflect.Type{}
	for _, c := range desk.Commands() {
		kind := reflect.TypeOf(c).Elem()
		kinds[kind.Name()] = kind
	}
	return kinds
})

// runBuiltin runs a step that is not a command.
func (w *world) runBuiltin(keyword string, args []string) string {
	if actor, ok := strings.CutSuffix(keyword, "?"); ok {
		return w.answer(parseActor(actor), args)
	}

	switch keyword {
	case "who":
		return w.readers(args)
	case "let":
		w.variables[args[0]] = w.runBuiltin(args[1], args[2:])
		return ""
	}

	w.events = nil
	switch keyword {
	case "wait":
		w.advance(parseDuration(args[0]))
	case "failover":
		w.term++
	case "finish":
		w.finish(w.command(args[0], args[1:]))
	case "compose":
		w.compose()
	case "deliver":
		w.deliver()
	default:
		panic("unknown step " + keyword)
	}
	return ""
}

// expand splits text into steps, with all macros and repetitions written out.
func (w *world) expand(text string) (steps []string) {
	for _, step := range split(text, ';') {
		words := split(step, ' ')
		actor := ""
		if strings.HasSuffix(words[0], ":") {
			actor = words[0] + " "
			words = words[1:]
		}

		switch body, isMacro := w.macros[words[0]]; {
		case isMacro:
			steps = append(steps, w.expand(actor+bindArguments(body, words[1:]))...)
		case words[0] == "repeat":
			once := w.expand(strings.Join(words[2:], " "))
			for range must(strconv.Atoi(words[1])) {
				steps = append(steps, once...)
			}
		default:
			steps = append(steps, step)
		}
	}
	return steps
}

// bindArguments replaces $1, $2 and so on in a macro. The other arguments replace $*, or are appended.
func bindArguments(body string, args []string) string {
	for n := 1; strings.Contains(body, "$"+strconv.Itoa(n)); n++ {
		body = strings.ReplaceAll(body, "$"+strconv.Itoa(n), args[0])
		args = args[1:]
	}
	before, after, _ := strings.Cut(body, "$*")
	return before + " " + strings.Join(args, " ") + after
}

// substitute replaces the variables in a step. $id is a new number each time, and $$ a dollar sign.
func (w *world) substitute(step string) string {
	return os.Expand(step, func(name string) string {
		switch {
		case name == "$":
			return name
		case name == "id":
			w.lastID++
			return strconv.Itoa(w.lastID)
		case w.variables[name] == "":
			panic("unknown variable " + name)
		}
		return w.variables[name]
	})
}

func formatRefusal(err error) string {
	refusal, ok := errors.AsType[*desk.Error](err)
	if !ok {
		panic(err)
	}
	return strings.TrimSpace("refused: " + string(refusal.Code) + " " + refusal.Field)
}
