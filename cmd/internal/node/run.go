// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/rekey"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/ops/practice"
	"refdesk/gateway/web/widget"
	"refdesk/search"
)

// Serve opens and runs a node, and restarts it whenever a key rotation requires that. It points
// TMPDIR into the data directory, so that the next start removes temporary files left by a crash.
func Serve(ctx context.Context, cfg config.Config, opts Options, log *slog.Logger) error {
	temporary, err := filepath.Abs(filepath.Join(cfg.Desk.Dir, cluster.SavingDir))
	if err == nil {
		err = os.Setenv("TMPDIR", temporary)
	}
	if err != nil {
		return err
	}

	err = convertOldData(ctx, cfg, opts.Serving, log)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}

	for {
		n, err := open(cfg, opts, log)
		if err != nil {
			return err
		}
		if program, err := os.Executable(); err == nil {
			n.indexAttachments(program)
			sheet.UseSandbox(program)
		}
		if err := n.Run(ctx); !errors.Is(err, rekey.ErrRestart) {
			return err
		}

		cfg = n.currentConfig()
		opts.UnknownKeys = n.currentUnknownKeys()
	}
}

// slowStopWarning is how long background tasks may take to stop before an error is logged.
const slowStopWarning = 10 * time.Second

// failedStopTimeout limits shutdown after the store has failed, because a hung disk would block
// writers forever.
const failedStopTimeout = 2 * time.Second

// Run runs the node until ctx is done or a task fails. The services start once the cluster has a
// leader and has registered this node, and stop before the store closes. If the store fails, Run
// returns that error instead of any that follow from it.
func (n *Node) Run(ctx context.Context) error {
	failed := make(chan error, 1)
	done := make(chan error, 1)
	go func() { done <- n.run(ctx, failed) }()

	var err error
	select {
	case err = <-done:
	case errStore := <-failed:
		select {
		case <-done:
		case <-time.After(failedStopTimeout):
		}
		return errStore
	}

	select {
	case errStore := <-failed:
		return errStore
	default:
		return err
	}
}

func (n *Node) run(ctx context.Context, failed chan<- error) error {
	defer n.listeners.Close()
	defer n.certs.Close()

	ctx, stop := context.WithCancelCause(lifetime.WithJobs(ctx, n.store.Jobs()))
	defer stop(nil)

	storeCtx, stopStore := context.WithCancel(context.WithoutCancel(ctx))
	defer stopStore()

	storeDone := make(chan error, 1)
	go func() {
		err := n.store.Run(storeCtx)
		if err != nil {
			failed <- err
		}
		stop(err)
		storeDone <- err
	}()

	// The indexer starts first, so that erased data leaves the index before the services open.
	index := newGroup(context.WithoutCancel(ctx), stop)
	index.run("search", n.search.Follower.Run)
	index.run("search model", n.search.Model.Run)

	front := newGroup(ctx, stop)
	front.run("admin socket", n.ctl.Run)
	front.run("nodes", n.watchCluster)
	front.run("start", n.announceStart)
	if n.certs != nil {
		front.run("certificate", n.certs.Run)
	}

	front.run("http", func(ctx context.Context) error {
		return n.web.Run(ctx, n.listeners.ForWeb(n.certs.HTTPSConfig())...)
	})

	select {
	case <-n.store.Ready():
		n.runServices(ctx, stop, front)
	case <-ctx.Done():
	}

	front.shutdown()
	n.admin.Close()
	index.shutdown()
	errClose := n.search.Close()

	stopStore()
	errStore := <-storeDone
	if errStore != nil && errors.Is(context.Cause(ctx), &desk.Error{Code: desk.Stopping}) {
		return errStore // the service's error is only a consequence
	}

	err := errors.Join(errStore, errClose)
	if cause := context.Cause(ctx); cause != nil && !errors.Is(cause, context.Canceled) {
		return cause
	}
	return err
}

// watchCluster refreshes the state derived from the cluster and checks the quorum, every second.
func (n *Node) watchCluster(ctx context.Context) error {
	for lifetime.Every(ctx, time.Second) {
		n.publisher.Update()
		n.sites.Update(n.web)
		n.refreshTimeouts(ctx)
		n.link.ShareStatus(n.hub.Broadcast)
		n.monitor.CheckQuorum(ctx)
	}
	return nil
}

// announceStart notifies the service manager when the node serves. If that takes longer than an
// election, it reports the reason instead of blocking, since other nodes may have to be started
// first.
func (n *Node) announceStart(ctx context.Context) error {
	late := time.NewTimer(health.ElectionGrace)
	defer late.Stop()
	announce(ctx, n.serving, late.C, func() string { return n.monitor.QuorumSummary(ctx) }, n.opts.Serving)
	return nil
}

