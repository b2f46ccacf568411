// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"html/template"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// twoFactorData is the template data for the two-factor authentication page.
type twoFactorData struct {
	form.ValidationError
	On       *desk.SecondFactor // nil if not enabled
	Recovery []string           // recovery codes, shown once
	New      auth.Enrolment
	Form     string       // the sealed secret of New; "" hides the form
	QR       template.URL // QR code of New; safe because it is generated locally
	Needed   bool         // two-factor authentication is mandatory for the user
}

// enrolmentTTL is how long the enrolment form is valid, allowing time to install an authenticator
// app.
const enrolmentTTL = 20 * time.Minute

// TwoFactorPage handles GET /second-step.
func (p *Pages) TwoFactorPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showTwoFactor(w, r, who, twoFactorData{}, nil)
}

func (p *Pages) showTwoFactor(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data twoFactorData, formErr error,
) error {
	page := session.Page{Title: "Two-factor authentication", Section: "/devices", Confirm: "confirm", Data: &data, Err: formErr}
	return p.Show(w, r, who, "second_step", page, func(rd desk.Reader) (err error) {
		f := rd.SecondFactor(who.Account)
		data.On = f
		data.Needed = rd.NeedsSecondFactor(who.Role)
		if data.Form == "" && f != nil && !r.URL.Query().Has("anew") {
			return nil
		}

		library := cmp.Or(rd.Setting(desk.NameSetting), "refdesk")
		earlier := p.Open(who, session.TwoFactorPath, data.Form)
		data.New, err = p.Accounts.Enrol(who.Account, library, earlier)
		if err != nil {
			return err
		}
		if data.Form == "" {
			data.Form = p.Seal(who, session.TwoFactorPath, data.New.Sealed, enrolmentTTL)
		}

		data.QR = template.URL(data.New.QR)
		return nil
	})
}

// SetTwoFactor handles POST /second-step. A valid first TOTP code enables or replaces the second
// factor.
func (p *Pages) SetTwoFactor(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := twoFactorData{Form: r.PostFormValue("secret")}
	sealed := p.Open(who, session.TwoFactorPath, data.Form)
	cmd, recovery, ok, err := p.Accounts.VerifyEnrolmentCode(who.Account, sealed, r.PostFormValue("code"), p.Config.Now())
	switch {
	case err != nil: // the sealed secret is expired or invalid
		formErr := form.Invalid("That took too long, so nothing was changed. Please start again.", "code").Err()
		return p.showTwoFactor(w, r, who, twoFactorData{}, formErr)
	case !ok:
		err = form.Invalid("That code isn’t right. Please try the next one that the app shows, and check your phone’s clock.", "code").Err()
	default:
		err = p.VerifyReauth(w, r, who, auth.ChangeOwnCredentials, "confirm")
	}

	if err != nil {
		return p.showTwoFactor(w, r, who, data, err)
	}

	_, err = p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, cmd)
	return p.showTwoFactor(w, r, who, twoFactorData{Recovery: recovery}, err)
}

// DisableTwoFactor handles POST /second-step/off, which disables the user's two-factor authentication.
func (p *Pages) DisableTwoFactor(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.VerifyReauth(w, r, who, auth.ChangeOwnCredentials, "confirm")
	if err == nil {
		_, err = p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, &desk.RemoveSecondFactor{Account: who.Account})
	}
	if err != nil {
		return p.showTwoFactor(w, r, who, twoFactorData{}, err)
	}
	return p.RedirectWithSuccess(w, r, session.TwoFactorPath, "Two-factor authentication is off. You can set it up again here.")
}
