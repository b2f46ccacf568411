// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// chatsData is one page of a complete list of chats.
type chatsData struct {
	Lists  []form.Choice
	Rows   []listRow
	Paging session.Paging
}

// ChatsPage handles GET /chats, a paginated version of the board list selected by ?list=.
func (b *Board) ChatsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	list := r.URL.Query().Get("list")
	f := desk.ChatFilter{State: desk.Waiting}
	title := "Waiting chats"
	switch list {
	case "others":
		f.State = desk.Claimed
		f.Excluding = who.Account
		title = "Chats with colleagues"
	case "to-tag":
		f = desk.ChatFilter{ToTag: who.Account}
		title = "Your chats to wrap up"
	default:
		list = "waiting"
	}

	data := chatsData{Lists: form.Choices(list, "waiting", "Waiting", "others", "With colleagues", "to-tag", "To wrap up")}
	page := session.Page{Title: title, Section: "/board", Data: &data}
	return b.Show(w, r, who, "chats", page, func(rd desk.Reader) error {
		found := rd.ChatPage(f, session.RequestedPage(r))
		data.Paging = session.NewPaging(r, "/chats", found, "Earlier", "Later")
		inDanger := func(chat *desk.Chat) bool { return danger.FlagsChat(rd, chat) }
		for _, chat := range triage.DangerFirst(found.Rows, inDanger) {
			e, err := readEntry(rd, chat, session.OrNil(rd.Department(chat.Department)))
			if err != nil {
				return err
			}
			data.Rows = append(data.Rows, newListRow(strings.ReplaceAll(list, "-", "_"), e.base, b.Now(), true))
		}

		return nil
	})
}
