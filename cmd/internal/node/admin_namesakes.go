// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"

	"refdesk/cluster/desk"
)

// NamesakeArgs are the arguments of "staff decide".
type NamesakeArgs struct {
	Account string
	Subject string // "" = the account's only namesake
	Same    bool
}

func (n *Node) listNamesakes(ctx context.Context, _ struct{}) (all []*desk.Namesake, err error) {
	err = n.store.View(ctx, n.actor(), func(r desk.Reader) (err error) {
		all, err = r.Namesakes("")
		return err
	})
	return all, err
}

func (n *Node) decideNamesake(ctx context.Context, a NamesakeArgs) (string, error) {
	return n.manager().DecideNamesake(ctx, a.Account, a.Subject, a.Same)
}
