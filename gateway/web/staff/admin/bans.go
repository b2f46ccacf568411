// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// banRow is a ban that holds.
type banRow struct {
	desk.BanView
	Library string // where it counts
	Who     string // banned the patron
	Reads   bool   // the reader may open the chat
}

// bansData is the data of the page of bans.
type bansData struct {
	Rows   []banRow
	Paging session.Paging
}

// BansPage handles GET /bans: the bans of the libraries that the reader leads.
func (p *Pages) BansPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data bansData
	return p.Show(w, r, who, "bans", session.Page{Title: "Bans", Section: "/bans", Data: &data}, func(rd desk.Reader) error {
		bans, err := rd.Bans(p.Now())
		if err != nil {
			return err
		}
		bans, data.Paging = session.Cut(r, "/bans", "page", bans, session.OnPage)
		for _, b := range bans {
			row := banRow{BanView: b, Who: rd.StaffNames()(b.By)}
			if row.Library, err = rd.LibraryName(b.Department); err != nil {
				return err
			}
			_, err := rd.Chat(b.Chat)
			row.Reads = err == nil
			data.Rows = append(data.Rows, row)
		}
		return nil
	})
}

// LiftBan handles POST /bans/{chat}/lift.
func (p *Pages) LiftBan(w http.ResponseWriter, r *http.Request, who *session.Identity, chat uint64) error {
	err := p.Perform(w, r, who, &desk.LiftBan{Chat: chat}, "/bans", fmt.Sprintf("The patron of chat %d can chat again.", chat))
	if session.Refusal(err, desk.NotFound) != nil {
		return p.NotDone(w, r, "/bans", "Your library has no such ban. Perhaps a colleague has lifted it already.")
	}
	return err
}
