// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"refdesk/cmd/internal/node/adminapi"
)

// renameTagFlag defines --rename-tag, and returns where its values are collected.
func renameTagFlag(f *flagSet) *[]adminapi.TagRenameArgs {
	var renames []adminapi.TagRenameArgs
	f.Func("rename-tag", "rename a tag, or merge it into another, in past periods too, as `OLD=NEW`; may be repeated", func(s string) error {
		was, now, _ := strings.Cut(s, "=")
		if strings.TrimSpace(was) == "" || strings.TrimSpace(now) == "" {
			return errors.New("use the form OLD=NEW")
		}

		renames = append(renames, adminapi.TagRenameArgs{Was: was, Now: now})
		return nil
	})
	return &renames
}

// renameTags applies renames in order, and reports each.
func renameTags(ctx context.Context, in *invocation, department string, renames []adminapi.TagRenameArgs) error {
	for _, rename := range renames {
		rename.Department = department

		var message string
		if err := in.call(ctx, "department rename tag", rename, &message); err != nil {
			return err
		}
		fmt.Fprintln(in.stdout, message)
	}
	return nil
}
