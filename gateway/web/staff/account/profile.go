// SPDX-License-Identifier: Apache-2.0

package account

import (
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// profileForm holds the user's display name and signature, and whether patrons can ask for them.
type profileForm struct {
	PublicName, Signature string
	Askable               bool
}

// askingData is the template data for the user's embed codes.
type askingData struct {
	URL         string             // base URL for patrons
	Departments []*desk.Department // those whose patrons can ask for the user
}

func (p *Pages) readAsking(rd desk.Reader, who *session.Identity) *askingData {
	data := &askingData{URL: strings.TrimSuffix(p.Server.PatronURL(p.deps.ChatURL), "/")}
	for _, id := range who.Departments {
		if d, err := rd.Department(id); err == nil && !d.Archived && rd.AskableStaff(id)[who.Account] != "" {
			data.Departments = append(data.Departments, d)
		}
	}
	return data
}

// readProfile returns the stored profile, or nil if the user has none to edit.
func readProfile(rd desk.Reader, who *session.Identity) *profileForm {
	if who.Role < desk.RoleTrainee {
		return nil
	}
	return &profileForm{PublicName: who.PublicName, Signature: rd.Signature(who.Account), Askable: rd.AgreedToBeAsked(who.Account)}
}

// SetProfile handles POST /devices/profile, which saves the profileForm.
func (p *Pages) SetProfile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	typed := profileForm{
		PublicName: form.Field(r, "public_name"),
		Signature:  strings.TrimSpace(form.Text(r.PostFormValue("signature"))),
		Askable:    r.PostForm.Has("askable"),
	}

	if !r.PostForm.Has("askable_shown") { // a page without the checkbox keeps the stored value
		var err error
		typed.Askable, err = desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) bool {
			return rd.AgreedToBeAsked(who.Account)
		})
		if err != nil {
			return err
		}
	}

	_, err := p.Submit(r, who, &desk.SetStaffProfile{
		Account:    who.Account,
		PublicName: typed.PublicName,
		Signature:  typed.Signature,
		Askable:    typed.Askable,
	})
	if err == nil {
		return p.RedirectWithSuccess(w, r, "/devices", "Profile saved.")
	}

	err = session.Explain(err, func(e *desk.Error) form.ValidationError {
		switch {
		case e.Field == desk.FieldSignature:
			return form.Invalid(fmt.Sprintf("The signature can have up to %d characters.", desk.MaxSignature), "signature")
		case typed.PublicName == "":
			return form.Invalid("Enter a display name.", "public_name")
		}
		return form.Invalid("The display name is too long.", "public_name")
	}, desk.Invalid)
	return p.showDevices(w, r, who, devicesData{Form: "profile", Profile: &typed}, err)
}
