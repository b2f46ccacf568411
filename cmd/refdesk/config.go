// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"io"

	"refdesk/cmd/internal/config"
)

func runConfig(_ context.Context, in *invocation) error {
	if _, err := in.arguments(0, unexpectedArg); err != nil {
		return err
	}
	_, err := io.WriteString(in.stdout, config.Sample())
	return err
}
