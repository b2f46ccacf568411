// SPDX-License-Identifier: Apache-2.0

// Package node assembles one node of a desk from the packages that do the work, starts them in order and stops them in
// the reverse. Nothing else wires: main, the demo and the tests start the same assembly.
package node

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/bridge"
	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway"
	"refdesk/gateway/console"
	"refdesk/gateway/directory"
	"refdesk/gateway/importer"
	"refdesk/gateway/practice"
	"refdesk/gateway/push"
	"refdesk/gateway/signon"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/widget"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/component"
	"refdesk/gateway/xmpp/router"
)

// Node is one node of a desk.
type Node struct {
	cfg    config.Config                 // that the node was opened with
	newest atomic.Pointer[config.Config] // see file
	shared atomic.Bool                   // the websites in it are the desk's

	around  Options // its Serving is never nil
	reloads chan reloadRequest
	waiting atomic.Value // []string: the keys that the last reload has left for the next start
	refused atomic.Value // string: why the last reload has failed
	log     *slog.Logger

	sockets   sockets
	store     *cluster.Cluster
	ctl       *ctl.Server
	web       *web.Server
	files     *files.Service
	widget    *widget.Service
	router    *router.Router
	streams   *c2s.Server
	component *component.Link // to the library's own XMPP server; nil without one
	events    *gateway.Dispatcher
	hints     *hints
	search    *nodeSearch
	counts    *auditCounts
	mail      *bridge.Bridge
	directory *directory.Directory
	upload    adminUpload
	pages     *staff.Pages
	push      *push.Sender
	jobs      jobs
	reach     reach // where the desk's addresses lead

	backupsClosed atomic.Value // string: see closedBackupDir
	heardLink     atomic.Pointer[heardLink]

	certificate *certificate                // of web and XMPP; nil: none
	provider    atomic.Pointer[signon.OIDC] // where staff sign in with accounts from elsewhere; nil: nowhere
	ldap        atomic.Pointer[signon.LDAP] // whose passwords open the staff pages; nil: none
	compare     lifetime.Flag               // has the people compared with the directory
	keyMu       sync.Mutex
	keys        keyring       // its next key is guarded by keyMu once the node runs
	keyNews     lifetime.Flag // something has happened with the desk's key
	sealing     *sealing
	resealMu    sync.Mutex    // serializes resealSecrets
	started     time.Time     // when this program began
	built       chan struct{} // closed when the services above exist
	opened      chan struct{} // closed when they may be used
}

// Open opens what the node needs for itself (key, certificates, addresses, data directory), and joins the desk. Errors are sentences that
// say what to do. The caller must call Run.
func Open(cfg config.Config, log *slog.Logger) (*Node, error) { return open(cfg, Options{}, log) }

// Options are what a node gets from its program, beside its configuration.
type Options struct {
	// Hangups has the node read its file again at each signal, and take it over as far as that is possible.
	Hangups <-chan os.Signal
	// Read reads and checks the node's configuration file again, for "reload"; nil: there is none.
	Read func() (config.Config, config.Problems, error)
	// Serving is called once the node serves. If it still waits after a while, such as for a majority, it is called before with what for.
	// Afterwards it is called now and then with the first of the desk's problems, or "".
	Serving func(waits string)
	// Signer is the directory of the authority that signs the desk's certificate if the configuration wants one and names nobody; "" = such a
	// node doesn't start. Only the program itself names one, so that no test can ask the outside.
	Signer string
}

