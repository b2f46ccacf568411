// SPDX-License-Identifier: Apache-2.0

// Package topic maps each staff page to the part of the manual that explains it.
package topic

import (
	"slices"
	"strings"
)

// AnchorPrefix keeps the IDs of the manual's headings apart from those of the layout, such as
// "missed-chats".
const AnchorPrefix = "topic-"

// templates lists the templates that each topic explains. A topic is a path in docs, without ".md".
var templates = map[string][]string{
	"staff/first-shift": {"welcome"},
	"staff/chats":       {"board", "chat", "chats", "do"},
	"staff/chats#browse-and-search-transcripts":            {"search"},
	"staff/chats#end-your-shift":                           {"sign_out"},
	"staff/chats#follow-up-missed-chats":                   {"missed", "lookup"},
	"staff/chats#use-saved-replies":                        {"replies"},
	"staff/chats#call-for-help-when-a-patron-is-in-danger": {"urgent"},

	"staff/tickets":                 {"tickets", "ticket", "original"},
	"staff/tickets#create-a-ticket": {"newticket"},
	"staff/tickets#redact":          {"redact"},
	"staff/tickets#out-of-office":   {"away"},
	"staff/tickets#delivery-states": {"outbox", "mail"},
	"staff/recording-questions":     {"record"},
	"staff/team-chat":               {"team"},
	"staff/clients":                 {"device"},

	"staff/signing-in":                           {"devices", "confirm"},
	"staff/signing-in#link-an-existing-account":  {"join", "join_directory"},
	"staff/signing-in#two-factor-authentication": {"second_step"},

	"admin/leads":                          {"settings", "departments", "department"},
	"admin/leads#add-or-remove-staff":      {"people", "person"},
	"admin/leads#set-hours-for-a-break":    {"department_period"},
	"admin/queues#sort-email-with-rules":   {"department_rule"},
	"admin/leads#department-members":       {"department_members"},
	"admin/leads#bans":                     {"bans"},
	"admin/leads#library-details":          {"details"},
	"admin/leads#off-campus-links":         {"off_campus"},
	"admin/leads#rota":                     {"rota"},
	"admin/help-centre#manage-faqs":        {"faqs", "faq"},
	"admin/help-centre#undo-a-change":      {"faq_deleted"},
	"admin/help-centre#find-broken-links":  {"faq_links"},
	"admin/help-centre#propose-an-faq":     {"faq_proposal"},
	"admin/help-centre#improve-the-search": {"suggestions", "synonyms"},
	"admin/audit-log":                      {"audit"},
	"admin/consortium":                     {"libraries", "library", "librarycard", "libraryremove", "colleagues"},
	"admin/tags":                           {"tags"},
	"admin/custom-fields":                  {"customfields"},
	"admin/mail-setup":                     {"mailaccounts", "mailaccount"},
	"admin/migration":                      {"import"},
	"admin/privacy#erase-a-patrons-data":   {"erase", "erasesure", "erasure"},
	"admin/sms":                            {"sms"},
	"admin/statistics":                     {"figures", "annual"},
	"admin/widget":                         {"widget"},

	"operations/monitoring#set-up-alerts":         {"webhooks"},
	"operations/authentication":                   {"sign_ins"},
	"operations/clustering":                       {"nodes"},
	"operations/configuration#desk-wide-settings": {"setting"},
	"operations/installation":                     {"setup"},
	"operations/search-model":                     {"search_model"},
	"reference/staff-api":                         {"api-keys"},
}

// URL returns the URL of a template's topic, or that of the manual's index if it has none.
func URL(template string) string {
	for topic, names := range templates {
		if slices.Contains(names, template) {
			return "/help/" + strings.Replace(topic, "#", "#"+AnchorPrefix, 1)
		}
	}
	return "/help"
}
