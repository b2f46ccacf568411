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

// prompter asks the user questions on the terminal.
type prompter struct {
	in  *bufio.Reader
	out io.Writer

	// ended records the end of input, which a terminal reports only once.
	ended bool
}

// prompter returns nil unless both standard input and standard output are terminals.
func (in *invocation) prompter() *prompter {
	out, ok := in.rawOut.(*os.File)
	if !ok || !term.IsTerminal(int(out.Fd())) || !term.IsTerminal(int(os.Stdin.Fd())) {
		return nil
	}
	return &prompter{in: bufio.NewReader(os.Stdin), out: in.stdout}
}

// errNoAnswer means that a prompt was interrupted or reached the end of input.
var errNoAnswer = errors.New("stopped; nothing was done")

// ask repeats a question until validate accepts the answer, and returns the validated value.
// validate rejects an answer by returning a message. An empty answer selects defaultAnswer.
func (a *prompter) ask(
	ctx context.Context, question, defaultAnswer string, validate func(answer string) (value, problem string),
) (string, error) {
	for {
		fmt.Fprint(a.out, question+" ")
		if defaultAnswer != "" {
			fmt.Fprintf(a.out, "[%s] ", defaultAnswer)
		}

		answer, err := a.readAnswer(ctx)
		if err != nil {
			fmt.Fprintln(a.out)
			return "", err
		}

		value, problem := validate(cmp.Or(answer, defaultAnswer))
		if problem == "" {
			return value, nil
		}
		fmt.Fprintln(a.out, problem)
	}
}

// askOptional is like ask, but once the input has ended, it selects defaultAnswer, which must be
// valid.
func (a *prompter) askOptional(
	ctx context.Context, question, defaultAnswer string, validate func(answer string) (value, problem string),
) (string, error) {
	if !a.ended {
		value, err := a.ask(ctx, question, defaultAnswer, validate)
		if !a.ended {
			return value, err
		}
	}

	value, _ := validate(defaultAnswer)
	return value, nil
}

// askYesNo asks an optional question whose default answer is no.
func (a *prompter) askYesNo(ctx context.Context, question string) (bool, error) {
	answer, err := a.askOptional(ctx, question, "no", func(s string) (string, string) {
		switch strings.ToLower(s) {
		case "yes", "y":
			return "yes", ""
		case "no", "n":
			return "no", ""
		}
		return "", "Type yes or no."
	})
	return answer == "yes", err
}

// explain introduces an optional question, unless it won't be asked because the input has ended.
func (a *prompter) explain(text string) {
	if !a.ended {
		fmt.Fprintf(a.out, "\n%s\n", text)
	}
}

// confirm prints a warning and returns an error unless the user types "yes".
func (a *prompter) confirm(ctx context.Context, warning string) error {
	fmt.Fprintf(a.out, "%s\nType yes to continue: ", warning)
	if answer, err := a.readAnswer(ctx); err != nil || answer != "yes" {
		return errors.New("nothing was changed")
	}
	return nil
}

// readAnswer reads one line. If ctx is done first, the blocked read leaks until the process exits.
func (a *prompter) readAnswer(ctx context.Context) (string, error) {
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
			// An unfinished line is not a clean end: a default must not replace what was typed.
			a.ended = errors.Is(r.err, io.EOF) && r.line == "" && ctx.Err() == nil
			return "", errNoAnswer
		}
		return strings.TrimSpace(r.line), nil
	case <-ctx.Done():
		return "", errNoAnswer
	}
}

// readLine prompts for a line of standard input, which need not be a terminal. It returns "" at
// EOF.
func (in *invocation) readLine(question string) string {
	fmt.Fprint(in.stderr, question)
	if in.stdin == nil {
		in.stdin = bufio.NewReader(os.Stdin)
	}
	line, _ := in.stdin.ReadString('\n')
	return line
}

// confirmed prints a warning and reports whether the next line of standard input is "yes".
func (in *invocation) confirmed(warning string) bool {
	return strings.TrimSpace(in.readLine(warning+" Type yes to continue: ")) == "yes"
}
