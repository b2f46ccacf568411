// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/mailadapter"
	"refdesk/cmd/internal/node/peers"
	"refdesk/cmd/internal/node/rekey"
	"refdesk/cmd/internal/node/relay"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/cmd/internal/node/sso"
	"refdesk/cmd/internal/node/verify"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/cmd/internal/node/xmppws"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/web"
	"refdesk/gateway/web/widget"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/router"
)

// smsBody limits the requests of SMS gateways. The longest text takes 15 KB in a form.
var smsBody = web.BodyLimit{Max: desk.MaxBody}

// build creates the services without starting them.
func (n *Node) build() (err error) {
	metrics := prometheus.NewRegistry()
	n.web, err = web.New(n.webConfig(metrics))
	if err != nil {
		return err
	}

	n.web.Patron().Mount(
		web.PublicRoute("POST /sms/{number}", smsBody, web.PageRateLimit(), n.mail.SMS().ServeHTTP),
		web.PublicRoute("GET /sms/{number}", smsBody, web.PageRateLimit(), n.mail.SMS().ServeHTTP), // Kannel's delivery reports
	)
	if err := n.buildChat(); err != nil {
		return err
	}

	fingerprintKey := keyring.Derive(n.keys.Oldest(), "refdesk OIDC credentials")
	n.sso, err = sso.New(n.store, n.currentConfig, deskurl.Staff(n.cfg), fingerprintKey, n.log)
	if err != nil {
		return err
	}

	n.push = n.newPush()
	n.buildMaintenance()
	n.buildMonitor(metrics)
	if err := n.buildStaffAccess(); err != nil {
		return err
	}

	n.buildAdmin()
	return nil
}

// buildChat creates the patrons' widget service, the XMPP router and the component link.
func (n *Node) buildChat() error {
	forms := keyring.Derive(n.keys.Current, "refdesk patrons' forms")
	links := keyring.Derive(n.keys.Current, keyring.LinkPurpose)
	ids := keyring.Derive(n.keys.Oldest(), "refdesk ids in XMPP archives")
	n.files = n.newFiles()

	n.directory = directory.New(n.cfg.Cluster.ID, n.store, n.store.Files)
	n.widget = widget.New(widget.Config{
		Node:     n.cfg.Cluster.ID,
		Demo:     n.cfg.HTTP.DemoPage,
		Trial:    n.cfg.Desk.Trial,
		Titles:   n.cfg.HTTP.PageTitles,
		Limits:   widgetLimits(n.cfg),
		Files:    n.files,
		FAQs:     searcher.PatronFAQs{Service: n.search},
		Forms:    forms,
		Patrons:  n.directory,
		Now:      n.store.Now,
		Links:    links,
		OldLinks: n.sealer.OldLinkKeys,
		URL:      n.cfg.HTTP.PublicURL,
		Mailer:   n.mail,
		Keeper:   mailadapter.Mailer{Bridge: n.mail},
	}, n.web, n.store, n.hub)

	uploads, err := n.newUploads()
	if err != nil {
		return err
	}

	n.events = dispatch.New(n.cfg.Cluster.ID, n.store, n.log)
	n.xmppPush = n.newXMPPPush()
	n.router, err = router.New(router.Config{
		Domain:  n.cfg.Desk.Domain,
		Chat:    n.cfg.ChatDomain(),
		Node:    n.cfg.Cluster.ID,
		Version: buildinfo.Version,
		Rings:   n.cfg.Limits.RingsPerMinute,
		Log:     n.log,
		Nodes:   relay.Stanzas{Store: n.store.Cluster},
		Files:   uploads,
		Push:    n.xmppPush,
		IDs:     ids,
		Now:     n.store.Now,
		Console: console.Options{
			FAQs:        n.search,
			Find:        n.search,
			Answers:     n.search.Answers,
			FAQLink:     n.faqLink,
			StaffURL:    func() string { return n.web.StaffURL(deskurl.Staff(n.cfg)) },
			Directory:   n.directory,
			Codes:       n.widget,
			MailStalled: n.mail.IsMailStalled,

			IsOwnAddress: n.mail.IsOwnAddress,
			RetryAudit:   n.auditCounts.Retry,

			OwnText:        n.mail.OwnText,
			CopyAttachment: n.copyAttachment,
		},
		AdminNotice: func(ctx context.Context) string { return n.monitor.Notice(ctx) }, // the monitor is built later
	}, n.store, n.events, n.hub.PublishStaffTyping)
	if err != nil {
		return err
	}

	n.link, err = xmpplink.New(n.currentConfig, n.store, n.router, n.log)
	return err
}

