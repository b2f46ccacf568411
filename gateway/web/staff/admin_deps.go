// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/account"
	"refdesk/gateway/web/staff/departments"
	"refdesk/gateway/web/staff/faqs"
	"refdesk/gateway/web/staff/imports"
	"refdesk/gateway/web/staff/people"
	"refdesk/gateway/web/staff/privacy"
	"refdesk/gateway/web/staff/rotas"
	"refdesk/gateway/web/staff/savedreplies"
	"refdesk/gateway/web/staff/statistics"
	"refdesk/gateway/web/staff/system"
)

// AdminDeps are the services that the administration and account pages get from the node. Several
// page packages use the same service, so the node names each once and New distributes them.
type AdminDeps struct {
	Connect  adminops.Connect // how XMPP clients connect
	ChatURL  string           // base URL of the patron pages, without a trailing slash
	Captured func() bool      // reports whether email is captured instead of sent, as in the demo
	Cluster  adminops.Cluster

	StatsFetched func() // called for each request served by the statistics feed

	PictureClient *http.Client // see importer.Importer.Web

	FAQSearch faqs.Searcher
	Accounts  system.MailAccounts
	Patrons   Patrons
	Files     desk.Blobs
	Push      account.Push
	Webhooks  adminops.Webhooks
	SMS       adminops.SMSGateways
}

// addAdminPages creates the administration and account pages, each with the services that it uses.
func (p *Pages) addAdminPages(d AdminDeps, uploads *files.Service) {
	s := p.service

	p.account = account.New(s, account.Deps{ChatURL: d.ChatURL, Connect: d.Connect, Push: d.Push})
	p.departments = departments.New(s, departments.Deps{ChatURL: d.ChatURL, Synonyms: d.FAQSearch})
	p.faqs = faqs.New(s, faqs.Deps{
		ChatURL: d.ChatURL,
		Search:  d.FAQSearch,
		Cluster: d.Cluster,
		Files:   d.Files,
		Uploads: uploads,
	})
	p.imports = imports.New(s, imports.Deps{Patrons: d.Patrons, Files: d.Files, PictureClient: d.PictureClient})
	p.people = people.New(s, people.Deps{Connect: d.Connect})
	p.privacy = privacy.New(s, privacy.Deps{
		Cluster:     d.Cluster,
		Accounts:    d.Accounts,
		Exporter:    export.Exporter{Store: s.Store, Files: d.Files, Patrons: d.Patrons},
		StaffDomain: d.Connect.Library,
	})
	p.replies = savedreplies.New(s)
	p.rotas = rotas.New(s, d.Files)
	p.stats = statistics.New(s, statistics.Deps{Files: d.Files, FeedFetched: d.StatsFetched})
	p.system = system.New(s, system.Deps{
		Connect:  d.Connect,
		ChatURL:  d.ChatURL,
		Captured: d.Captured,
		Cluster:  d.Cluster,
		Accounts: d.Accounts,
		Webhooks: d.Webhooks,
		SMS:      d.SMS,
	})
}

// Patrons is the patron directory.
type Patrons interface {
	imports.Patrons
	export.Directory
}
