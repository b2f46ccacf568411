// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v3"
)

func runCompletion(in *invocation) action {
	in.arguments(1, unexpectedArg)

	return func(context.Context) error {
		script, err := completionScript(in.arg())
		if err != nil {
			return err
		}

		_, err = io.WriteString(in.stdout, script)
		return err
	}
}

// completionRequests replaces the line with which urfave/cli's script asks refdesk for candidates.
//
// The stock line for bash passes the typed words to eval, so Tab after ">" or "#" would run the
// command. --help=false has no effect, except that a release without completion requests refuses it.
// After a rollback, such a release would otherwise run the command, with the request as a flag's value.
var completionRequests = map[string]struct{ stock, safe string }{
	"bash": {
		stock: `opts=$(eval "${request_comp}" 2>/dev/null)`,
		safe: `[[ "${current_word}" != -* ]] || words_before_cursor+=("${current_word}")
    opts=$("${words[0]/#\~\//$HOME/}" --help=false "${words_before_cursor[@]:1}" --generate-shell-completion 2>/dev/null)`,
	},
	"zsh": {
		stock: `"${args[@]}" --generate-shell-completion`,
		safe:  `"${args[1]}" --help=false "${(@)args[2,-1]}" --generate-shell-completion`,
	},
}

func completionScript(shell string) (string, error) {
	if shell == "fish" {
		// Unlike the script that calls the program, this list of rules also completes file names.
		return newTree(io.Discard, io.Discard).ToFishCompletion()
	}

	request, ok := completionRequests[shell]
	if !ok {
		return "", usagef("specify a shell: bash, zsh or fish")
	}

	// The action's context would make this a subcommand of the running one.
	var script strings.Builder
	stock := cli.Command{Name: "refdesk", EnableShellCompletion: true, Writer: &script}
	if err := stock.Run(context.Background(), []string{"refdesk", "completion", shell}); err != nil {
		return "", err
	}

	before, after, found := strings.Cut(script.String(), request.stock)
	if !found {
		return "", fmt.Errorf("the completion script for %s lacks the line %s", shell, request.stock)
	}
	return before + request.safe + after, nil
}
