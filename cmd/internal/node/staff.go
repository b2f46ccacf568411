// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"net"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/cmd/internal/node/mailadapter"
	"refdesk/cmd/internal/node/replica"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/gateway/auth"
	"refdesk/gateway/notify/push"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/tickets"
)

// newAccounts creates the service that authenticates staff.
func (n *Node) newAccounts() (*auth.Service, error) {
	c := auth.Config{
		Domain:    n.cfg.Desk.Domain,
		PlainOnly: n.cfg.LDAP.XMPP,
		Log:       n.log,
		CodeClock: func() time.Time { return time.Now().Add(n.store.Members.ClockOffset()) },
		Secret:    keyring.Derive(n.keys.Oldest(), keyring.AccountPurpose),
		Passes:    keyring.Derive(n.keys.Current, "refdesk half a sign-in"),
		SecretBox: n.sealer.Box(desk.SecretSecondFactor),
		FormBox:   n.sealer.FormBox(desk.SecretSecondFactor),
	}

	c.Refused = func(name string) { n.auditCounts.Add(desk.AuditRefused, name) }
	if n.sso.LDAP() != nil {
		c.Directory = n.sso.Gate()
	}

	return auth.New(c, deviceStore{n.store})
}

// deviceStore gives the account service access to device passwords.
type deviceStore struct{ store *replica.Store }

// Devices implements auth.Store.
func (d deviceStore) Devices(ctx context.Context, name string) (out []*desk.Device, ok bool, err error) {
	err = d.store.View(ctx, d.store.Actor(), func(r desk.Reader) error {
		p, err := r.StaffMember(name)
		if err == nil {
			out = r.Devices(name)
			ok = !p.Disabled
		}
		return desk.IgnoreNotFound(err)
	})
	return out, ok, err
}

// newPages creates the staff pages.
func (n *Node) newPages(accounts *auth.Service) (*staff.Pages, error) {
	deps := staff.Deps{
		Frame:      n.web,
		Store:      n.store,
		Accounts:   accounts,
		Provider:   n.sso.OIDC,
		Directory:  n.sso.LDAPIssuer,
		Rules:      n.sso.Rules,
		Console:    n.router.Console(),
		Problems:   n.monitor.Current,
		Mailer:     mailadapter.Mailer{Bridge: n.mail},
		MailStatus: mailadapter.Mailer{Bridge: n.mail}.Status,
		APISearch:  n.search,
		APIFiles:   mailadapter.Mailer{Bridge: n.mail},
		Board:      board.Deps{Events: n.events, Hints: n.hub, Files: n.files},
		Tickets:    tickets.Deps{Originals: &mailadapter.Originals{Blobs: n.store.Files}, Searcher: n.search},
		Admin: staff.AdminDeps{
			Connect:   n.xmppClientSettings(),
			ChatURL:   n.cfg.HTTP.PublicURL,
			Captured:  n.mail.Captured,
			Cluster:   health.ClusterView{Monitor: n.monitor},
			FAQSearch: searcher.AdminFAQs{FAQs: n.search.FAQs},
			Accounts:  n.mail,
			Patrons:   n.directory,
			Files:     n.store.Files,
			Push:      n.push,
			Webhooks:  n.mail,
			SMS:       n.mail.SMS(),
		},
	}

	deps.Admin.StatsFetched = func() { n.auditCounts.Add(desk.AuditFetched, "") }
	deps.Tickets.MailStalled = n.mail.IsMailStalled
	deps.Tickets.MailFailing = n.monitor.MailFailing
	deps.Admin.PictureClient = n.pictureClient()
	deps.Tickets.OwnText = n.mail.OwnText
	deps.Tickets.MailHTML = mailadapter.HTMLPart
	if n.isDemo() && n.mail.Captured() {
		deps.Tickets.Replier = n.mail
		deps.Tickets.TextLibrary = n.mail.SMS().Simulate
		if n.listeners.Mail != nil && !n.cfg.Mail.LMTP {
			patron := mailadapter.DemoPatron{Listener: n.listeners.Mail.Addr(), To: "help@" + n.cfg.MailDomain()}
			deps.Tickets.EmailLibrary = patron.Send
		}
	}

	cfg := session.Config{Node: n.cfg.Cluster.ID, URL: deskurl.Staff(n.cfg), Demo: n.cfg.HTTP.DemoPage, Now: n.store.Now}
	cfg.XMPPDomain = n.cfg.Desk.Domain
	cfg.Trial = n.cfg.Desk.Trial
	cfg.TrialWarning = n.monitor.TrialWarning
	return staff.New(cfg, deps)
}

// newPush creates the Web Push sender.
func (n *Node) newPush() *push.Sender {
	box := n.sealer.Box(desk.SecretPushKey)
	contact := "https://" + n.cfg.HTTP.StaffHost
	cfg := push.Config{Node: n.cfg.Cluster.ID, Contact: contact, Box: box, Log: n.log, Trial: n.cfg.Desk.Trial}
	return push.New(cfg, n.store, n.store)
}

// xmppClientSettings returns the settings that staff enter in their XMPP clients.
func (n *Node) xmppClientSettings() adminops.Connect {
	c := adminops.Connect{
		Domain: n.cfg.Desk.Domain,
		Bot:    "desk@" + n.cfg.ChatDomain(),
		Port:   listeners.Port(n.cfg.XMPP.Listen),
		TLS:    listeners.Port(n.cfg.XMPP.TLSListen),

		LocalOnly: n.cfg.XMPP.LocalOnly() && !n.cfg.HTTP.DemoPage,
	}

	c.Listen = cmp.Or(n.cfg.XMPP.Listen, n.cfg.XMPP.TLSListen)
	if n.cfg.XMPP.Listen != "" && n.cfg.XMPP.TLSListen != "" {
		c.Listen += " and " + n.cfg.XMPP.TLSListen
	}

	if n.cfg.XMPP.Component.Server != "" {
		c.Library = n.cfg.XMPP.Component.StaffDomain
	}
	if n.cfg.HTTP.DemoPage {
		c.Host, _, _ = net.SplitHostPort(n.cfg.XMPP.Listen)
		c.CA = "This demo uses its own CA: trust ca.pem in its directory, as the demo explains when it starts."
	}
	return c
}

// copyAttachment implements console.Options.CopyAttachment.
func (n *Node) copyAttachment(ctx context.Context, e *desk.TicketEntry, i int, key string) (*desk.AddFile, error) {
	deps := tickets.Deps{Originals: &mailadapter.Originals{Blobs: n.store.Files}, Files: n.files}
	up, err := deps.StoreAttachment(ctx, e, i)
	if err != nil {
		return nil, err
	}

	up.ID = key
	return up.AttachmentCommand(""), nil
}
