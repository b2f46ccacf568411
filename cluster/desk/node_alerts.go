// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// AlertTargets holds the alert targets from one node's configuration file, so that the other nodes
// can use them too. A node stores them whenever it starts, which also covers a change of desk key.
type AlertTargets struct {
	Node   string
	Sealed []byte // encrypted, because webhook URLs are secrets
}

func (a *AlertTargets) table() Table { return "alert-targets" }
func (a *AlertTargets) key() key     { return nodeKey(a.Node) }

// SetAlertTargets replaces a node's alert targets. An empty Sealed removes them.
type SetAlertTargets struct{ Targets AlertTargets }

func (x *SetAlertTargets) apply(s *state) (Result, error) {
	targets := x.Targets
	if !isPlainText(targets.Node, 64) || len(targets.Sealed) > MaxWebhooks*maxWebhookSealed {
		return Result{}, refuse(Invalid)
	}

	putOrRemove(s, &targets, len(targets.Sealed) > 0)
	return Result{}, nil
}

// AlertTargets lists the alert targets of all nodes that have not been removed. Nodes only.
func (r Reader) AlertTargets() []*AlertTargets {
	return slices.DeleteFunc(scanAuthorized[AlertTargets](r, NodeOperations, Range{}), func(a *AlertTargets) bool {
		node := load[Node](r.src, a.key())
		return node != nil && node.Gone
	})
}
