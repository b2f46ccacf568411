// SPDX-License-Identifier: Apache-2.0

// Package upload receives the files of staff who answer from an XMPP client: by HTTP PUT
// (XEP-0363), and on a page for clients that don't support it.
//
// Slots and pages are not stored. Their URLs hold everything that a node has to know, signed with a
// MAC, so that they work on every node. A file is acknowledged when a majority of the nodes has its
// content and its record.
package upload

import (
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
	slotTTL              = 5 * time.Minute
	slotEvery            = 3 * time.Second // refill interval of the slot rate limit
	slotBurst            = 20
	maxConcurrentUploads = 4 // uploads in progress on a node
)

// Config configures a Service.
type Config struct {
	Key   []byte           // 32 secret bytes that all nodes share
	URL   string           // files host, without a trailing slash: "https://files.desk.example"
	Staff string           // base URL of the staff host
	Now   func() time.Time // nil = time.Now

	OlderKeys [][]byte // the keys that Key has replaced; they only keep earlier uploads readable
}

// Service receives files on one node. It implements console.Files and gives the XMPP server its
// upload slots.
type Service struct {
	cfg     Config
	key     web.SigningKey
	host    string // host of cfg.URL, without the port, which differs between nodes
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
		cfg: cfg, key: cfg.Key, host: u.Hostname(), server: server, files: fileService, store: store, blobs: blobs,
		slots: limit.NewBuckets(slotEvery, slotBurst), uploads: limit.NewSlots(maxConcurrentUploads),
	}

	fileService.ServeSlotUploads(s.isSlotUpload)

	const failed = "upload failed"
	rawFile := web.UploadBody(desk.MaxFile, desk.MaxFile)
	server.Files().Mount(
		web.PublicRoute("PUT /u/{slot}", rawFile, web.PageRateLimit(), server.Handle(failed, s.put)),
		web.PublicRoute("OPTIONS /u/{slot}", web.SmallBody, web.PageRateLimit(), preflight),
	)
	server.Staff().Mount(
		web.PublicRoute("GET /upload/{page}", web.SmallBody, web.PageRateLimit(), server.Handle(failed, s.uploadPage)),
		web.PublicRoute("POST /upload/{page}", files.Body, web.PageRateLimit(), server.Handle(failed, s.postFile)),
	)
	return s, nil
}

// Slot returns an upload slot for one file of an account (XEP-0363 §5). The file has to be sent to
// put within five minutes, on any node, and can then be read at get. If the size is not allowed the
// error is Invalid, field "size"; if the account has requested too many slots it is Busy, with the
// time of the next one.
func (s *Service) Slot(account, name, contentType string, size uint64) (put, get string, err error) {
	now := s.cfg.Now()
	if size == 0 || size > desk.MaxFile {
		return "", "", &desk.Error{Code: desk.Invalid, Field: desk.FieldSize}
	}
	if ok, wait := s.slots.Take(account); !ok {
		return "", "", &desk.Error{Code: desk.Busy, Field: desk.FieldSlots, At: desk.TimeOf(now.Add(wait))}
	}

	sl := slot{
		file:        newFileID(s.key, account),
		account:     account,
		name:        desk.FileName(name),
		contentType: mediaType(contentType),
		size:        size,
	}

	base := s.base()
	return base + "/u/" + s.signSlot(sl, now.Add(slotTTL)), web.FileURL(base, sl.file, sl.name), nil
}

// base returns the files URL to give to clients: the shared URL, unless only this node's URL uses
// HTTPS. Some clients reject plain HTTP.
func (s *Service) base() string {
	shared := s.server.FilesURL(s.cfg.URL)
	if strings.HasPrefix(s.cfg.URL, "https://") && !strings.HasPrefix(shared, "https://") {
		return s.cfg.URL
	}
	return shared
}

// Upload implements console.Files.
func (s *Service) Upload(account, rawURL string) (id string, ok bool) {
	if !s.IsOwnURL(rawURL) {
		return "", false
	}
	id, _ = web.FileID(rawURL)
	return id, ownsFile(s.key, account, id)
}

// IsOwnURL reports whether rawURL is a download URL on any of this desk's nodes.
func (s *Service) IsOwnURL(rawURL string) bool {
	if !strings.HasPrefix(rawURL, "http") || strings.ContainsAny(rawURL, " \t\r\n") {
		return false
	}

	u, err := url.Parse(rawURL)
	if err != nil {
		return false
	}

	shared, err := url.Parse(s.base())
	if err != nil {
		return false
	}
	if !strings.EqualFold(u.Hostname(), s.host) && !strings.EqualFold(u.Hostname(), shared.Hostname()) {
		return false
	}

	_, ok := web.FileID(rawURL)
	return ok
}

// Address implements console.Files.
func (s *Service) Address(f *desk.File) string { return s.files.URL(f) }

// Page implements console.Files.
func (s *Service) Page(account string, chat uint64) string {
	until := s.cfg.Now().Add(console.PageTTL * time.Minute)
	token := s.key.Sign("page", until, rand.Text(), account, strconv.FormatUint(chat, 10))
	return s.server.StaffURL(s.cfg.Staff) + "/upload/" + token
}
