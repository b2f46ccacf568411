// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"path/filepath"

	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/rekey"
)

func runRekey(in *invocation) action {
	in.quietFlag()

	return func(ctx context.Context) error {
		old, resealed, err := rekey.Rotate(ctx, in.dir, in.progress.update, func(warning string) {
			in.progress.end()
			fmt.Fprintln(in.stderr, warning)
		})
		in.progress.end()
		if err != nil {
			return err
		}

		fmt.Fprintln(in.stdout, "The desk has a new key, and its nodes have new certificates.")
		if resealed {
			fmt.Fprintln(in.stdout, "Stored secrets are now encrypted with the new key.")
		} else {
			fmt.Fprintln(in.stdout, "Stored secrets, including new ones, are still encrypted with the old key. They will be re-encrypted",
				"automatically once all nodes run this release and none is on hold; see refdesk status.")
		}

		fmt.Fprintf(in.stdout, `Store a copy of %s somewhere safe, such as the library's password manager: new backups can only be opened with it.
Keep the old key there too, as long as you keep older backups. It is in %s.
If the old key was stolen along with a disk or a backup, also replace mail passwords, webhooks and two-factor secrets.
The manual has the full list: docs/operations/backup.md, "Rotate the desk key".
`, filepath.Join(in.dir, keyring.File), old)
		return nil
	}
}
