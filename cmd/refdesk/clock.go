// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/message"
)

// clockConfirm tells the desk that the system clock is right.
func clockConfirm(in *invocation) action {
	yes := in.flags.Bool("yes", false, "don't ask for confirmation")

	return func(ctx context.Context) error {
		var r adminapi.ClockStatus
		if err := in.call(ctx, "clock", nil, &r); err != nil {
			return err
		}

		shown := "The system clock shows " + message.Time(r.System) + "."
		effect := "Data that has expired by this date will be deleted permanently."
		if r.Ahead() {
			effect = "The desk's time will be set back from " + message.Time(r.Desk) + ", along with all timestamps in the future."
		} else if r.PausedUntil.IsZero() {
			fmt.Fprintln(in.stdout, shown, "The desk already uses this time, and deletion is not paused.")
			return nil
		}

		if prompt := in.prompter(); prompt != nil && !*yes {
			if err := prompt.confirm(ctx, shown+" "+effect); err != nil {
				return err
			}
		}
		if err := in.call(ctx, "clock confirm", nil, &r); err != nil {
			return err
		}

		fmt.Fprintln(in.stdout, shown, "The desk now uses this time, and deletes expired data as usual.")
		return nil
	}
}
