// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// SettingsPath is the index of the configuration pages.
const SettingsPath = "/settings"

// settingsLink is an entry of the Settings page.
type settingsLink struct {
	Path, Name, About string
	minRole           desk.Role
	keywords          string // additional search terms
}

// settingGroup is a group of links for one task.
type settingGroup struct {
	Name   string
	Places []settingsLink
	Locked []settingsLink // listed without a link, because only admins can open them

	Collapsed bool // few libraries need it
}

func settingGroups() []settingGroup {
	const lead, admin = desk.RoleLead, desk.RoleAdmin
	return []settingGroup{
		{Name: "Channels", Places: []settingsLink{
			{"/setup", "Set-up", "Checklist for a new desk", admin, "setup start checklist install"},
			{"/details", "Library details", "Name, website, privacy statement and how long transcripts are kept", admin, "rename home page policy retention"},
			{
				"/departments", "Departments", "Opening hours, holidays, the greeting and other texts for patrons, tags, custom fields and retention", lead,
				"closed time zone notice outage partner service co-operative queue answer response target sla overdue quote " +
					"read scale pre-chat questions topics locations routing fallback close answered tickets automatically " +
					"add period summer break intersession vacation term semester exams add members email about new tickets notice for staff " +
					"rename merge tags where to ask question form heading label of the message box " +
					"welcome message when offline show until when nobody answers waiting after a chat goodbye survey form introduction " +
					"after a question is sent thank you receipt acknowledgement email footer signature show these names",
			},
			{"/widget", "Widget", "Appearance, embed code and allowed websites", lead, "chat button text title heading colour color language embed logo invitation proactive inline libguides"},
			{"/mail-accounts", "Mail accounts", "The mailboxes that tickets come from", admin, "email imap smtp microsoft google gmail outlook"},
			{"/sms", "SMS", "The numbers that patrons can text", admin, "text message phone twilio kannel"},
		}},
		{Name: "Staff and access", Places: []settingsLink{
			{"/people", "Staff", "Invitations, roles and XMPP clients", admin, "people users accounts colleagues password xmpp email notifications"},
			{"/away#colleagues", "Out of office", "Return dates and deputies of your colleagues", lead, "absence absent away leave sick vacation cover hand over tickets"},
			{"/people#step", "Sign-in", "Two-factor authentication, campus sign-in and roles by group", admin, "second step 2fa single sign-on sso ldap openid"},
			{"/devices#alerts", "Push notifications", "Notify staff when their browser is closed", admin, "ring sound"},
		}},
		{Name: "Safety and privacy", Places: []settingsLink{
			{"/urgent#contacts", "Calls for help", "Safeguarding contacts and the helpline for patrons", admin, "urgent emergency danger"},
			{"/bans", "Bans", "Banned patrons and campus networks", lead, "block abuse"},
			{"/erase", "Erase patron data", "Permanently delete a patron’s personal data", admin, "gdpr privacy delete export payment credit card mask barcode"},
			{"/audit", "Audit log", "Who has read or changed what", admin, "history"},
		}},
		{Name: "Content", Places: []settingsLink{
			{
				"/import/faqs", "Import", "FAQs, the patron directory, chats and tickets, and recorded questions", lead,
				"csv excel spreadsheet look up patrons card history libchat transcripts libanswers reference analytics",
			},
			{"/off-campus", "Off-campus links", "Your proxy and licensed domains, for links that work from home", admin, "ezproxy openathens prefix paywall remote access doi"},
			{"/synonyms", "Synonyms", "Local terms for the FAQ search", lead, "search"},
		}},
		{Name: "Advanced", Collapsed: true, Places: []settingsLink{
			{"/libraries", "Libraries", "Several libraries that share this desk", lead, "consortium partners card profile rename library name website privacy statement"},
			{"/figures#per-person", "Per-person statistics", "Whether leads see statistics for each staff member", admin, "reports"},
			{"/search-model", "Search model", "Better FAQ suggestions for English questions", lead, "minilm ranking"},
			{"/webhooks", "Webhooks", "Send events to Teams, Slack and other services", admin, "alerts alarms matrix ntfy api"},
			{"/api-keys", "API keys", "Let your own systems create and read tickets", admin, "token integration rest openapi"},
			{"/nodes", "Nodes", "Cluster status and public URL", admin, "cluster servers status backup"},
		}},
	}
}

// SettingsPage handles GET /settings?q=WORDS.
func (s *Service) SettingsPage(w http.ResponseWriter, r *http.Request, who *Identity) error {
	data := struct {
		Query    string
		Groups   []settingGroup
		Unclosed []settingsLink // departments that have yet to choose when tickets are closed

		Unstaffed []settingsLink // warnings about departments whose tickets no one answers
	}{Query: r.URL.Query().Get("q")}
	page := Page{Title: "Settings", Section: SettingsPath, Data: &data}
	return s.Show(w, r, who, "settings", page, func(rd desk.Reader) error {
		for _, x := range rd.UnclosedTickets() {
			path := "/departments/" + x.Department + "#section-privacy"
			data.Unclosed = append(data.Unclosed, settingsLink{Path: path, About: wording.UnclosedTickets(x)})
		}

		for _, x := range rd.UnstaffedQueues() {
			path := "/departments/" + x.Department + "/members"
			data.Unstaffed = append(data.Unstaffed, settingsLink{Path: path, About: wording.UnstaffedQueue(x)})
		}

		shared := rd.HasLibraries()
		for _, g := range settingGroups() {
			found := settingGroup{Name: g.Name, Collapsed: g.Collapsed && data.Query == ""}
			for _, link := range g.Places {
				unneeded := link.Path == "/libraries" && !shared && !who.Admin()
				if unneeded || !link.matches(data.Query) {
					continue
				}

				if who.Role < link.minRole {
					found.Locked = append(found.Locked, link)
				} else {
					found.Places = append(found.Places, link)
				}
			}

			if len(found.Places)+len(found.Locked) > 0 {
				data.Groups = append(data.Groups, found)
			}
		}

		return nil
	})
}

// matches reports whether every word of query occurs in the link's texts or in the names and labels
// of the settings on its page.
func (link settingsLink) matches(query string) bool {
	text := link.Name + link.About + link.keywords
	page, _, _ := strings.Cut(link.Path, "#")
	for _, x := range desk.Settings() {
		if at, _, _ := strings.Cut(x.Page, "#"); at == page {
			text += x.Name + x.Label
		}
	}
	return !slices.ContainsFunc(strings.Fields(query), func(word string) bool {
		return !strings.Contains(sheet.Key(text), sheet.Key(word))
	})
}

// APIKeysPath is the path of the API keys page.
const APIKeysPath = "/api-keys"