func open(cfg config.Config, around Options, log *slog.Logger) (_ *Node, err error) {
	if around.Serving == nil {
		around.Serving = func(string) {}
	}
	n := &Node{
		cfg: cfg.Clone(), around: around, log: log, started: time.Now(), reach: reach{dial: dialNear, dns: net.DefaultResolver},
		reloads: make(chan reloadRequest), built: make(chan struct{}), opened: make(chan struct{}), keyNews: lifetime.NewFlag(), compare: lifetime.NewFlag(),
	}
	n.newest.Store(&n.cfg)
	defer func() {
		if err != nil {
			n.sockets.close()
			n.certificate.close()
			err = errors.Join(err, n.search.close())
			if n.store != nil {
				err = errors.Join(err, n.store.Close())
			}
		}
	}()
	if err := takeNewKey(cfg); err != nil {
		return nil, err
	}
	if n.keys, err = readKeys(cfg); err != nil {
		return nil, err
	}
	if n.certificate, err = newCertificate(cfg, log); err != nil {
		return nil, err
	}
	if n.sockets, err = listen(cfg); err != nil {
		return nil, cmp.Or(alreadyRuns(context.Background(), cfg.Desk.Dir), err)
	}
	n.hints = newHints()
	if err := errors.Join(n.join(), n.knowsSites()); err != nil {
		return nil, err
	}
	n.sealing = newSealing(n.keys)
	if err := n.store.View(context.Background(), n.actor(), n.sealing.refresh); err != nil {
		return nil, err
	}
	if err := n.openOrders(); err != nil {
		return nil, err
	}
	n.counts = newAuditCounts(n.store, n.cfg.Cluster.ID, n.log)
	if err := n.openSearch(); err != nil {
		return nil, err
	}
	if n.mail, err = n.newMail(n.sockets.mail); err != nil {
		return nil, err
	}
	if err := n.build(); err != nil {
		return nil, err
	}
	close(n.built)
	n.ctl, err = ctl.Listen(cfg.Desk.Dir, n.handlers(), log)
	return n, err
}

// join opens the node's part of the desk.
func (n *Node) join() error {
	cc, err := clusterConfig(n.cfg, n.keys, n.log)
	if err != nil {
		return err
	}
	cc.Live, cc.Calendars, cc.Hinted = n.live, n.calendars, n.receiveHint
	cc.Joining, cc.Changed, cc.Asked, cc.Forget = n.admit, n.nodesChanged, n.answerStanza, n.forget
	cc.DeskKey, cc.Problem = n.keyByHash, n.toldProblems
	store, err := cluster.Open(cc)
	if err != nil {
		return err
	}
	n.store = store
	if cc.Listener != nil {
		n.hints.relay = n.sendHint
	}
	return nil
}

// clusterConfig returns the configuration of the node's part in the cluster. Its port is open.
func clusterConfig(cfg config.Config, keys keyring, log *slog.Logger) (cc cluster.Config, err error) {
	c := cfg.Cluster
	cc = cluster.Config{
		ID: c.ID, Dir: cfg.Desk.Dir, Hold: c.Hold, Profile: cluster.Profile(c.Profile), Key: keys.key, Older: keys.older, Reserve: int64(c.Reserve) << 20, Log: log,
		Address: c.PeerAddress(), URL: cmp.Or(c.Peers[c.ID].URL, cfg.HTTP.PublicURL),
	}
	if cc.Joined, err = readJoined(cfg.Desk.Dir); err != nil {
		return cc, err
	}
	if len(c.Peers) > 1 {
		cc.Peers = map[string]string{}
		for id, p := range c.Peers {
			cc.Peers[id] = p.Address
		}
	}
	if c.Listen == "" {
		return cc, nil
	}
	if cc.Identity, err = identity(cfg, keys, log); err != nil {
		return cc, err
	}
	if cc.Listener, err = net.Listen("tcp", c.Listen); err != nil {
		return cc, listenError("cluster.listen", c.Listen, err)
	}
	return cc, nil
}

// live returns the sessions and the chats that this node serves at the moment. There are none while the services are being built.
func (n *Node) live() (sessions []string, chats []uint64) {
	if !n.isBuilt() {
		return nil, nil
	}
	return append(n.router.Live(), n.pages.Live()...), n.widget.Attached()
}

