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
	CountID    string // id of the element with Count, which the board's script keeps up to date; "" = nothing is counted
	Count      int    // what waits there
}

type navGroup struct {
	Name  string
	Links []navLink
}

// section is an entry of the navigation, with the lowest role that sees it.
type section struct {
	group, path, name string
	least             desk.Role
}

// sections lists the navigation by group: what is needed every day. The page Settings leads to the rest (settings.go).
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

// inSettings reports whether a section is reached by way of the page Settings alone.
func inSettings(path string) bool {
	return !slices.ContainsFunc(sections(), func(s section) bool { return s.path == path }) &&
		slices.ContainsFunc(settingGroups(), func(g settingGroup) bool {
			return slices.ContainsFunc(g.Places, func(p place) bool { return p.Path == path })
		})
}

// nav returns a person's navigation, with one section marked as current.
func (s *Service) nav(ctx context.Context, who *Identity, current string) []navGroup {
	if inSettings(current) {
		current = SettingsPath
	}
	var groups []navGroup
	for _, sec := range sections() {
		if who.Role < sec.least {
			continue
		}
		link := navLink{Path: sec.path, Name: sec.name, Current: sec.path == current}
		switch sec.path {
		case "/tickets":
			link.CountID, link.Count = "unread-tickets", s.count(ctx, who, unreadTickets)
		case "/missed":
			link.CountID, link.Count = "missed-chats", s.count(ctx, who, missedChats)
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

// unreadTickets counts the tickets with something unread for a person.
func unreadTickets(rd desk.Reader) int { return len(rd.UnreadTickets(maxCounted)) }

func missedChats(rd desk.Reader) int { return rd.CountMissed(maxCounted) }

// count counts something for the navigation. If that fails the page is shown all the same.
func (s *Service) count(ctx context.Context, who *Identity, count func(desk.Reader) int) int {
	n, err := desk.Get(ctx, s, who.Actor, count)
	if err != nil {
		s.Log.DebugContext(ctx, "not counted for the navigation", "err", err)
	}
	return n
}
