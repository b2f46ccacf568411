// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// banRow is an active ban.
type banRow struct {
	desk.BanView
	Library string // the library where the ban applies
	Who     string // name of the staff member who issued it
	Reads   bool   // the user may open the chat
}

type bansData struct {
	Rows   []banRow
	Paging session.Paging
	Campus string // networks exempt from IP bans
}

// BansPage handles GET /bans, which lists the bans in the libraries that the user leads.
func (b *Board) BansPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := bansData{Campus: b.FormatCampusNetworks()}
	page := session.Page{Title: "Bans", Section: "/bans", Data: &data}
	return b.Show(w, r, who, "bans", page, func(rd desk.Reader) error {
		bans, paging := session.Paginate(r, "/bans", "page", rd.Bans(b.Now()), session.PageSize)
		data.Paging = paging
		for _, ban := range bans {
			_, err := rd.Chat(ban.Chat)
			data.Rows = append(data.Rows, banRow{
				BanView: ban,
				Library: rd.LibraryName(ban.Department),
				Who:     rd.StaffNames()(ban.By),
				Reads:   err == nil,
			})
		}

		return nil
	})
}

// LiftBan handles POST /bans/{chat}/lift.
func (b *Board) LiftBan(w http.ResponseWriter, r *http.Request, who *session.Identity, chat uint64) error {
	message := fmt.Sprintf("The patron in chat %d can chat again.", chat)
	err := b.SubmitAndRedirect(w, r, who, &desk.LiftBan{Chat: chat}, "/bans", message)
	if session.Refusal(err, desk.NotFound) != nil {
		return b.RedirectWithError(w, r, "/bans", "Your library has no such ban. Perhaps a colleague has lifted it already.")
	}
	return err
}
