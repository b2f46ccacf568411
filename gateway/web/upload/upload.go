// SPDX-License-Identifier: Apache-2.0

// Package upload receives the files of staff who answer from an XMPP client: by HTTP PUT (XEP-0363), and on a page for clients
// that don't support it.
//
// Slots and pages are not stored. Their URLs hold everything that a node has to know, signed with a MAC, so that they work on
// every node. A file is acknowledged when a majority of the nodes has its content and its record.
package upload

import (
	"context"
	"crypto/rand"
	"net/url"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// Limits per account.
const (
	slotLife  = 5 * time.Minute
	slotEvery = 3 * time.Second // time after which a used slot comes back
	slotBurst = 20
	atOnce    = 4 // uploads in progress on a node
)

// Config configures a Service.
type Config struct {
	Key   []byte           // 32 secret bytes that all nodes share
	URL   string           // of the files host, without a final slash: "https://files.desk.example"
	Staff string           // of the staff's host
	Now   func() time.Time // nil = time.Now
}

// Service receives files on one node. It implements console.Files and gives the XMPP server its upload slots.
type Service struct {
	cfg     Config
	seal    web.SigningKey
	host    string // of URL, without the port: that is each node's own
	server  *web.Server
	files   *files.Service
	store   desk.Store
	blobs   desk.Blobs
	slots   *limit.Buckets // by account
	uploads *limit.Slots   // by account
}

// New returns a Service and mounts it on the files host and the staff host.
func New(cfg Config, server *web.Server, fileService *files.Service, store desk.Store, blobs desk.Blobs) (*Service, error) {
	u, err := url.Parse(cfg.URL)
	if err != nil {
		return nil, err
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	s := &Service{
		cfg: cfg, seal: cfg.Key, host: u.Hostname(), server: server, files: fileService, store: store, blobs: blobs,
		slots: limit.NewBuckets(slotEvery, slotBurst), uploads: limit.NewSlots(atOnce),
	}

	const failed = "file not taken"
	rawFile := web.UploadBody(desk.MaxFile, desk.MaxFile)
	server.Files().Mount(
		web.Public("PUT /u/{slot}", rawFile, web.PageRate(), server.Handle(failed, s.put)),
		web.Public("OPTIONS /u/{slot}", web.SmallBody, web.PageRate(), preflight),
	)
	server.Staff().Mount(
		web.Public("GET /upload/{page}", web.SmallBody, web.PageRate(), server.Handle(failed, s.uploadPage)),
		web.Public("POST /upload/{page}", files.Body, web.PageRate(), server.Handle(failed, s.postFile)),
	)
	return s, nil
}

// Slot returns an upload slot for one file of an account (XEP-0363 §5). The file has to be sent to put within five minutes, on
// any node, and can then be read at get. If the size is not allowed the error is Invalid, field "size"; if the account has
// requested too many slots it is Busy, with the time of the next one.
func (s *Service) Slot(ctx context.Context, account, name, kind string, size uint64) (put, get string, err error) {
	now := s.cfg.Now()
	if size == 0 || size > desk.MaxFile {
		return "", "", &desk.Error{Code: desk.Invalid, Field: "size"}
	}
	if !s.files.Ready(ctx) {
		return "", "", &desk.Error{Code: desk.Busy, Field: "level", At: desk.At(now.Add(time.Minute))}
	}
	if ok, wait := s.slots.Take(account); !ok {
		return "", "", &desk.Error{Code: desk.Busy, Field: "slots", At: desk.At(now.Add(wait))}
	}
	sl := slot{file: fileID(s.seal, account), account: account, name: desk.FileName(name), kind: mediaType(kind), size: size}
	base := s.base()
	return base + "/u/" + s.signSlot(sl, now.Add(slotLife)), web.FileURL(base, sl.file, sl.name), nil
}

// base returns the URL of the files host that clients are sent to: the desk's shared address, unless only the node's own is
// encrypted. Some clients refuse unencrypted URLs.
func (s *Service) base() string {
	shared := s.server.FilesURL(s.cfg.URL)
	if strings.HasPrefix(s.cfg.URL, "https://") && !strings.HasPrefix(shared, "https://") {
		return s.cfg.URL
	}
	return shared
}

// Upload implements console.Files.
func (s *Service) Upload(account, address string) (id string, ok bool) {
	if !s.Known(address) {
		return "", false
	}
	id, _ = web.FileID(address)
	return id, owns(s.seal, account, id)
}

// Known reports whether an address is the URL of a file of this desk, on any node.
func (s *Service) Known(address string) bool {
	if !strings.HasPrefix(address, "http") || strings.ContainsAny(address, " \t\r\n") {
		return false
	}
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	if shared, err := url.Parse(s.base()); err != nil || !strings.EqualFold(u.Hostname(), s.host) && !strings.EqualFold(u.Hostname(), shared.Hostname()) {
		return false
	}
	_, ok := web.FileID(address)
	return ok
}

// Address implements console.Files.
func (s *Service) Address(f *desk.File) string { return s.files.URL(f) }

// Page implements console.Files.
func (s *Service) Page(account string, chat uint64) string {
	until := s.cfg.Now().Add(console.PageLife * time.Minute)
	return s.server.StaffURL(s.cfg.Staff) + "/upload/" + s.seal.Sign("page", until, rand.Text(), account, strconv.FormatUint(chat, 10))
}