// build creates the services. Nothing of them runs yet.
func (n *Node) build() (err error) {
	if n.web, err = web.New(n.webConfig()); err != nil {
		return err
	}
	forms := derive(n.keys.key, "refdesk patrons' forms")
	links := derive(n.keys.key, linkPurpose)
	ids := derive(n.keys.oldest(), "refdesk ids in XMPP archives")
	n.files = n.newFiles()
	n.widget = widget.New(widget.Config{
		Node: n.cfg.Cluster.ID, Demo: n.cfg.HTTP.DemoPage, Titles: n.cfg.HTTP.PageTitles, Limits: widgetLimits(n.cfg), Files: n.files,
		FAQs: patronFAQs{n.search}, Forms: forms, Links: links, OldLinks: n.sealing.oldLinkKeys,
		URL: n.cfg.HTTP.PublicURL, Mailer: n.mail, Keeper: mailer{n.mail},
	}, n.web, n.store, n.hints)
	uploads, err := n.newUploads()
	if err != nil {
		return err
	}
	n.events = gateway.New(n.cfg.Cluster.ID, n.store, n.log)
	n.directory = directory.New(n.cfg.Cluster.ID, n.store, n.store.Files)
	n.router, err = router.New(router.Config{
		Domain: n.cfg.Desk.Domain, Chat: n.cfg.ChatDomain(), Node: n.cfg.Cluster.ID, Version: Version, Rings: n.cfg.Limits.RingsPerMinute, Log: n.log,
		Nodes: relay{n.store}, Files: uploads, IDs: ids,
		Console: console.Options{
			FAQs: n.search, Find: n.search, Answers: n.search.answers, FAQLink: n.faqLink, Directory: n.directory,
			Codes: n.widget, MailStalled: n.mail.Stalled,
		},
	}, n.store, n.events, n.hints.StaffTypes)
	if err != nil {
		return err
	}
	if n.component, err = n.newLink(); err != nil {
		return err
	}
	accounts, err := n.newAccounts()
	if err != nil {
		return err
	}
	n.push = n.newPush()
	if n.pages, err = n.newPages(accounts); err != nil || n.sockets.xmpp == nil && n.sockets.xmpps == nil {
		return err
	}
	if n.streams, err = c2s.NewServer(n.streamConfig(), accounts, n.router); err == nil {
		n.serveWebSockets()
	}
	return err
}

// stopTime limits how long the tasks behind the services may take to stop, once the services are closed.
const stopTime = 10 * time.Second

// failTime limits the same after the desk has failed: a disk that hangs would hold whatever writes to it for ever.
const failTime = 2 * time.Second

// Run runs the node until ctx ends or it can't go on. The services open when the desk has a leader and knows of this node; at the end they
// are closed before the desk is left. When the desk has failed its sentence is what Run returns, whatever else ends because of that.
func (n *Node) Run(ctx context.Context) error {
	failed, done := make(chan error, 1), make(chan error, 1)
	go func() { done <- n.run(ctx, failed) }()
	var err error
	select {
	case err = <-done:
	case why := <-failed:
		select {
		case <-done:
		case <-time.After(failTime):
		}
		return why
	}
	select {
	case why := <-failed:
		return why
	default:
		return err
	}
}

func (n *Node) run(ctx context.Context, failed chan<- error) error {
	defer n.sockets.close()
	defer n.certificate.close()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	deskCtx, leave := context.WithCancel(context.WithoutCancel(ctx))
	defer leave()
	left := make(chan error, 1)
	go func() {
		err := n.store.Run(deskCtx)
		if err != nil {
			failed <- err
		}
		stop(err)
		left <- err
	}()
	index := newGroup(context.WithoutCancel(ctx), stop) // before the services open: what was erased has to leave it first
	index.run("search", n.search.follower.Run)
	front := newGroup(ctx, stop)
	front.run("admin socket", n.ctl.Run)
	front.run("nodes", n.watchNodes)
	front.run("start", n.announceStart)
	if n.certificate != nil {
		front.run("certificate", n.certificate.follow)
	}
	front.run("http", func(ctx context.Context) error { return n.web.Run(ctx, n.sockets.web(n.certificate)...) })
	select {
	case <-n.store.Ready():
		n.open(ctx, stop, front)
	case <-ctx.Done():
	}
	front.end()
	n.jobs.close()
	index.end()
	closed := n.search.close()
	leave()
	why := <-left
	if why != nil && errors.Is(context.Cause(ctx), &desk.Error{Code: desk.Stopping}) {
		return why // what a service noticed first is only what follows from it
	}
	err := errors.Join(why, closed)
	if cause := context.Cause(ctx); cause != nil && !errors.Is(cause, context.Canceled) {
		return cause
	}
	return err
}

