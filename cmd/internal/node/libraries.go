// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"

	"refdesk/cluster/desk"
)

func (n *Node) setLibrary(ctx context.Context, l desk.Library) (*desk.Library, error) {
	return n.manager().SetLibrary(ctx, l)
}

// listLibraries reads all libraries.
func (n *Node) listLibraries(ctx context.Context, _ struct{}) (all []*desk.Library, err error) {
	err = n.store.View(ctx, adminActor(), func(r desk.Reader) (err error) {
		all, err = r.Libraries()
		return err
	})
	return all, err
}

// removeLibrary removes a library by its id.
func (n *Node) removeLibrary(ctx context.Context, id string) (any, error) {
	return nil, n.manager().RemoveLibrary(ctx, id)
}
