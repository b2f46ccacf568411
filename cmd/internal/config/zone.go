// SPDX-License-Identifier: Apache-2.0

package config

import (
	"os"
	"strings"
	"time"
)

// MachineZone returns this machine's time zone. It returns time.UTC if that is UTC under any name, or if
// its IANA name is unknown.
func MachineZone() *time.Location {
	name, ok := os.LookupEnv("TZ")
	if !ok {
		target, _ := os.Readlink("/etc/localtime")
		_, name, _ = strings.Cut(target, "zoneinfo/")
	}

	zone, err := time.LoadLocation(strings.TrimPrefix(name, ":"))
	if err != nil {
		return time.UTC
	}
	if abbreviation, _ := time.Now().In(zone).Zone(); abbreviation == "UTC" {
		return time.UTC
	}
	return zone
}
