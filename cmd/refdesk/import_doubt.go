// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"strings"

	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// setAnswer applies an answer of the form QUESTION=CHOICE.
func (m *importMapping) setAnswer(answer string) error {
	id, choice, ok := strings.Cut(answer, "=")
	if !ok {
		return usagef("--answer %q is not an answer; write QUESTION=CHOICE, as --dry-run prints it", answer)
	}

	m.Answers[strings.ToLower(strings.TrimSpace(id))] = strings.TrimSpace(choice)
	return nil
}

// answerHint lists the flags that answer a doubt.
func answerHint(d sheet.OpenQuestion) string {
	var flags []string
	for _, o := range d.Options {
		flags = append(flags, fmt.Sprintf("--answer %s=%s (%s)", d.ID, o.ID, o.Label))
	}
	return "add " + strings.Join(flags, " or ")
}

// doubtsError is the refusal of a file whose doubts are open. It names each cause and its flags.
func doubtsError(open []sheet.OpenQuestion) error {
	var causes []string
	for _, d := range open {
		causes = append(causes, d.Cause+"; "+answerHint(d))
	}
	return fmt.Errorf("nothing was changed, because %s", strings.Join(causes, "\nand because "))
}

// printDoubts says what a real import would ask.
func (in *invocation) printDoubts(f fileFlags, r sheet.Report) {
	for _, d := range r.OpenDoubts() {
		fmt.Fprintf(in.stderr, "%s: needs an answer, because %s; %s\n", f.name, d.Cause, answerHint(d))
	}
}

// askDoubts asks about each open doubt, until the user cancels. It previews the file again after each
// answer, which may raise or settle another doubt, and returns the last report.
func (a *prompter) askDoubts(ctx context.Context, m *importMapping, r sheet.Report, preview previewFunc) (sheet.Report, error) {
	for len(r.OpenDoubts()) > 0 {
		d := r.OpenDoubts()[0]
		choice, err := a.askDoubt(ctx, d)
		if err != nil || choice == "" {
			return r, err
		}

		m.Answers[d.ID] = choice
		r, _ = preview(m.given()) // the import reports an error in the file
	}
	return r, nil
}

// askDoubt returns the ID of the chosen option, or "" if the user cancels.
func (a *prompter) askDoubt(ctx context.Context, d sheet.OpenQuestion) (string, error) {
	const cancel = "cancel"

	fmt.Fprintf(a.out, "%s.\n", wording.Capitalize(d.Cause))
	for _, o := range d.Options {
		fmt.Fprintf(a.out, "  %s: %s\n", o.ID, o.Label)
	}
	fmt.Fprintf(a.out, "  %s: Change nothing\n", cancel)

	return a.ask(ctx, "Which do you choose?", cancel, func(answer string) (string, string) {
		if option, ok := d.Find(answer); ok || strings.EqualFold(answer, cancel) {
			return option.ID, ""
		}
		return "", "Type " + optionList(sheet.Target{Options: d.Options}) + " or " + cancel + "."
	})
}
