// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"fmt"
	"strings"

	"refdesk/gateway/wording"
)

// searchProblems reports err, the reason why a node cannot write its search index, unless it is nil.
func searchProblems(node string, err error) []problem {
	if err == nil {
		return nil
	}

	title := node + " can't write its search index"
	text := fmt.Sprintf("%s: %s. Check the free space and permissions of the data directory. "+
		"The node keeps retrying; until it succeeds, searches may miss recent messages.", title, wording.OneLine(err.Error()))
	return []problem{{local: true, title: title, text: text}}
}

// searchModelProblems reports err, the reason why a node cannot load its search model, unless it is nil.
func searchModelProblems(node string, err error) []problem {
	if err == nil {
		return nil
	}

	title := node + " can't load its search model"
	text := fmt.Sprintf("%s: %s. FAQ search works without it. To repair it, run refdesk search model install on that node.",
		title, wording.OneLine(err.Error()))
	return []problem{{local: true, title: title, text: text}}
}

// SearchModelSummary returns a sentence with the state of each node's search model.
func (r Status) SearchModelSummary() string {
	var states []string
	for _, n := range r.Nodes {
		states = append(states, cmp.Or(n.SearchModel, "unknown")+" on "+n.ID)
	}
	return "Search model (optional): " + cmp.Or(strings.Join(states, ", "), "unknown") + "."
}
