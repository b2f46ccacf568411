// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"fmt"
	"strings"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
)

const (
	unchanged = "Nothing has changed yet on this node, and the old release still starts."

	holdAdvice = "Remove the hold (the file named hold next to refdesk.toml, or hold = true in it) and restart the node. " +
		"The conversion can't be rolled back; to keep a rollback, first run " + consensus.FloorRelease + " on all nodes without a hold. " +
		"To make a backup, run the old release."

	lostVoterAdvice = "If a node is lost for good but a majority is left, start the old release on those and run refdesk leave --node. " +
		"Only without a majority, run refdesk recover on the node with the longest log."

	tailAdvice = "Nothing was changed. Start the old release or " + consensus.FloorRelease +
		" once on all nodes, wait until the desk serves, stop it, and upgrade again"
)

// describe tells an admin what a node at the given feature level is doing or waiting for.
func describe(s step, level uint64, voter bool) string {
	nodes := strings.Join(s.nodes, ", ")
	needed := fmt.Sprintf("The data must be converted from feature level %d to %d", level, desk.Floor)

	switch s.action {
	case convert:
		return fmt.Sprintf("This node is converting the data from feature level %d to %d.", level, desk.Floor)
	case fetch:
		return fmt.Sprintf("This node is fetching the converted data from %s.", s.from)
	case awaitHold:
		return fmt.Sprintf("%s, but there is a hold on %s. %s %s", needed, nodes, unchanged, holdAdvice)
	case awaitVoters:
		return fmt.Sprintf("%s, which needs every voter to run this release. Waiting for %s. %s %s", needed, nodes, unchanged, lostVoterAdvice)
	case awaitConverter:
		return fmt.Sprintf("%s. Waiting for %s to convert it. %s", needed, s.from, unchanged)
	case awaitMajority:
		return fmt.Sprintf("This node's data is converted. Waiting for %s to run this release and copy it, until a majority has. "+
			"That normally takes a moment. Only if they are lost for good, run refdesk recover on this node.", nodes)
	}

	if level == 0 && !voter { // a node that is joining
		return "Waiting for an up-to-date copy of the desk's data. Upgrade a node of the desk to this release; " +
			"this node then continues by itself."
	}
	return fmt.Sprintf("%s. Waiting for an up-to-date copy from a node that serves with this release. %s "+
		"If no node can serve without this one, start %s on it once.", needed, unchanged, consensus.FloorRelease)
}
