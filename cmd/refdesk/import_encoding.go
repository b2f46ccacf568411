// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"

	"refdesk/gateway/format/sheet"
)

// encodingFlag defines --encoding, which stores a known encoding's preferred name in name.
func (in *invocation) encodingFlag(name *string) {
	const usage = "`NAME` of the file's encoding, such as windows-1252, ibm850 or macintosh; " +
		"ignored if the file is UTF-8 or has a byte order mark"

	in.flags.Func("encoding", usage, func(value string) (err error) {
		_, *name, err = sheet.FindEncoding(value)
		return err
	})
}

// importPrompter returns nil if an import must not ask questions.
func (in *invocation) importPrompter(f fileFlags) *prompter {
	if f.noInput || in.progress.quiet || f.name == "-" {
		return nil
	}
	return in.prompter()
}

// settleEncoding makes sure that a file can be decoded in *encoding. If the file needs one and none is
// named, it asks, or fails if a is nil.
func (a *prompter) settleEncoding(ctx context.Context, file string, data []byte, encoding *string) error {
	err := sheet.CheckEncoding(data, *encoding)
	refusal, ok := errors.AsType[*sheet.EncodingError](err)
	switch {
	case err == nil:
		return nil
	case !ok:
		return fmt.Errorf("%s: %w", file, err)
	case a != nil && *encoding == "":
		*encoding, err = a.askEncoding(ctx, file, data, refusal)
		return err
	}

	advice := "name the file's encoding with --encoding NAME"
	if refusal.Default != "" && refusal.Choice == "" {
		advice += ", such as --encoding " + refusal.Default + " for Excel's CSV in western languages"
	}
	return fmt.Errorf("%s: nothing was changed, because %w; %s, or save it as UTF-8", file, err, advice)
}

// askEncoding shows the first line that is not UTF-8, and asks until the answer fits the file.
func (a *prompter) askEncoding(ctx context.Context, file string, data []byte, refusal *sheet.EncodingError) (string, error) {
	fmt.Fprintf(a.out, "%s: %s.\n", file, refusal)
	if refusal.Default != "" {
		fmt.Fprintf(a.out, "In %s, it reads:\n", refusal.Default)
	}
	if refusal.Excerpt != "" {
		fmt.Fprintf(a.out, "  %s\n", refusal.Excerpt)
	}

	const question = "Which encoding does the file have (such as windows-1250, ibm850 or macintosh)?"
	return a.ask(ctx, question, refusal.Default, func(answer string) (string, string) {
		if answer == "" {
			return "", "Type its name, or press Ctrl-C and save the file as UTF-8."
		}

		_, name, err := sheet.FindEncoding(answer)
		if err == nil {
			err = sheet.CheckEncoding(data, name)
		}
		if err != nil {
			return "", fmt.Sprintf("%s: %s.", file, err)
		}
		return name, ""
	})
}
