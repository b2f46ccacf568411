// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

type urgentRow struct {
	*desk.UrgentChat
	Who, Where, By string
	State          string
	Answered       []string // names of the staff who responded to its calls for help
	Ticket         uint64
}

type urgentData struct {
	Settles  bool // the user is a safeguarding contact
	Rows     []urgentRow
	Paging   session.Paging
	Told     []string      // names of the safeguarding contacts
	Contacts []form.Choice // candidates for contact; admins only
	More     bool          // Contacts is truncated, so the form also has a text field
	Helpline string        // the desk-wide helpline text
	Proposal string        // suggested if Helpline is empty
}

// UrgentPage handles GET /urgent. It lists the safeguarding contacts and, for those contacts, the
// urgent chats.
func (b *Board) UrgentPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := urgentData{Proposal: wording.ProposedHelpline}
	page := session.Page{Title: "Calls for help", Section: "/urgent", Data: &data}
	return b.Show(w, r, who, "urgent", page, func(rd desk.Reader) (err error) {
		data.Settles = rd.CanResolveUrgent()
		data.Helpline = rd.Setting(desk.HelplineSetting)
		for _, account := range rd.UrgentContacts() {
			data.Told = append(data.Told, rd.StaffNames()(account))
		}

		if who.Admin() {
			chosen := strings.Fields(rd.Setting(desk.UrgentContactsSetting))
			people := session.ReadColleagues(rd, "", 0, chosen...)
			data.Contacts = session.ContactChoices(people, chosen)
			data.More = people.More
		}

		urgent := rd.UrgentPage(session.RequestedPage(r))
		data.Paging = session.NewPaging(r, "/urgent", urgent, "Newer", "Older")
		for _, u := range urgent.Rows {
			row, errRow := readUrgent(rd, u)
			data.Rows = append(data.Rows, row)
			err = errors.Join(err, errRow)
		}
		return err
	})
}

func readUrgent(rd desk.Reader, u *desk.UrgentChat) (urgentRow, error) {
	row := urgentRow{UrgentChat: u, By: session.StaffName(rd, u.By)}
	for _, account := range u.Answered {
		row.Answered = append(row.Answered, stafftext.PublicNames(rd)(account))
	}

	chat, err := rd.Chat(u.Chat)
	if err != nil {
		return row, err
	}

	row.Who = chat.Name
	row.State = string(chat.State)
	row.Where = chat.Department
	if left, _, _, err := rd.RepliesByMail(u.Chat); (left && err == nil) || chat.EndTime() != 0 {
		row.State = "the patron has left: please follow up"
	}
	if d, err := rd.Department(chat.Department); err == nil {
		row.Where = d.Name
	}
	if t, err := rd.TicketOf(u.Chat); err == nil {
		row.Ticket = t.Number
	}

	return row, nil
}

// ResolveUrgent handles POST /urgent/{chat}/settle.
func (b *Board) ResolveUrgent(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	a, err := b.RunConsole(r, who, console.Conversation{}, func(ctx context.Context, in console.Input) (console.Response, error) {
		in.Body = fmt.Sprint("settle ", n)
		return b.Console.Handle(ctx, in)
	})
	if err != nil {
		return err
	}
	if a.Refused != nil {
		return b.RedirectWithError(w, r, "/urgent", a.ForWeb())
	}

	return b.RedirectWithSuccess(w, r, "/urgent", a.ForWeb())
}

// SetUrgentContacts handles POST /urgent/contacts, which sets the safeguarding contacts.
func (b *Board) SetUrgentContacts(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	accounts := strings.Fields(strings.Join(r.PostForm["contact"], " "))
	other, err := b.Colleague(r, who, "name", "", "")
	if err != nil {
		return b.NothingChanged(w, r, "/urgent", err)
	}
	s, _ := desk.SettingNamed(desk.UrgentContactsSetting)
	return b.SaveSetting(w, r, who, s, strings.Join(append(accounts, other), " "))
}
