// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"refdesk/bridge"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/node/mailadapter"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/upload"
	"refdesk/gateway/web/widget"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/search/extract"
)

// webConfig returns the configuration of the HTTP server.
func (n *Node) webConfig(registry *prometheus.Registry) web.Config {
	h := n.cfg.HTTP
	c := configsync.WebConfig(h)
	if sites, err := n.sites.List(); err == nil {
		c.Sites = sites
	}

	c.LoopbackSites = n.isDemo()
	c.PatronHosts = deskurl.PatronHosts(n.cfg)
	c.StaffHosts = []string{h.StaffHost}
	c.FilesHosts = []string{h.FilesHost}
	c.Nodes = deskurl.Nodes(n.cfg)
	if n.certs != nil {
		c.AnswerChallenge = n.certs.HandleHTTPChallenge
	}

	if n.isDemo() && h.Listen != "" {
		c.WrongHostAdvice = "To use the demo from another computer, run “" + deskurl.SSHTunnel(h.Listen) + "” there and open " + h.PublicURL + "."
	}

	c.PortProxies = listeners.PortProxies()
	c.MetricsOn = n.listeners.Metrics
	c.ID = n.cfg.Cluster.ID
	c.MaxBody = int64(n.cfg.Limits.BodyBytes)
	c.Open = n.serving
	c.Ready = func(ctx context.Context) error { return health.Ready(ctx, n.store) }
	c.Registry = registry
	c.Log = n.log
	return c
}

func widgetLimits(cfg config.Config) widget.Limits {
	l := cfg.Limits
	clock := cfg.Clocks
	return widget.Limits{
		Messages:     l.LinesBurst,
		MessageEvery: time.Duration(float64(time.Second) / l.LinesPerSecond),
		Chats:        l.ChatsPerMinute,
		ChatEvery:    time.Minute / time.Duration(l.ChatsPerMinute),
		Sockets:      l.Sockets,
		DetachAfter:  clock["patron_detached"].Duration,
		PollingFor:   clock["patron_polled"].Duration,
	}
}

func (n *Node) streamConfig() c2s.Config {
	return c2s.Config{
		Domain:    n.cfg.Desk.Domain,
		TLS:       n.certs.TLSConfig(),
		PlainSASL: n.cfg.AllowsLoginWithoutTLS(),
		Features:  n.router.Features(),
		After:     element.Limits{Bytes: n.cfg.Limits.StanzaBytes},
		Log:       n.log,

		ResumeTimeout: func() time.Duration { return n.timeout(desk.TimeoutStreamResume) },
	}
}

// newFiles creates the server for files.
func (n *Node) newFiles() *files.Service {
	return files.New(files.Config{Node: n.cfg.Cluster.ID, URL: deskurl.Files(n.cfg)}, n.web, n.store, n.store.Files)
}

// newUploads creates the service for files that staff send from their XMPP clients.
func (n *Node) newUploads() (*upload.Service, error) {
	var keys [][]byte
	for _, key := range n.keys.All() {
		keys = append(keys, keyring.Derive(key, "refdesk uploads"))
	}

	return upload.New(upload.Config{
		Key:       keys[0],
		OlderKeys: keys[1:],
		Now:       n.store.Now,
		URL:       deskurl.Upload(n.cfg),
		Staff:     deskurl.Staff(n.cfg),
	}, n.web, n.files, n.store, n.store.Files)
}

// newMail creates the mail service, which takes ownership of socket. socket may be nil.
func (n *Node) newMail(socket net.Listener) (*bridge.Bridge, error) {
	cfg, m := n.cfg, n.cfg.Mail
	own, err := mailadapter.LoadConfig(cfg)
	if err != nil {
		return nil, err
	}

	alerts, err := cfg.AlertTargets()
	if err != nil {
		return nil, fmt.Errorf("alarm.targets: %w", err)
	}

	shared, err := configsync.MailAccountShared(cfg.Desk.Dir)
	if err != nil {
		return nil, err
	}

	c := bridge.Config{
		Shared:        shared,
		Node:          cfg.Cluster.ID,
		Domain:        cfg.MailDomain(),
		LocalConfig:   own,
		DeskKeys:      keyring.MailKeys(n.keys),
		SecretBox:     n.sealer.Box(desk.SecretMailAccount),
		SignInBox:     n.sealer.FormBox(desk.SecretMailAccount),
		KeyExpired:    n.sealer.MailKeyExpired,
		Forks:         n.store.Forks,
		Now:           n.store.Now,
		Alerts:        alerts,
		TicketWarning: danger.TicketWarning,
		Board:         func() string { return n.web.StaffURL(deskurl.Staff(n.cfg)) + "/board" },
		InnerNetworks: func() []netip.Prefix { return configsync.Prefixes(n.currentConfig().Alarm.Networks) },
		PublicURL:     func() string { return n.web.PatronURL(n.cfg.HTTP.PublicURL) },
		FileURL: func(f *desk.File) string {
			return web.FileURL(n.web.FilesURL(deskurl.Files(n.cfg)), f.ID, f.Name)
		},
		Listen:     socket,
		LMTP:       m.LMTP,
		MaxSize:    int64(m.MaxSize) << 20,
		Log:        n.log,
		NoAccounts: !m.Accounts,
		IndexDir:   cfg.Desk.Dir,

		CheckStaffReply: console.CheckEmailedReply,
		SuggestsDanger:  danger.InText,
		DNS:             net.DefaultResolver,
		Capture:         n.isDemo(),
	}

	// STARTTLS protects nothing on loopback, and clients would reject the certificate's names.
	if socket != nil && !listeners.IsLoopback(socket) {
		c.StartTLS = n.certs.TLSConfig()
	}
	return bridge.New(c, n.store, n.store, n.store.Files)
}

// indexAttachments enables indexing of file contents, which are extracted by running program as a
// child process (see offline.RunConfined). It must be called before Run.
func (n *Node) indexAttachments(program string) {
	n.search.Follower.ReadFiles(&mailadapter.Originals{Blobs: n.store.Files}, extract.Process{Program: program}.Text)
}

// faqLink returns the URL of an FAQ's page.
func (n *Node) faqLink(slug string) string {
	return strings.TrimSuffix(n.web.PatronURL(n.cfg.HTTP.PublicURL), "/") + "/faq/" + url.PathEscape(slug)
}
