// SPDX-License-Identifier: Apache-2.0

// Package web is the HTTP server of a node: its three host names, middleware, errors, limits, health checks, metrics and
// graceful shutdown. The packages widget, staff, files and upload mount their handlers on it:
//
//	srv, err := web.New(cfg)
//	srv.Patron().Mount(web.Public("GET /faq", web.SmallBody, web.PageRate(), h))
//	err = srv.Run(ctx, listener)
//
// For each request the server, in this order, counts and logs it (route, status and duration; no address, token or query),
// turns a panic into a 500, sets the security headers, answers health checks, answers CORS, sets the deadlines, finds the route
// by host name and path, and enforces the route's rate limit and body limit. Unknown host names are refused.
package web

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
)

// MaxBody is the default limit of a request's body in bytes.
const MaxBody = 64 << 10

// MaxStaffBody is the limit of a staff page's form in bytes. Browsers encode a letter of one byte in up to three, and the end of a line in six.
// The limit leaves room for texts that are too long, so that the page can say so and give them back.
const MaxStaffBody = 16 * desk.MaxBody

// CampusLimits is how many times the ordinary limits a campus network has by default.
const CampusLimits = 50

// Config configures a server. The zero values of the optional fields are usable.
type Config struct {
	PatronHosts []string // host names without port, at least one; IP literals only when listed
	StaffHosts  []string
	FilesHosts  []string

	Sites []string // origins whose pages may embed the chat: "https://library.example"
	Nodes []string // base URLs under which patrons reach the desk's nodes, this one included: "https://n1.desk.example"
	ID    string   // this node's, which /healthz reports under the patrons' host name

	TrustedProxies []netip.Prefix // peers whose X-Forwarded-For is trusted
	CampusNetworks []netip.Prefix // many people behind one address, who may do CampusLimits times as much
	CampusLimits   int            // 0 means CampusLimits
	MetricsFrom    []netip.Prefix // who may read /metrics; empty means loopback
	MetricsOn      net.Listener   // if there is one, /metrics is served there and nowhere else; Run has to be given it, too

	shared Shared // see SetNodes

	MaxBody int64 // bytes; 0 means MaxBody

	Open  <-chan struct{}             // closed when requests may be answered; nil means at once
	Ready func(context.Context) error // returns nil if this node can commit, or NotReady; a nil func means always
	// AnswerChallenge answers the HTTP challenge of a certificate authority. It returns false for any other request. nil means that there
	// are no challenges.
	AnswerChallenge func(http.ResponseWriter, *http.Request) bool
	Registry        *prometheus.Registry // for the server's metrics, and shown by /metrics; nil makes one
	Log             *slog.Logger         // nil discards
}

// Server is the HTTP server of one node. All handlers must be mounted before Handler or Run is called.
type Server struct {
	cfg     Config
	env     atomic.Pointer[environment]
	envMu   sync.Mutex // serialises changes to it
	pages   *ui.Pages
	log     *slog.Logger
	metrics *metrics
	refused refusedSites

	muxes map[hostKind]*Mux

	stopping context.Context // ends when the server begins to shut down
	stop     context.CancelFunc
	streams  sync.WaitGroup
	holdMu   sync.Mutex // orders streams.Add before streams.Wait
}

// New returns a server with its own routes: health checks, metrics and assets.
func New(cfg Config) (*Server, error) {
	cfg.MaxBody = cmp.Or(cfg.MaxBody, MaxBody)
	cfg.CampusLimits = cmp.Or(cfg.CampusLimits, CampusLimits)
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Registry == nil {
		cfg.Registry = prometheus.NewRegistry()
	}
	if len(cfg.MetricsFrom) == 0 {
		cfg.MetricsFrom = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}
	}
	pages, err := ui.New()
	if err != nil {
		return nil, err
	}
	s := &Server{cfg: cfg, pages: pages, log: cfg.Log, metrics: newMetrics(cfg.Registry)}
	s.muxes = map[hostKind]*Mux{patronHost: {server: s}, staffHost: {server: s}, filesHost: {server: s}}
	s.stopping, s.stop = context.WithCancel(context.Background())
	if err := s.setEnvironment(cfg); err != nil {
		return nil, err
	}
	s.routes()
	return s, nil
}

// Patron returns the mux of the patrons' host name.
func (s *Server) Patron() *Mux { return s.muxes[patronHost] }

