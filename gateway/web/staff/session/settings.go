// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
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
}

func settingGroups() []settingGroup {
	const lead, admin = desk.RoleLead, desk.RoleAdmin
	return []settingGroup{
		{"Let patrons reach you", []settingsLink{
			{"/setup", "Set-up", "What the desk still needs", admin, "setup start checklist install"},
			{"/departments", "Departments", "Opening hours, holidays, tags, and how long names are kept", lead, "closed time zone notice retention queue answer target sla overdue quote"},
			{"/widget", "Chat button", "Its look, its code, and the websites that show it", lead, "widget colour color language embed"},
			{"/mail-accounts", "Mail accounts", "The mailboxes that tickets come from", admin, "e-mail imap smtp microsoft google gmail outlook"},
		}},
		{"Decide who works here", []settingsLink{
			{"/people", "People", "Invitations, roles, and chat programs", admin, "staff users accounts colleagues password xmpp"},
			{"/people#step", "Signing in", "The second step, and roles by group", admin, "two-factor 2fa single sign-on sso ldap openid"},
			{"/libraries", "Libraries", "Several libraries that share this desk", lead, "consortium partners card"},
		}},
		{"Keep people safe", []settingsLink{
			{"/urgent#contacts", "Calls for help", "Who is called, and the helpline for patrons", admin, "urgent safeguarding danger"},
			{"/bans", "Bans", "Who can’t chat at the moment, and your campus’s networks", lead, "block abuse"},
			{"/erase", "Erase", "Remove or hand out what the desk has about a patron", admin, "gdpr privacy delete export"},
			{"/audit", "Audit log", "Who has read or changed what", admin, "history"},
		}},
		{"Bring in what you have", []settingsLink{
			{"/import/faqs", "Import FAQs", "From a spreadsheet or another system", lead, "csv excel"},
			{"/synonyms", "Synonyms", "Your library’s own words for things", lead, "search"},
			{"/import/patrons", "Patron directory", "For looking up who has asked", lead, "import csv excel card"},
			{"/import/chats", "Import chats and tickets", "The history of the system that you had before", lead, "csv excel libchat transcripts"},
		}},
		{"Connect and watch the desk", []settingsLink{
			{"/webhooks", "Webhooks", "Messages to Teams, Slack and other programs", admin, "alarms matrix ntfy api"},
			{"/devices#alerts", "Closed browsers", "Whether chats may ring in them", admin, "push notifications sound"},
			{"/nodes", "Nodes", "The desk’s machines, and its address", admin, "cluster servers status backup"},
		}},
	}
}

// SettingsPage handles GET /settings?q=WORDS.
func (s *Service) SettingsPage(w http.ResponseWriter, r *http.Request, who *Identity) error {
	data := struct {
		Query  string
		Groups []settingGroup
	}{Query: r.URL.Query().Get("q")}
	page := Page{Title: "Settings", Section: SettingsPath, Data: &data}
	return s.Show(w, r, who, "settings", page, func(rd desk.Reader) error {
		shared := rd.HasLibraries()
		for _, g := range settingGroups() {
			found := settingGroup{Name: g.Name}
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
