// SPDX-License-Identifier: Apache-2.0

// Package web is a node's HTTP server: three virtual hosts, middleware, errors, limits, health
// checks, metrics and graceful shutdown. Packages widget, staff, files and upload mount their
// handlers on it:
//
//	srv, err := web.New(cfg)
//	srv.Patron().Mount(web.PublicRoute("GET /faq", web.SmallBody, web.PageRateLimit(), h))
//	err = srv.Run(ctx, listener)
//
// From the outside in, the middleware logs and counts the request (route, status and duration, but
// no IP address, token or query), recovers from panics, sets security headers, serves health
// checks, handles CORS, sets deadlines, routes by host and path, and enforces the route's rate and
// body limits. Unknown host names are rejected.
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

// MaxStaffBody is the size limit of a staff form in bytes. Percent-encoding turns one byte into up
// to three, and a line break into six. The limit leaves room for overlong text, so that the form
// can be redisplayed with a validation error.
const MaxStaffBody = 16 * desk.MaxBody

// CampusLimits is the default multiplier for the limits of a campus network.
const CampusLimits = 50

// Config configures a server. The zero values of the optional fields are usable.
type Config struct {
	PatronHosts []string // host names without port, at least one; IP literals only when listed
	StaffHosts  []string
	FilesHosts  []string

	WrongHostAdvice string // optional; added to the error for any other host name

	Sites []string // origins whose pages may embed the chat: "https://library.example"
	Nodes []string // patron base URLs of all nodes, including this one: "https://n1.desk.example"
	ID    string   // this node's ID, reported in NodeHeader

	LoopbackSites bool // also allow HTTP pages on localhost and 127.0.0.1, at any port; for the demo

	TrustedProxies []netip.Prefix // peers whose X-Forwarded-For is trusted
	PortProxies    []netip.Addr   // source addresses of a container's port proxy, which hides clients
	CampusNetworks []netip.Prefix // networks shared by many people, which get higher limits
	CampusLimits   int            // multiplier for those limits; 0 selects the default
	MetricsFrom    []netip.Prefix // who may read /metrics; empty means loopback
	MetricsOn      net.Listener   // optional dedicated listener for /metrics; also pass it to Run

	shared  SharedURLs // see SetNodes
	aliases []string   // see SetAliases

	MaxBody int64 // bytes; 0 means MaxBody

	Open  <-chan struct{}             // requests get 503 until it is closed; nil disables the wait
	Ready func(context.Context) error // optional; returns NotReady if this node cannot commit
	// AnswerChallenge serves ACME HTTP-01 challenges, and returns false for any other request. It
	// may be nil.
	AnswerChallenge func(http.ResponseWriter, *http.Request) bool
	Registry        *prometheus.Registry // served at /metrics; nil creates a new one
	Log             *slog.Logger         // nil discards
}

// Server is the HTTP server of one node. All handlers must be mounted before Handler or Run is called.
type Server struct {
	cfg     Config
	env     atomic.Pointer[environment]
	envMu   sync.Mutex // serialises updates of env
	pages   *ui.Pages
	log     *slog.Logger
	metrics *metrics
	refused refusedSites
	proxied portProxyUse
	pending *pendingSet

	muxes map[hostKind]*Mux

	missingPage func(http.ResponseWriter, *http.Request, *Problem) error // see SetMissingPage

	embedSettings func(context.Context, string) (ui.EmbedSettings, error) // see SetEmbedSettings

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
	s.pending = newPendingSet(maxPending, cfg.Log)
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

// Files returns the mux of the host that serves uploaded files. Its responses are sandboxed by CSP.
func (s *Server) Files() *Mux { return s.muxes[filesHost] }

// Pages returns the templates and assets of the user interface.
func (s *Server) Pages() *ui.Pages { return s.pages }

// Nodes returns the base URLs under which patrons reach the desk's nodes.
func (s *Server) Nodes() []string { return s.env.Load().cfg.Nodes }

// SetNodes replaces the node URLs and the shared URLs. Pages that are already open keep the old
// ones until they start a chat.
func (s *Server) SetNodes(nodes []string, shared SharedURLs) error {
	s.envMu.Lock()
	defer s.envMu.Unlock()
	cfg := s.env.Load().cfg
	cfg.Nodes = nodes
	cfg.shared = shared
	return s.setEnvironment(cfg)
}

// Reconfigure applies the reloadable settings: Sites, TrustedProxies, CampusNetworks, CampusLimits and,
// unless it is empty, MetricsFrom.
func (s *Server) Reconfigure(to Config) error {
	s.envMu.Lock()
	defer s.envMu.Unlock()

	cfg := s.env.Load().cfg
	cfg.Sites = to.Sites
	cfg.TrustedProxies = to.TrustedProxies
	cfg.CampusNetworks = to.CampusNetworks
	cfg.CampusLimits = cmp.Or(to.CampusLimits, CampusLimits)
	if len(to.MetricsFrom) > 0 {
		cfg.MetricsFrom = to.MetricsFrom
	}
	return s.setEnvironment(cfg)
}

// setEnvironment builds and installs the environment for cfg. Except in New, the caller must hold
// envMu.
func (s *Server) setEnvironment(cfg Config) error {
	hosts, err := hostTable(cfg)
	if err != nil {
		return err
	}

	origins, err := originTable(cfg)
	if err != nil {
		return err
	}

	env := &environment{cfg: cfg, hosts: hosts, origins: origins}
	env.frameAncestors, env.connectSources = policySources(origins)
	env.imageSources = fileSources(cfg)
	s.env.Store(env)
	return nil
}

// environment is an immutable snapshot of the reloadable configuration (nodes, sites and networks)
// and the values derived from it.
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

// SiteOrigins returns Sites normalised as in an Origin header, sorted.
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
		PublicRoute("GET /assets/", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /widget.js", SmallBody, HighRateLimit(), s.embedScript),
		PublicRoute("GET /panel.js", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /invite.js", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /inline.js", SmallBody, HighRateLimit(), s.embedScript),
		PublicRoute("GET /faq.js", SmallBody, HighRateLimit(), s.embedScript),
		PublicRoute("/api/", SmallBody, PageRateLimit(), s.noRoute),
		PublicRoute("/", SmallBody, PageRateLimit(), s.noRoute),
	)
	s.Staff().Mount(
		PublicRoute("GET /assets/", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /manifest.webmanifest", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /icon.svg", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /icon.png", SmallBody, HighRateLimit(), assets),
		PublicRoute("GET /pushworker.js", SmallBody, HighRateLimit(), assets),
	)
	s.Files().Mount(
		PublicRoute("GET /assets/", SmallBody, HighRateLimit(), assets),
		PublicRoute("/", SmallBody, PageRateLimit(), s.noRoute),
	)
}