// buildMaintenance creates the background tasks for settings, URLs, keys, certificates and backups.
func (n *Node) buildMaintenance() {
	n.ca = &clusterca.Keeper{Store: n.store, DeskKey: n.keys.Current}
	n.rotator = rekey.New(n.store, n.cfg.Desk, n.keys, n.sealer, n.log)
	n.publisher = &deskurl.Publisher{Store: n.store, Web: n.web, Config: n.cfg, Log: n.log}
	n.prober = deskurl.NewProber(n.store, n.web, n.certs, n.cfg)

	n.syncer = &configsync.Syncer{
		Store:         n.store,
		Dir:           n.cfg.Desk.Dir,
		CurrentConfig: n.currentConfig,
		Sites:         n.sites,
		Web:           n.web,
		Mail:          n.mail,
		Log:           n.log,
	}
	n.renewer = &certs.Renewer{
		Certs:         n.certs,
		Store:         n.store,
		Storage:       certs.NewStorage(n.store, n.store.Actor(), n.sealer),
		CA:            n.ca,
		Web:           n.web,
		Config:        n.cfg,
		CurrentConfig: n.currentConfig,
		Log:           n.log,
	}
	n.backups = &backups.Scheduler{
		Store:         n.store,
		Dir:           n.cfg.Desk.Dir,
		ReserveMB:     n.cfg.Cluster.Reserve,
		CurrentConfig: n.latestConfig.Load,
		Started:       n.started,
		Log:           n.log,
	}
}

func (n *Node) buildMonitor(metrics *prometheus.Registry) {
	n.monitor = &health.Monitor{
		Store:         n.store,
		Config:        n.cfg,
		CurrentConfig: n.currentConfig,
		LastReload:    n.lastReload,
		UnknownKeys:   n.currentUnknownKeys,
		PortProxy:     n.web.PortProxy,
		Started:       n.started,
		Certs:         n.certs,
		Prober:        n.prober,
		Mail:          n.mail,
		Backups:       n.backups,
		Link:          n.link,
		SSO:           n.sso,
		PushProblem:   n.pushProblem,
		SearchErr:     n.search.Follower.Err,
		IndexProgress: n.search.Progress,
		ModelErr:      n.search.Model.Err,
		Notify:        n.opts.Serving,
		TellAdmins:    n.router.NotifyAdmins,
		Demo:          n.isDemo(),
		Timing:        health.DefaultTiming(),
		Log:           n.log,
	}

	n.monitor.RegisterMetrics(metrics, func() map[string]int {
		return map[string]int{
			"xmpp":   len(n.router.LiveSessions()),
			"web":    len(n.pages.LiveSessions()),
			"patron": len(n.widget.Attached()),
		}
	})
}

func (n *Node) buildAdmin() {
	n.peers = &peers.Service{Store: n.store, CA: n.ca, DeskKey: n.keys.Current, Config: n.cfg, Sites: n.sites}
	n.admin = &adminapi.Server{
		Issuers:     n.sso.Issuers,
		Groups:      n.sso.Rules,
		Store:       n.store,
		Config:      n.cfg,
		BuiltinXMPP: n.xmpp != nil,
		Web:         n.web,
		Mail:        n.mail,
		Directory:   n.directory,
		Link:        n.link,
		Sites:       n.sites,
		Push:        n.xmppPush,
		Monitor:     n.monitor,
		Backups:     n.backups,
		Verifier:    &verify.Verifier{Store: n.store, Index: n.search.Index},
		ReloadModel: n.search.Model.Reload,
		Rotator:     n.rotator,
		CA:          n.ca,
		Peers:       n.peers,
		Reload:      n.reloadFile,

		PictureClient: n.pictureClient(),
	}
}

// buildStaffAccess creates the staff pages and, if it has a listener, the XMPP server.
func (n *Node) buildStaffAccess() error {
	accounts, err := n.newAccounts()
	if err != nil {
		return err
	}

	n.pages, err = n.newPages(accounts)
	if err != nil || (n.listeners.XMPP == nil && n.listeners.XMPPS == nil) {
		return err
	}

	n.xmpp, err = c2s.NewServer(n.streamConfig(), accounts, n.router)
	if err == nil {
		xmppws.Mount(n.web, n.xmpp, n.cfg.HTTP.PublicURL)
	}
	return err
}
