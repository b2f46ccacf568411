// SPDX-License-Identifier: Apache-2.0

package node

import (
	"net"
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/push"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/tickets"
	"refdesk/search"
	"refdesk/search/faq"
)

// newPages creates the staff pages.
func (n *Node) newPages(accounts *account.Service) (*staff.Pages, error) {
	n.provider.Store(n.newProvider(n.cfg.OIDC))
	deps := staff.Deps{
		Frame: n.web, Store: n.store, Accounts: accounts, Provider: n.provider.Load, Directory: n.directoryIssuer, Rules: n.signOnRules, Console: n.router.Console(),
		Board:   board.Deps{Events: n.events, Hints: n.hints, Files: n.files},
		Tickets: tickets.Deps{Originals: originals{n.store.Files}, Finder: n.search, Signer: n.mail},
		Admin:   admin.Deps{Connect: n.connect(), ChatURL: n.cfg.HTTP.PublicURL, Mailer: mailer{n.mail}, Captured: n.mail.Captured, MailStatus: mailer{n.mail}.post, Cluster: members{n}, FAQSearch: faqPages{n.search.faqs}, Accounts: n.mail, Patrons: n.directory, Files: n.store.Files, Push: n.push, Webhooks: n.mail},
	}
	deps.Admin.FiguresFetched = func() { n.counts.add(desk.AuditFetched, "") }
	deps.Tickets.MailStalled = n.mail.Stalled
	if n.isDemo() && n.mail.Captured() {
		deps.Tickets.Replier = n.mail
	}
	return staff.New(session.Config{Node: n.cfg.Cluster.ID, URL: n.staffURL(), Demo: n.cfg.HTTP.DemoPage}, deps)
}

// newPush creates what has chats ring in closed browsers.
func (n *Node) newPush() *push.Sender {
	box := n.sealing.box(desk.SecretPushKey)
	contact := "https://" + n.cfg.HTTP.StaffHost
	return push.New(push.Config{Node: n.cfg.Cluster.ID, Contact: contact, Box: box, Log: n.log}, n.store, n.store)
}

// staffURL returns the URL of the staff pages.
func (n *Node) staffURL() string { return n.withHost(n.cfg.HTTP.StaffHost) }

// withHost returns the URL of the patrons' pages with another host name.
func (n *Node) withHost(host string) string {
	u, err := url.Parse(n.cfg.HTTP.PublicURL)
	if err != nil {
		return "" // the configuration has been checked
	}
	if port := u.Port(); port != "" {
		host = net.JoinHostPort(host, port)
	}
	return u.Scheme + "://" + host
}

// connect returns the settings that staff type into their XMPP clients.
func (n *Node) connect() admin.Connect {
	c := admin.Connect{Domain: n.cfg.Desk.Domain, Bot: "desk@" + n.cfg.ChatDomain(), Port: portOf(n.cfg.XMPP.Listen), TLS: portOf(n.cfg.XMPP.TLSListen)}
	if n.cfg.XMPP.Component.Server != "" {
		c.Library = n.cfg.XMPP.Component.StaffDomain
	}
	if n.cfg.HTTP.DemoPage {
		c.Host, _, _ = net.SplitHostPort(n.cfg.XMPP.Listen)
		c.CA = "This demo signs its certificates itself: trust ca.pem in its directory, or accept the certificate when your program asks."
	}
	return c
}

// portOf returns the port of a listener, or 0 if it is off.
func portOf(addr string) int {
	_, port, _ := net.SplitHostPort(addr)
	p, _ := strconv.Atoi(port)
	return p
}

// faqPages implements admin.FAQSearch.
type faqPages struct{ faqs *search.FAQs }

// Likely implements admin.FAQSearch.
func (f faqPages) Likely(question string, libraries []string, limit int) (slugs []string, good bool) {
	found := f.faqs.Answer(question, search.FAQOptions{Limit: limit, Libraries: libraries})
	if found.Confidence < faq.Possible {
		return nil, false
	}
	for _, h := range found.Hits {
		slugs = append(slugs, h.Slug)
	}
	return slugs, found.Good
}

// Unpaired implements admin.FAQSearch.
func (faqPages) Unpaired(text string) (lines []int) {
	number := 0
	for line := range strings.Lines(text) {
		number++
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") && len(search.ParseSynonyms(line)) == 0 {
			lines = append(lines, number)
		}
	}
	return lines
}
