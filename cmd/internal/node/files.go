// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"sync/atomic"

	"refdesk/gateway/web/files"
)

// filesLevel is the feature level from which on a chat can have files.
const filesLevel = 2

// filesURL returns the URL at which browsers and XMPP clients read files.
func (n *Node) filesURL() string { return n.withHost(n.cfg.HTTP.FilesHost) }

// newFiles creates the server for files.
func (n *Node) newFiles() *files.Service {
	var ready atomic.Bool // a desk never goes back
	return files.New(files.Config{
		Node: n.cfg.Cluster.ID, URL: n.filesURL(),
		Ready: func(ctx context.Context) bool {
			if !ready.Load() {
				s, err := n.store.Status(ctx)
				ready.Store(err == nil && s.Level >= filesLevel)
			}
			return ready.Load()
		},
	}, n.web, n.store, n.store.Files)
}
