// SPDX-License-Identifier: Apache-2.0

// Package files serves chat attachments from a separate host name and receives browser uploads.
//
// A file's URL is a capability: it grants read access on any node for as long as the file is
// retained. Raster images are served inline and everything else as a download, so that no upload
// can run scripts. The files of drafts and internal notes, and pictures that no published FAQ uses, are
// served only by the staff pages.
package files

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
)

// Config configures a Service.
type Config struct {
	Node string // this node's id
	URL  string // this node's files host, without a trailing slash: "https://files.desk.example"
}

// Service serves and receives files on one node.
type Service struct {
	cfg     Config
	server  *web.Server
	store   desk.Store
	blobs   desk.Blobs
	uploads *limit.Slots // uploads in progress, by network or chat

	fromSlot func(*desk.File) bool // see ServeSlotUploads; may be nil
}

// maxConcurrentUploads limits the uploads in progress per network or chat.
const maxConcurrentUploads = 8

// New returns a Service and mounts it on the files host.
func New(cfg Config, server *web.Server, store desk.Store, blobs desk.Blobs) *Service {
	s := &Service{cfg: cfg, server: server, store: store, blobs: blobs, uploads: limit.NewSlots(maxConcurrentUploads)}
	serve := server.Handle("failed to send file", s.writeFile)
	server.Files().Mount(
		web.PublicRoute("GET /f/{id}", web.SmallBody, web.PageRateLimit(), serve),
		web.PublicRoute("GET /f/{id}/{name...}", web.SmallBody, web.PageRateLimit(), serve),
	)
	return s
}

// URL returns the URL of a file.
func (s *Service) URL(f *desk.File) string {
	return web.FileURL(s.Base(), f.ID, f.Name)
}

// Base returns the URL of the files host, without a final slash.
func (s *Service) Base() string {
	return s.server.FilesURL(s.cfg.URL)
}
