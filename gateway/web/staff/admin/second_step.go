// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"html/template"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// secondStepData is the data of the page where people set up the second step of signing in.
type secondStepData struct {
	form.Mistake
	On       *desk.SecondFactor // nil = they have none
	Recovery []string           // shown once
	New      account.Enrolment
	Form     string       // New, sealed for the form; "" = none is shown
	QR       template.URL // of New; it is safe, since this program has made it
	Needed   bool         // the desk requires a second step of them
}

// enrolLife is how long the form with a new key is valid: long enough to install an app.
const enrolLife = 20 * time.Minute

// SecondStepPage handles GET /second-step.
func (p *Pages) SecondStepPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showSecondStep(w, r, who, secondStepData{}, nil)
}

func (p *Pages) showSecondStep(w http.ResponseWriter, r *http.Request, who *session.Identity, data secondStepData, formErr error) error {
	page := session.Page{Title: "Second step", Section: "/devices", Confirm: "confirm", Data: &data, Err: formErr}
	return p.Show(w, r, who, "second_step", page, func(rd desk.Reader) (err error) {
		f := rd.SecondFactor(who.Account)
		data.On, data.Needed = f, rd.NeedsSecondFactor(who.Role)
		if data.Form == "" && f != nil && !r.URL.Query().Has("anew") {
			return nil
		}
		library, earlier := cmp.Or(rd.Setting(desk.NameSetting), "refdesk"), p.Open(who, session.SecondStepPath, data.Form)
		if data.New, err = p.Accounts.Enrol(who.Account, library, earlier); err != nil {
			return err
		}
		if data.Form == "" {
			data.Form = p.Seal(who, session.SecondStepPath, data.New.Sealed, enrolLife)
		}
		data.QR = template.URL(data.New.QR)
		return nil
	})
}

// SetSecondStep handles POST /second-step: the first code of an app turns the second step on, or replaces it.
func (p *Pages) SetSecondStep(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := secondStepData{Form: r.PostFormValue("secret")}
	sealed := p.Open(who, session.SecondStepPath, data.Form)
	x, recovery, ok, err := p.Accounts.FirstCode(who.Account, sealed, r.PostFormValue("code"), p.Config.Now())
	switch {
	case err != nil: // the form has expired, or is not ours
		return p.showSecondStep(w, r, who, secondStepData{}, form.Wrong("That took too long, so nothing was changed. Please start again.", "code").Err())
	case !ok:
		err = form.Wrong("That code isn’t right. Please try the next one that the app shows, and check your phone’s clock.", "code").Err()
	default:
		err = p.Prove(w, r, who, account.OwnSignIn, "confirm")
	}
	if err != nil {
		return p.showSecondStep(w, r, who, data, err)
	}
	_, err = p.Do(r.Context(), who.Actor, desk.Key{}, x)
	return p.showSecondStep(w, r, who, secondStepData{Recovery: recovery}, err)
}

// EndSecondStep handles POST /second-step/off.
func (p *Pages) EndSecondStep(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.Prove(w, r, who, account.OwnSignIn, "confirm")
	if err == nil {
		_, err = p.Do(r.Context(), who.Actor, desk.Key{}, &desk.RemoveSecondFactor{Account: who.Account})
	}
	if err != nil {
		return p.showSecondStep(w, r, who, secondStepData{}, err)
	}
	return p.Done(w, r, session.SecondStepPath, "The second step is off. A new one can be set up here.")
}

// EndSecondStepOf handles POST /people/{account}/second-step, for somebody who has lost their phone and the recovery codes.
func (p *Pages) EndSecondStepOf(w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff) error {
	if member.Account == who.Account {
		return p.NotDone(w, r, session.SecondStepPath, "You turn your own second step off on this page.")
	}
	return p.Perform(w, r, who, &desk.RemoveSecondFactor{Account: member.Account}, "/people/"+member.Account, member.Name+" signs in with the password alone until they set up a new second step.")
}
