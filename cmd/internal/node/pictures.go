// SPDX-License-Identifier: Apache-2.0

package node

import (
	"net/http"
	"net/netip"

	"refdesk/cmd/internal/node/configsync"
	"refdesk/gateway/ops/importer"
)

// pictureClient returns the client with which imports copy FAQ images, under the rules for webhooks.
func (n *Node) pictureClient() *http.Client {
	return importer.NewPictureClient(func() []netip.Prefix { return configsync.Prefixes(n.currentConfig().Alarm.Networks) })
}
