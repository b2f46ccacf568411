// SPDX-License-Identifier: Apache-2.0

package team

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// directory lists the conversations that the user can open.
type directory struct {
	Rooms      []link
	Recent     []link // direct messages, most recent first
	Colleagues []form.Choice
}

type link struct {
	Name, URL string
	Unread    int
	Current   bool
}

// AtLimit reports whether counting stopped.
func (l link) AtLimit() bool { return l.Unread == notice.MaxCounted }

func readDirectory(rd desk.Reader, me string, open desk.ReadScope) (d directory) {
	inbox := notice.Open(rd, me)
	newLink := func(name string, scope desk.ReadScope, unread int) link {
		return link{Name: name, URL: urlOf(scope), Unread: min(unread, notice.MaxCounted), Current: scope == open}
	}

	for _, room := range rd.Rooms() {
		if last, _ := rd.RoomMessages(room.ID, newest, 1); !room.Archived || len(last) > 0 {
			d.Rooms = append(d.Rooms, newLink(room.Name, desk.ReadScope{Room: room.ID}, inbox.UnreadInRoom(room.ID)))
		}
	}

	unread := inbox.UnreadByColleague()
	for _, account := range correspondents(rd, me) {
		d.Recent = append(d.Recent, newLink(session.StaffName(rd, account), desk.ReadScope{Colleague: account}, unread[account]))
	}

	for _, p := range rd.StaffList() {
		if p.Account != me && !p.Disabled {
			d.Colleagues = append(d.Colleagues, form.Choice{Value: p.Account, Name: p.Name + " (" + p.Account + ")"})
		}
	}
	slices.SortFunc(d.Colleagues, func(a, b form.Choice) int {
		return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	return d
}

// correspondents returns the accounts with which me has exchanged messages, most recent first.
func correspondents(rd desk.Reader, me string) (accounts []string) {
	for m := range rd.DirectMessages("", newest) {
		other := m.From
		if other == me {
			other = m.To
		}
		if m.Body != "" && !slices.Contains(accounts, other) {
			accounts = append(accounts, other)
		}
	}
	return accounts
}

// defaultRoom returns the first active room, preferring the user's own departments, or "".
func defaultRoom(rd desk.Reader, who *session.Identity) string {
	rooms := slices.DeleteFunc(rd.Rooms(), func(d desk.DepartmentView) bool { return d.Archived })
	if len(rooms) == 0 {
		return ""
	}

	own := slices.IndexFunc(rooms, func(d desk.DepartmentView) bool { return slices.Contains(who.Departments, d.ID) })
	return rooms[max(own, 0)].ID
}
