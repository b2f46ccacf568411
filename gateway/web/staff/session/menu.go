// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
)

type navLink struct {
	Path, Name string
	Current    bool
	CountID    string // ID of the badge element, which the board's script updates; "" for no badge
	Count      int    // number shown in the badge
}

type navGroup struct {
	Name  string
	Links []navLink
}

// section is an entry of the navigation, with the lowest role that sees it.
type section struct {
	group, path, name string
	minRole           desk.Role
}

// sections returns the main navigation. Less frequently used pages are under Settings
// (settings.go).
func sections() []section {
	const questions, answers, library = "Questions", "Answers", "The desk"
	return []section{
		{questions, "/board", "Board", desk.RoleTrainee},
		{questions, "/missed", "Missed chats", desk.RoleOperator},
		{questions, "/urgent", "Urgent", desk.RoleOperator},
		{questions, "/tickets", "Tickets", desk.RoleOperator},
		{questions, "/search", "Search", desk.RoleOperator},
		{answers, "/faqs", "FAQs", desk.RoleViewer},
		{answers, "/replies", "Replies", desk.RoleTrainee},
		{answers, "/outbox", "Outbox", desk.RoleOperator},
		{library, "/rota", "Rota", desk.RoleViewer},
		{library, "/figures", "Figures", desk.RoleViewer},
		{library, SettingsPath, "Settings", desk.RoleLead},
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

		link := navLink{Path: sec.path, Name: sec.name, Current: sec.path == current}
		switch sec.path {
		case "/tickets":
			link.CountID = "unread-tickets"
			link.Count = s.badgeCount(ctx, who, countUnreadTickets)
		case "/missed":
			link.CountID = "missed-chats"
			link.Count = s.badgeCount(ctx, who, countMissedChats)
		}

		if n := len(groups); n == 0 || groups[n-1].Name != sec.group {
			groups = append(groups, navGroup{Name: sec.group})
		}

		last := &groups[len(groups)-1]
		last.Links = append(last.Links, link)
	}

	return groups
}

// maxCounted limits how many unread tickets and missed chats the navigation counts.
const maxCounted = 100

// countUnreadTickets counts the tickets with entries that the user has not read.
func countUnreadTickets(rd desk.Reader) int { return len(rd.UnreadTickets(maxCounted)) }

func countMissedChats(rd desk.Reader) int { return rd.CountMissed(maxCounted) }

// badgeCount computes a navigation badge. Errors are only logged, so that the page still renders.
func (s *Service) badgeCount(ctx context.Context, who *Identity, count func(desk.Reader) int) int {
	n, err := desk.Get(ctx, s, who.Actor, count)
	if err != nil {
		s.Log.DebugContext(ctx, "not counted for the navigation", "err", err)
	}
	return n
}
