// SPDX-License-Identifier: Apache-2.0

package node

import (
	"net"

	"refdesk/gateway/web/upload"
)

// newUploads creates the service for files that staff send from their XMPP clients.
func (n *Node) newUploads(key []byte) (*upload.Service, error) {
	own, err := derive(key, "refdesk uploads")
	if err != nil {
		return nil, err
	}
	return upload.New(upload.Config{Key: own, URL: n.uploadURL(), Staff: n.staffURL()}, n.web, n.files, n.store, n.store.Files)
}

// uploadURL returns the URL at which XMPP clients upload files. Some refuse plain HTTP, which the demo has for browsers: there HTTPS takes
// them.
func (n *Node) uploadURL() string {
	if !n.cfg.HTTP.DemoPage || n.cfg.HTTP.TLSListen == "" {
		return n.filesURL()
	}
	_, port, _ := net.SplitHostPort(n.cfg.HTTP.TLSListen) // the configuration has been checked
	return "https://" + net.JoinHostPort(n.cfg.HTTP.FilesHost, port)
}
