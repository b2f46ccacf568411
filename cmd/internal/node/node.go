// SPDX-License-Identifier: Apache-2.0

// Package node assembles one node of a desk, starts its services in order, reloads their
// configuration and stops them in reverse order. The binary, the demo and the tests all use it.
//
// The subpackages do the work. Each declares its dependencies and none imports this package.
package node

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/bridge"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/auditcount"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/node/peers"
	"refdesk/cmd/internal/node/rekey"
	"refdesk/cmd/internal/node/relay"
	"refdesk/cmd/internal/node/replica"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/cmd/internal/node/sso"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/notify/push"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/widget"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/router"
)

// Node is one node of a desk.
type Node struct {
	cfg     config.Config // as of startup
	opts    Options       // Serving is never nil
	log     *slog.Logger
	started time.Time
	built   chan struct{} // closed once all fields are set
	serving chan struct{} // closed once the services accept requests

	// Reloading.
	latestConfig atomic.Pointer[config.Config] // see currentConfig
	unknownKeys  atomic.Pointer[config.Problems]
	timeouts     sync.Map // desk.Timeout → time.Duration; see timeout
	reloads      chan reloadRequest
	needRestart  atomic.Value // []string: changed keys that need a restart
	reloadError  atomic.Value // string: why the last reload failed

	// Resources.
	keys      keyring.Ring
	sealer    *keyring.Sealer
	certs     *certs.Manager // nil without TLS
	listeners listeners.Set
	store     *replica.Store

	// Front ends and what they share.
	web         *web.Server
	files       *files.Service
	widget      *widget.Service
	pages       *staff.Pages
	push        *push.Sender
	xmppPush    *push.XMPPSender
	router      *router.Router
	xmpp        *c2s.Server // nil without an XMPP listener
	link        *xmpplink.Link
	mail        *bridge.Bridge
	events      *dispatch.Dispatcher
	hub         *relay.Hub
	search      *searcher.Service
	auditCounts *auditcount.Counter
	directory   *directory.Directory
	sso         *sso.Service

	// Monitoring, maintenance and administration.
	sites     *configsync.Sites
	syncer    *configsync.Syncer
	publisher *deskurl.Publisher
	prober    *deskurl.Prober
	monitor   *health.Monitor
	backups   *backups.Scheduler
	ca        *clusterca.Keeper
	renewer   *certs.Renewer
	rotator   *rekey.Rotator
	peers     *peers.Service
	admin     *adminapi.Server
	ctl       *ctl.Server
}

// Open converts old data, loads the keys and certificates, binds the listeners, opens the data directory
// and builds the services. Its errors are worded for admins. The caller must call Run.
func Open(cfg config.Config, log *slog.Logger) (*Node, error) {
	if err := convertOldData(context.Background(), cfg, nil, log); err != nil {
		return nil, err
	}
	return open(cfg, Options{}, log)
}

// Options connect a node to the process that runs it.
type Options struct {
	// Hangups triggers a configuration reload on each signal.
	Hangups <-chan os.Signal
	// Read rereads and validates the configuration file. It is nil if there is no file.
	Read func() (config.Config, config.Problems, error)
	// UnknownKeys lists the keys that were ignored when the configuration was first read.
	UnknownKeys config.Problems
	// Serving receives a status line for the service manager. It is called with the reason if
	// startup is delayed, with "" once the node serves, and then periodically with the first
	// current problem or "".
	Serving func(status string)
	// DefaultACMEDirectory is used if ACME is configured without a directory URL. If it is empty,
	// such a node fails to start. Only main sets it, so that tests never contact a public CA.
	DefaultACMEDirectory string

	systemClock func() time.Time // nil = time.Now; only tests set it
}

func open(cfg config.Config, opts Options, log *slog.Logger) (_ *Node, err error) {
	if opts.Serving == nil {
		opts.Serving = func(string) {}
	}

	n := &Node{
		cfg:     cfg.Clone(),
		opts:    opts,
		log:     log,
		started: time.Now(),
		reloads: make(chan reloadRequest),
		built:   make(chan struct{}),
		serving: make(chan struct{}),
	}

	n.latestConfig.Store(&n.cfg)
	n.unknownKeys.Store(&opts.UnknownKeys)
	defer func() {
		if err != nil {
			n.listeners.Close()
			n.certs.Close()
			err = errors.Join(err, n.search.Close())
			if n.store != nil {
				err = errors.Join(err, n.store.Close())
			}
		}
	}()

	if err := keyring.ActivatePending(cfg); err != nil {
		return nil, err
	}

	n.keys, err = keyring.Load(cfg)
	if err != nil {
		return nil, err
	}

	n.certs, err = certs.Load(cfg, log)
	if err != nil {
		return nil, err
	}

	n.listeners, err = listeners.Open(cfg)
	if err != nil {
		return nil, cmp.Or(datadir.CheckNotRunning(context.Background(), cfg.Desk.Dir), err)
	}

	n.hub = relay.NewHub(n.timeout)
	if err := n.openCluster(); err != nil {
		return nil, err
	}

	n.sites, err = configsync.NewSites(n.store, n.currentConfig, log)
	if err != nil {
		return nil, err
	}

	n.sealer = keyring.NewSealer(n.keys)
	if err := n.store.View(context.Background(), n.store.Actor(), n.sealer.Refresh); err != nil {
		return nil, err
	}
	if err := n.certs.EnableACME(n.store, n.sealer, n.keys.Current, n.listeners, opts.DefaultACMEDirectory); err != nil {
		return nil, err
	}

	n.auditCounts = auditcount.New(n.store, n.cfg.Cluster.ID, n.log)
	n.search, err = searcher.Open(n.store, cfg.Desk.Dir, n.auditCounts, log)
	if err != nil {
		return nil, err
	}

	n.mail, err = n.newMail(n.listeners.Mail)
	if err != nil {
		return nil, err
	}
	if err := n.build(); err != nil {
		return nil, err
	}

	close(n.built)
	n.ctl, err = ctl.Listen(cfg.Desk.Dir, n.admin.Handlers(), log)
	return n, err
}

// isDemo reports whether "refdesk demo" created this node. A real desk may set http.demo_page too.
func (n *Node) isDemo() bool {
	_, err := os.Stat(filepath.Join(n.cfg.Desk.Dir, "..", "..", datadir.DemoFile))
	return n.cfg.HTTP.DemoPage && err == nil
}

// isBuilt reports whether the services exist.
func (n *Node) isBuilt() bool { return lifetime.IsClosed(n.built) }