func announce(
	ctx context.Context,
	opened <-chan struct{},
	late <-chan time.Time,
	waitsFor func() string,
	serving func(reason string),
) {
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

// runServices starts the background tasks and then the XMPP services, and blocks until ctx is done.
// It then stops the XMPP services, the front group (HTTP and the admin socket) and the background
// tasks, in that order.
func (n *Node) runServices(ctx context.Context, stop context.CancelCauseFunc, front *group) {
	n.syncer.Sync(ctx)
	n.publisher.Update()
	background := newGroup(context.WithoutCancel(ctx), stop)
	lead := func(name string, run func(context.Context) error) {
		background.run(name, func(ctx context.Context) error { return n.store.WhileLeading(ctx, run) })
	}

	background.run("events", n.events.Run)
	background.run("staff", n.router.Run)
	background.run("patrons", n.widget.Run)
	background.run("staff pages", n.pages.Run)
	background.run("hints", n.forwardTyping)
	background.run("mail", n.mail.Run)
	background.run("push notifications", n.push.Run)
	background.run("XMPP push notifications", n.xmppPush.Run)
	background.run("patron directory", n.directory.Run)
	lead("FAQ suggestions", n.runFAQLearner)
	lead("FAQ mining", n.search.Miner(n.store, n.log).Run)
	lead("imports", importer.NewWorker(n.store, n.store.Files, n.cfg.Cluster.ID, n.log).Run)
	lead("practice chats", practice.New(n.store, n.cfg.Cluster.ID, n.log).Run)
	background.run("LDAP sync", n.sso.RunLDAPSync)
	background.run("inactive accounts", n.disableIdleAccounts)
	background.run("audit counts", n.auditCounts.Run)
	background.run("key rotation", n.rotator.Run)
	background.run("resealing", n.rotator.RunResealer)
	background.run("configuration", n.reloadLoop)
	background.run("signals", n.reloadOnSignal)
	background.run("problems", n.monitor.RunAlerts)
	background.run("problem emails", n.monitor.RunAdminEmails)
	background.run("OIDC probe", n.monitor.RunOIDCProbe)
	background.run("self-issued certificate", n.renewer.RunSelfIssued)
	background.run("ACME orders", n.renewer.RunACME)
	background.run("nightly backup", n.backups.Run)
	background.run("address", n.prober.Run)
	background.run("memory", func(ctx context.Context) error {
		whenIdle(ctx, n.store.Consensus.AppliedCount, debug.FreeOSMemory)
		return nil
	})

	close(n.serving)
	services := newGroup(ctx, stop)
	if n.xmpp != nil {
		services.run("xmpp", func(ctx context.Context) error { return n.xmpp.Run(ctx, n.listeners.ForXMPP()...) })
	}
	if n.link.Component != nil {
		services.run("XMPP component", n.link.Component.Run)
	}

	n.log.Info("node is serving", "node", n.cfg.Cluster.ID)
	<-ctx.Done()

	services.shutdown()
	front.shutdown()
	late := time.AfterFunc(slowStopWarning, func() { n.log.Error("timed out waiting for a service to stop") })
	background.shutdown()
	late.Stop()
}

// runFAQLearner suggests patrons' questions as alternative phrasings of FAQs.
func (n *Node) runFAQLearner(ctx context.Context) error {
	search.NewLearner(n.search.FAQs, n.store, n.cfg.Cluster.ID, n.log).Run(ctx)
	return nil
}

// disableIdleAccounts disables OIDC accounts that no longer sign in, whenever this node is the
// leader.
func (n *Node) disableIdleAccounts(ctx context.Context) error {
	i := &signon.IdleDisabler{
		Provider:  n.sso.OIDC,
		Directory: n.sso.LDAPIssuer,
		Warn:      n.pages.WarnIdleAccount,
		Store:     n.store,
		Node:      n.cfg.Cluster.ID,
		Log:       n.log,
	}
	return n.store.WhileLeading(ctx, i.Run)
}

// forwardTyping passes patrons' typing notifications to the XMPP router until ctx is done.
func (n *Node) forwardTyping(ctx context.Context) error {
	all, stop := n.hub.Subscribe(0)
	defer stop()

	for {
		select {
		case t := <-all:
			if t.Tab != widget.TabUnchanged {
				n.router.TabHidden(t.Chat, t.Tab == widget.TabHidden)
			} else if t.FromPatron {
				n.router.Typing(t.Chat, t.On)
			}
		case <-ctx.Done():
			return nil
		}
	}
}
