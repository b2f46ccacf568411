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

// profileForm holds the user's display name and signature.
type profileForm struct{ PublicName, Signature string }

// readProfile returns the stored profile, or nil if the user has none to edit.
func readProfile(rd desk.Reader, who *session.Identity) *profileForm {
	if who.Role < desk.RoleTrainee {
		return nil
	}
	return &profileForm{PublicName: who.PublicName, Signature: rd.Signature(who.Account)}
}

// SetProfile handles POST /devices/profile, which sets the user's display name and email signature.
func (p *Pages) SetProfile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	typed := profileForm{
		PublicName: form.Field(r, "public_name"),
		Signature:  strings.TrimSpace(form.Text(r.PostFormValue("signature"))),
	}

	_, err := p.Submit(r, who, &desk.SetStaffProfile{Account: who.Account, PublicName: typed.PublicName, Signature: typed.Signature})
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