// announceStart says when the node serves, or what it waits for. Other nodes may have to be started first, so a start doesn't last longer than
// the choice of a leader.
func (n *Node) announceStart(ctx context.Context) error {
	late := time.NewTimer(electionTime)
	defer late.Stop()
	announce(ctx, n.opened, late.C, func() string { return n.waitsFor(ctx) }, n.around.Serving)
	return nil
}

func announce(ctx context.Context, opened <-chan struct{}, late <-chan time.Time, waitsFor func() string, serving func(waits string)) {
	for {
		select {
		case <-opened:
			serving("")
			return
		case <-late:
			serving(waitsFor())
		case <-ctx.Done():
			return
		}
	}
}

// open runs the services until ctx ends: first what stands behind them, then the servers themselves; they end in the reverse
// order. What runs in front of them, to say how the node is, ends before that.
func (n *Node) open(ctx context.Context, stop context.CancelCauseFunc, front *group) {
	n.applySettings(ctx)
	n.updateNodeURLs()
	behind := newGroup(context.WithoutCancel(ctx), stop)
	lead := func(name string, run func(context.Context) error) {
		behind.run(name, func(ctx context.Context) error { return n.whileLeading(ctx, run) })
	}
	behind.run("events", n.events.Run)
	behind.run("staff", n.router.Run)
	behind.run("patrons", n.widget.Run)
	behind.run("staff pages", n.pages.Run)
	behind.run("hints", n.passHints)
	behind.run("mail", n.mail.Run)
	behind.run("rings in closed browsers", n.push.Run)
	behind.run("patron directory", n.directory.Run)
	lead("questions for FAQs", n.learn)
	lead("imports", importer.NewWorker(n.store, n.store.Files, n.cfg.Cluster.ID, n.log).Run)
	lead("practice chats", practice.New(n.store, n.cfg.Cluster.ID, n.log).Run)
	behind.run("people of the directory", n.syncPeople)
	behind.run("people who don't sign in any more", n.disableIdle)
	behind.run("counts for the audit log", n.counts.run)
	behind.run("new key", n.followKeys)
	behind.run("resealing", n.keepSecretsResealed)
	behind.run("configuration", n.followConfiguration)
	behind.run("signals", n.followHangups)
	behind.run("problems", n.watchProblems)
	behind.run("own certificate", n.keepOwnCertificate)
	behind.run("orders of certificates", n.orderCertificates)
	behind.run("nightly backup", n.backUpNightly)
	behind.run("address", n.watchAddress)
	behind.run("memory", func(ctx context.Context) error {
		whenIdle(ctx, n.store.Consensus.Commands, debug.FreeOSMemory)
		return nil
	})
	close(n.opened)
	services := newGroup(ctx, stop)
	if n.streams != nil {
		services.run("xmpp", func(ctx context.Context) error { return n.streams.Run(ctx, n.sockets.streams()...) })
	}
	if n.component != nil {
		services.run("the library's xmpp server", n.component.Run)
	}
	n.log.Info("the node serves", "node", n.cfg.Cluster.ID)
	<-ctx.Done()
	services.end()
	front.end()
	late := time.AfterFunc(stopTime, func() { n.log.Error("something does not end; it is left") })
	behind.end()
	late.Stop()
}

// whileLeading calls run whenever this node becomes the leader, until ctx ends.
func (n *Node) whileLeading(ctx context.Context, run func(context.Context) error) error {
	return n.store.Lead(ctx, func(ctx context.Context, _ desk.Term) error { return run(ctx) })
}
