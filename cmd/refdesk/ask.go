// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"
)

// asker puts questions to the person at the terminal.
type asker struct {
	in  *bufio.Reader
	out io.Writer
}

// asker returns nil if nobody is there to answer: a script runs the command, or its output goes elsewhere.
func (in *invocation) asker() *asker {
	out, ok := in.rawOut.(*os.File)
	if !ok || !term.IsTerminal(int(out.Fd())) || !term.IsTerminal(int(os.Stdin.Fd())) {
		return nil
	}
	return &asker{in: bufio.NewReader(os.Stdin), out: in.stdout}
}

// errNoAnswer ends a command whose questions were not all answered.
var errNoAnswer = errors.New("stopped; nothing was done")

// ask repeats a question until accept has nothing against the answer, and returns what accept makes of it. What it has against an answer is
// said in a sentence. Enter alone gives the usual answer, if there is one.
func (a *asker) ask(ctx context.Context, question, usual string, accept func(answer string) (value, wrong string)) (string, error) {
	for {
		fmt.Fprint(a.out, question+" ")
		if usual != "" {
			fmt.Fprintf(a.out, "[%s] ", usual)
		}
		answer, err := a.line(ctx)
		if err != nil {
			fmt.Fprintln(a.out)
			return "", err
		}
		value, wrong := accept(cmp.Or(answer, usual))
		if wrong == "" {
			return value, nil
		}
		fmt.Fprintln(a.out, wrong)
	}
}

// confirm returns an error unless the person types yes to what is about to happen.
func (a *asker) confirm(ctx context.Context, what string) error {
	fmt.Fprintf(a.out, "%s\nType yes to go on: ", what)
	if answer, err := a.line(ctx); err != nil || answer != "yes" {
		return errors.New("nothing was changed")
	}
	return nil
}

// line reads an answer. At the end of ctx it returns at once; the read that is left behind ends with the process.
func (a *asker) line(ctx context.Context) (string, error) {
	type read struct {
		line string
		err  error
	}
	done := make(chan read, 1)
	go func() {
		line, err := a.in.ReadString('\n')
		done <- read{line, err}
	}()
	select {
	case r := <-done:
		if r.err != nil {
			return "", errNoAnswer
		}
		return strings.TrimSpace(r.line), nil
	case <-ctx.Done():
		return "", errNoAnswer
	}
}

// readLine asks for a line of standard input, which may come from a script. It is "" at the input's end.
func (in *invocation) readLine(question string) string {
	fmt.Fprint(in.stderr, question)
	if in.stdin == nil {
		in.stdin = bufio.NewReader(os.Stdin)
	}
	line, _ := in.stdin.ReadString('\n')
	return line
}

// saysYes reports whether that line is a yes to what is about to happen.
func (in *invocation) saysYes(what string) bool {
	return strings.TrimSpace(in.readLine(what+" Type yes to go on: ")) == "yes"
}
