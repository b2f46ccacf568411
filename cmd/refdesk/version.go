// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"

	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/licences"
)

func runVersion(in *invocation) action {
	all := in.flags.Bool("licences", false, "print the licences of refdesk and its dependencies")

	return func(context.Context) error {
		if *all {
			_, err := io.WriteString(in.stdout, licences.Text)
			return err
		}

		fmt.Fprintf(in.stdout, "refdesk %s\n%s %s/%s\n", buildinfo.Version, runtime.Version(), runtime.GOOS, runtime.GOARCH)
		info, ok := debug.ReadBuildInfo()
		if !ok {
			return nil
		}

		for _, m := range info.Deps {
			fmt.Fprintf(in.stdout, "%s %s\n", m.Path, m.Version)
		}
		return nil
	}
}
