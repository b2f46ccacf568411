// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"io"

	"refdesk/cmd/internal/config"
)

func runConfig(_ context.Context, in *invocation) error {
	_, err := io.WriteString(in.stdout, config.Sample())
	return err
}
