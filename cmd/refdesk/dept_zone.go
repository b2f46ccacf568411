// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/adminapi"
)

// defaultFirstZone gives the desk's first department the machine's time zone, unless it has one. Servers
// run in UTC wherever the library is, so opening hours then need the flag.
func defaultFirstZone(ctx context.Context, in *invocation, d *desk.Department) error {
	if strings.TrimSpace(d.TimeZone) != "" {
		return nil
	}

	var existing []adminapi.DepartmentResult
	if err := in.call(ctx, "department list", nil, &existing); err != nil || len(existing) > 0 {
		return err
	}

	zone := config.MachineZone()
	alwaysOpen := rota.FormatHours(d.Hours) == rota.FormatHours(rota.AlwaysOpen())
	if zone == time.UTC && len(d.Hours) > 0 && !alwaysOpen {
		return usagef("opening hours need the library's time zone, and this machine's is UTC or unknown; " +
			"add --time-zone, such as --time-zone America/Chicago or --time-zone UTC")
	}

	d.TimeZone = zone.String()
	return nil
}
