// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// chatsData is one page of a complete list of chats.
type chatsData struct {
	Lists  []form.Choice
	Rows   []listRow
	Paging session.Paging
}

// ChatsPage handles GET /chats: the lists that are too long for the board. ?list= selects one.
func (b *Board) ChatsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	list := r.URL.Query().Get("list")
	f, title := desk.ChatFilter{State: desk.Waiting}, "Waiting chats"
	switch list {
	case "others":
		f.State, f.Excluding, title = desk.Claimed, who.Account, "Chats with colleagues"
	case "to-tag":
		f, title = desk.ChatFilter{ToTag: who.Account}, "Your chats to tag"
	default:
		list = "waiting"
	}
	data := chatsData{Lists: form.Choices(list, "waiting", "Waiting", "others", "With colleagues", "to-tag", "To tag")}
	return b.Show(w, r, who, "chats", session.Page{Title: title, Section: "/board", Data: &data}, func(rd desk.Reader) error {
		found := rd.ChatPage(f, session.PartOf(r))
		data.Paging = session.NewPaging(r, "/chats", found, "Earlier", "Later")
		for _, chat := range found.Rows {
			e, err := readEntry(rd, chat, session.OrNil(rd.Department(chat.Department)))
			if err != nil {
				return err
			}
			data.Rows = append(data.Rows, newListRow(strings.ReplaceAll(list, "-", "_"), e.asked, b.Now(), true))
		}
		return nil
	})
}
