// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Either returns yes if ok is true, otherwise no.
func Either(ok bool, yes, no string) string {
	if ok {
		return yes
	}
	return no
}

// LibraryNames returns a lookup from library ID to name. Deleted libraries are shown by ID.
func LibraryNames(all []*desk.Library) func(id string) string {
	names := map[string]string{}
	for _, l := range all {
		names[l.ID] = l.Name
	}

	return func(id string) string {
		if name := names[id]; name != "" || id == "" {
			return name
		}
		return id + " (removed)"
	}
}

// ZoneLabel names a time zone after its city, as in "New York time".
func ZoneLabel(zone *time.Location) string {
	name := zone.String()
	i := strings.LastIndex(name, "/")
	if i < 0 || strings.HasPrefix(name, "Etc/") {
		return name
	}
	return strings.ReplaceAll(name[i+1:], "_", " ") + " time"
}
