// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/preflight"
)

// unknownKeyProblems reports keys and environment variables that the node ignores.
func (m *Monitor) unknownKeyProblems() []problem {
	return m.configProblems("has keys that are ignored", m.UnknownKeys())
}

// referenceProblems reports empty secret files and unknown departments in the configuration.
func (m *Monitor) referenceProblems(ctx context.Context) []problem {
	cfg := m.CurrentConfig()
	found := preflight.Secrets(cfg)

	departments, err := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.DepartmentNames)
	if err == nil { // mailProblems reports an unreadable store
		var ids []string
		for _, d := range departments {
			ids = append(ids, d.ID)
		}
		found = append(found, preflight.Departments(cfg, ids)...)
	}
	return m.configProblems("has values that cannot work", found)
}

// configProblems combines a list into one problem, so that a misspelled section raises one alert.
func (m *Monitor) configProblems(summary string, found config.Problems) []problem {
	if len(found) == 0 {
		return nil
	}

	title := "The configuration of " + m.Store.NodeID + " " + summary
	text := title + ": " + found[0].Error()
	if len(found) > 1 {
		text += fmt.Sprintf(" (and %d more; run refdesk check)", len(found)-1)
	}
	return []problem{{local: true, title: title, text: text}}
}

// portProxyProblems reports that a container's port proxy hides the patrons' IP addresses.
func (m *Monitor) portProxyProblems() []problem {
	addr, ok := m.PortProxy()
	if !ok {
		return nil
	}

	return []problem{{
		local: true,
		title: "Patrons share one IP address at " + m.Store.NodeID,
		text: fmt.Sprintf("Patrons reach %s through the container's port proxy at %s, so they share one rate limit and "+
			"bans apply only to a browser. Use host networking, or accept this by adding that address to "+
			"http.campus_networks; see docs/operations/configuration.md.", m.Store.NodeID, addr),
	}}
}
