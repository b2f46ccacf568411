// SPDX-License-Identifier: Apache-2.0

package board

import (
	"html/template"
	"net/http"
	"net/url"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
)

// libraryProfile is the template data for a library's profile, shown to staff who answer its chats.
type libraryProfile struct {
	ID, Name  string
	Text      template.HTML // rendered from Markdown
	Confirmed session.DisplayTime
	Mine      bool // the user is a lead of the library and may confirm the profile
}

// profilePath returns the path of the profile of a chat's library, or "" if the user can see none.
func profilePath(rd desk.Reader, chat uint64) string {
	l := session.OrNil(rd.LibraryOfChat(chat))
	if l == nil || l.Profile == "" {
		return ""
	}
	return "/libraries/" + url.PathEscape(l.ID) + "/card?chat=" + strconv.FormatUint(chat, 10)
}

// readLibrary reads the library named in the URL. Access to one of its chats (?chat=) is
// sufficient, even for users who are not its fallback staff.
func readLibrary(rd desk.Reader, r *http.Request) (*desk.Library, error) {
	id := r.PathValue("id")
	if chat, err := strconv.ParseUint(r.URL.Query().Get("chat"), 10, 53); err == nil {
		if l, err := rd.LibraryOfChat(chat); err == nil && l != nil && l.ID == id {
			return l, nil
		}
	}
	return rd.Library(id)
}

// LibraryProfilePage handles GET /libraries/{id}/card, the library profile. The board's script also extracts
// the profile from this page to show it next to a chat.
func (b *Board) LibraryProfilePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var c libraryProfile
	err := b.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		l, err := readLibrary(rd, r)
		if err != nil {
			return err
		}
		if l.Profile == "" {
			return session.PageNotFound()
		}

		c = libraryProfile{
			ID:        l.ID,
			Name:      l.Name,
			Text:      b.Server.Pages().Markdown(l.Profile, files.StaffPicturesBase),
			Confirmed: b.MomentIn(rota.LibraryZone(rd, l), l.ProfileConfirmed),
		}

		c.Mine = rd.CanWriteFAQs(l.ID) // confirming needs the same permission as editing FAQs
		return nil
	})
	if err != nil {
		return err
	}

	return b.Render(w, r, who, "librarycard", session.Page{Title: c.Name, Data: c})
}

// ConfirmLibraryProfile handles POST /libraries/{id}/confirm.
func (b *Board) ConfirmLibraryProfile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	message := "The library profile is marked as up to date."
	return b.SubmitAndRedirect(w, r, who, &desk.ConfirmLibraryProfile{Library: id}, "/libraries/"+url.PathEscape(id)+"/card", message)
}