// Staff returns the mux of the staff's host name. It has no handler for "/" of its own.
func (s *Server) Staff() *Mux { return s.muxes[staffHost] }

// Files returns the mux of the host name that serves uploaded files. Its answers may run no scripts and load nothing.
func (s *Server) Files() *Mux { return s.muxes[filesHost] }

// Pages returns the templates and assets of the user interface.
func (s *Server) Pages() *ui.Pages { return s.pages }

// Nodes returns the base URLs under which patrons reach the desk's nodes.
func (s *Server) Nodes() []string { return s.env.Load().cfg.Nodes }

// SetNodes replaces the list of the desk's nodes, and the address that they share. Pages that are already open keep the old ones.
func (s *Server) SetNodes(nodes []string, shared Shared) error {
	s.envMu.Lock()
	defer s.envMu.Unlock()
	cfg := s.env.Load().cfg
	cfg.Nodes, cfg.shared = nodes, shared
	return s.setEnvironment(cfg)
}

// Change applies Sites, TrustedProxies, CampusNetworks, CampusLimits and, unless it is empty, MetricsFrom of another
// configuration.
func (s *Server) Change(to Config) error {
	s.envMu.Lock()
	defer s.envMu.Unlock()
	cfg := s.env.Load().cfg
	cfg.Sites, cfg.TrustedProxies, cfg.CampusNetworks, cfg.CampusLimits = to.Sites, to.TrustedProxies, to.CampusNetworks, cmp.Or(to.CampusLimits, CampusLimits)
	if len(to.MetricsFrom) > 0 {
		cfg.MetricsFrom = to.MetricsFrom
	}
	return s.setEnvironment(cfg)
}

// setEnvironment applies the part of a configuration that may change while the server runs. The caller holds envMu, or has the
// server to itself.
func (s *Server) setEnvironment(cfg Config) error {
	hosts, err := hostTable(cfg)
	if err != nil {
		return err
	}
	origins, err := originTable(cfg)
	if err != nil {
		return err
	}
	a := &environment{cfg: cfg, hosts: hosts, origins: origins}
	a.frameAncestors, a.connectSources = policySources(origins)
	a.imageSources = fileSources(cfg)
	s.env.Store(a)
	return nil
}

// environment are the desk's nodes, the library's sites and the known networks. They may change while the server runs.
type environment struct {
	cfg            Config
	hosts          map[string]hostKind
	origins        origins
	frameAncestors string // the value of frame-ancestors
	connectSources string // the value of connect-src
	imageSources   string // part of img-src: the files host at each node
}

// Origins returns the origins whose pages may embed the chat and call the API, sorted.
func (s *Server) Origins() []string { return slices.Sorted(maps.Keys(s.env.Load().origins)) }

// Sites returns the origins of the library's own pages, without the desk's nodes.
func (s *Server) Sites() []string { return s.env.Load().cfg.Sites }

// SiteOrigins returns Sites as browsers write them, sorted.
func (s *Server) SiteOrigins() []string {
	table, _ := originTable(Config{Sites: s.Sites()}) // setEnvironment has checked them
	return slices.Sorted(maps.Keys(table))
}

// Log returns the server's logger.
func (s *Server) Log() *slog.Logger { return s.log }

// routes mounts the server's own handlers.
func (s *Server) routes() {
	assets := s.pages.Assets().ServeHTTP

	s.Patron().Mount(
		Public("GET /assets/", SmallBody, HighRate(), assets),
		Public("GET /widget.js", SmallBody, HighRate(), assets),
		Public("GET /panel.js", SmallBody, HighRate(), assets),
		Public("GET /faq.js", SmallBody, HighRate(), assets),
		Public("/api/", SmallBody, PageRate(), s.noRoute),
		Public("/", SmallBody, PageRate(), s.noRoute),
	)
	s.Staff().Mount(
		Public("GET /assets/", SmallBody, HighRate(), assets),
		Public("GET /manifest.webmanifest", SmallBody, HighRate(), assets),
		Public("GET /icon.svg", SmallBody, HighRate(), assets),
		Public("GET /icon.png", SmallBody, HighRate(), assets),
		Public("GET /pushworker.js", SmallBody, HighRate(), assets),
	)
	s.Files().Mount(
		Public("GET /assets/", SmallBody, HighRate(), assets),
		Public("/", SmallBody, PageRate(), s.noRoute),
	)
}
