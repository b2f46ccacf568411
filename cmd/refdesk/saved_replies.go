// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/savedreplyfile"
	"refdesk/gateway/wording"
)

func savedReplyImport() importCommand {
	return importCommand{kind: desk.ImportedSavedReplies, fileHint: "a spreadsheet (.csv, .xlsx) with a name and a text in each row"}
}

// savedReplyExport writes the shared replies as a table that can be imported.
func savedReplyExport(ctx context.Context, in *invocation, name string) error {
	var all []*desk.SavedReply
	for after := ""; ; {
		var part adminapi.SavedReplyListResult
		if err := in.call(ctx, "canned list", adminapi.PageArgs{After: after}, &part); err != nil {
			return err
		}

		all = append(all, part.Replies...)
		if !part.More || len(part.Replies) == 0 {
			break
		}
		after = part.Replies[len(part.Replies)-1].Name
	}

	var b bytes.Buffer
	if err := savedreplyfile.Write(&b, all); err != nil {
		return err
	}
	return in.save(name, b.Bytes(), fmt.Sprintf("%s: %s.", name, wording.CountPlain(len(all), "reply")))
}
