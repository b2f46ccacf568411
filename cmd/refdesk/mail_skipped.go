// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/wording"
)

func mailImport(ctx context.Context, in *invocation, id string) error {
	return decideSkippedMail(ctx, in, id, desk.ImportSkipped)
}

func mailDismiss(ctx context.Context, in *invocation, id string) error {
	return decideSkippedMail(ctx, in, id, desk.DismissSkipped)
}

func decideSkippedMail(ctx context.Context, in *invocation, id string, action desk.SkippedMailAction) error {
	args := adminapi.SkippedMailArgs{ID: id, Action: action}
	return in.do(ctx, "mail skipped", args, wording.SkippedMailDecided(action))
}
