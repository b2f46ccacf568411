// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
)

type navLink struct {
	Path, Name string
	Icon       string
	Current    bool
	badge
}

// badge is the count beside a menu entry.
type badge struct {
	Count      int
	CountID    string // element ID, for scripts that update it; "" for no badge
	CountClass string
}

type navGroup struct {
	Name  string
	Links []navLink
}

// section is an entry of the navigation, with the lowest role that sees it.
type section struct {
	group, path, name, icon string
	minRole                 desk.Role
}

// sections returns the main navigation. Less frequently used pages are under Settings
// (settings.go).
func sections() []section {
	const questions, knowledge, team = "Questions", "Knowledge", "Team"
	return []section{
		{questions, "/board", "Chats", "chat", desk.RoleTrainee},
		{questions, "/missed", "Missed chats", "missed", desk.RoleOperator},
		{questions, "/tickets", "Tickets", "ticket", desk.RoleOperator},
		{questions, "/search", "Transcripts", "doc", desk.RoleOperator},
		{questions, "/urgent", "Calls for help", "alert", desk.RoleOperator},
		{questions, "/outbox", "Outbox", "mail", desk.RoleOperator},
		{knowledge, "/faqs", "FAQs", "faq", desk.RoleViewer},
		{knowledge, "/replies", "Saved replies", "bolt", desk.RoleTrainee},
		{team, "/team", "Team chat", "team", desk.RoleViewer},
		{team, "/rota", "Rota", "cal", desk.RoleViewer},
		{team, "/figures", "Statistics", "stats", desk.RoleViewer},
		{team, SettingsPath, "Settings", "settings", desk.RoleLead},
	}
}

// inSettings reports whether path is listed on the Settings page but not in the main navigation.
func inSettings(path string) bool {
	return !slices.ContainsFunc(sections(), func(s section) bool { return s.path == path }) &&
		slices.ContainsFunc(settingGroups(), func(g settingGroup) bool {
			return slices.ContainsFunc(g.Places, func(p settingsLink) bool { return p.Path == path })
		})
}

// nav returns the user's navigation, with one section marked as current.
func (s *Service) nav(ctx context.Context, who *Identity, current string) []navGroup {
	if inSettings(current) {
		current = SettingsPath
	}

	var groups []navGroup
	for _, sec := range sections() {
		if who.Role < sec.minRole {
			continue
		}

		link := navLink{Path: sec.path, Name: sec.name, Icon: sec.icon, Current: sec.path == current}
		link.badge = s.badgeFor(ctx, who, sec.path)
		hideIfEmpty := sec.path == "/urgent" || sec.path == "/outbox"
		if hideIfEmpty && link.Count == 0 && !link.Current {
			continue
		}

		if n := len(groups); n == 0 || groups[n-1].Name != sec.group {
			groups = append(groups, navGroup{Name: sec.group})
		}

		last := &groups[len(groups)-1]
		last.Links = append(last.Links, link)
	}

	return groups
}

// badgeFor returns the badge of the menu entry for path.
func (s *Service) badgeFor(ctx context.Context, who *Identity, path string) badge {
	switch path {
	case "/board":
		return badge{CountID: "waiting-chats", CountClass: "count"}
	case "/missed":
		return badge{CountID: "missed-chats", Count: s.badgeCount(ctx, who, countMissedChats)}
	case "/tickets":
		return badge{CountID: "unread-tickets", Count: s.badgeCount(ctx, who, countWaitingTickets)}
	case "/urgent":
		return badge{CountID: "urgent-chats", CountClass: "count bad", Count: s.badgeCount(ctx, who, countUrgentChats)}
	case "/team":
		unread := func(rd desk.Reader) int { return notice.Open(rd, who.Account).UnreadInTeamChat() }
		return badge{CountID: "team-unread", CountClass: "count", Count: s.badgeCount(ctx, who, unread)}
	case "/outbox":
		return badge{Count: s.badgeCount(ctx, who, probeOutbox)}
	}
	return badge{}
}

// maxCounted limits how many waiting tickets and missed chats the navigation counts.
const maxCounted = 100

// AtLimit reports whether counting stopped at maxCounted.
func (b badge) AtLimit() bool { return b.Count >= maxCounted }

// countWaitingTickets counts the tickets under All open that the user may read.
func countWaitingTickets(rd desk.Reader) int {
	return len(rd.TicketPage(desk.TicketFilter{Waiting: true, Checks: true}, desk.PageRequest{Limit: maxCounted}).Rows)
}

func countMissedChats(rd desk.Reader) int {
	n := rd.CountMissed(maxCounted)
	for _, t := range rd.TicketPage(desk.TicketFilter{Waiting: true}, desk.PageRequest{Limit: maxCounted}).Rows {
		if t.UnansweredMissedChat() {
			n++
		}
	}
	return min(n, maxCounted)
}

func countUrgentChats(rd desk.Reader) int {
	return len(rd.UrgentPage(desk.PageRequest{Limit: maxCounted}).Rows)
}

// probeOutbox returns 1 if the user's Outbox may list an email, and 0 if it is empty.
func probeOutbox(rd desk.Reader) int {
	page := rd.Outbox(desk.PageRequest{Limit: 1})
	if len(page.Rows) == 0 && page.After == "" {
		return 0
	}
	return 1
}

// badgeCount computes a navigation badge. Errors are only logged, so that the page still renders.
func (s *Service) badgeCount(ctx context.Context, who *Identity, count func(desk.Reader) int) int {
	n, err := desk.Get(ctx, s, who.Actor, count)
	if err != nil {
		s.Log.DebugContext(ctx, "failed to read menu counts", "err", err)
	}
	return n
}
