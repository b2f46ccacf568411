// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/cmd/internal/setup"
)

func runSearchModel(in *invocation) action {
	from := in.flags.String("from", "", "install model.safetensors and vocab.txt from this `DIR` instead of downloading them")
	in.quietFlag()
	in.argument(unexpectedArg, "specify install or remove")

	return func(ctx context.Context) error {
		verb := in.arg()
		switch {
		case verb != "install" && verb != "remove":
			return usagef("%q isn't one of install, remove", verb)
		case in.given("from") && (verb == "remove" || *from == ""):
			return usagef("--from needs a directory, and applies only to install")
		}

		if _, err := os.Stat(filepath.Join(in.dir, keyring.File)); err != nil {
			return fmt.Errorf("find the node's data directory: %w; specify --dir, or use sudo", err)
		}

		if verb == "remove" {
			if err := searcher.RemoveModel(in.dir); err != nil {
				return err
			}
			return reloadSearchModel(ctx, in, "The search model was removed from this node.")
		}

		if err := installSearchModel(ctx, in, *from); err != nil {
			return err
		}
		return reloadSearchModel(ctx, in, "The search model is installed on this node. refdesk status shows when it is ready.")
	}
}

func installSearchModel(ctx context.Context, in *invocation, from string) error {
	defer in.progress.end()

	err := searcher.InstallModel(ctx, in.dir, from, in.progress.update)
	if err != nil && from == "" {
		err = fmt.Errorf("%w; try again, or see docs/operations/search-model.md to install without a download", err)
	}
	return errors.Join(err, setup.ChownToDirOwner(in.dir, searcher.ModelDir))
}

// reloadSearchModel tells a running node about the change, and prints message.
func reloadSearchModel(ctx context.Context, in *invocation, message string) error {
	err := in.do(ctx, "search model", nil, message)
	if errors.Is(err, ctl.ErrNotRunning) {
		fmt.Fprintln(in.stdout, message, "The change takes effect when the node next starts.")
		return nil
	}
	return err
}
