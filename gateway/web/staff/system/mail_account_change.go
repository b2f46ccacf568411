// SPDX-License-Identifier: Apache-2.0

package system

import (
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// AddMailAccount handles POST /mail-accounts/new.
func (p *Pages) AddMailAccount(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.saveMailAccount(w, r, who, mailAccountData{New: true})
}

// SetMailAccount handles POST /mail-accounts/{id}.
func (p *Pages) SetMailAccount(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data mailAccountData
	if err := p.readMailAccount(r, who, &data); err != nil {
		return err
	}
	if data.Configured {
		return &desk.Error{Code: desk.NotAllowed}
	}
	return p.saveMailAccount(w, r, who, data)
}

func (p *Pages) saveMailAccount(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data mailAccountData,
) error {
	previous := data.Form.MailAccount
	err := data.Form.parse(r, data.New)
	var a *desk.MailAccount
	if err == nil {
		a, err = p.FormManager(r, who).SetMailAccount(r.Context(), p.deps.Accounts, data.Form.MailAccount, desk.MailSecrets{
			Password:      r.PostFormValue("password"),
			IMAPPassword:  r.PostFormValue("imap_password"),
			Client:        r.PostFormValue("client_secret"),
			RelayPassword: r.PostFormValue("relay_password"),
		})
	}

	if err != nil {
		return p.showMailAccount(w, r, who, data, err)
	}

	message := "The account was saved. Test it to check sending and receiving."
	switch {
	case a.SignIn == desk.MailOAuth && data.New:
		message = "The account was added. Next, sign in as a user with access to this mailbox."
	case a.SignIn == desk.MailOAuth && a.SendsSecretElsewhere(&previous):
		message = "The account was saved. Its server or provider has changed, so you need to sign in again."
	}

	stored, err := session.Read(p.Service, r, who, desk.Reader.MailAccount, a.ID)
	if err == nil && stored.SecretEnds != a.SecretEnds {
		message += " The old secret’s expiry date was cleared. Enter the new one to be reminded."
	}
	return p.RedirectWithSuccess(w, r, mailAccountsPath+"/"+a.ID, message)
}

// parse updates f from the request. Connection settings missing from the form keep their values.
func (f *mailAccountForm) parse(r *http.Request, isNew bool) error {
	server := f.Server
	imap := f.IMAP
	relay := f.Relay
	for name, to := range map[string]*string{
		"address":    &f.Address,
		"server":     &f.Server,
		"imap":       &f.IMAP,
		"user":       &f.User,
		"imap_user":  &f.IMAPUser,
		"client":     &f.Client,
		"tenant":     &f.Tenant,
		"auth_url":   &f.AuthURL,
		"token_url":  &f.TokenURL,
		"device_url": &f.DeviceURL,
		"folder":     &f.Folder,
		"relay":      &f.Relay,
		"relay_user": &f.RelayUser,
	} {
		if _, present := r.PostForm[name]; present {
			*to = form.Field(r, name)
		}
	}

	if isNew {
		f.Provider = form.Field(r, "provider")
	}
	if s := form.Field(r, "sign_in"); s != "" {
		f.SignIn = desk.MailSignIn(s)
	}
	if f.Server != server { // derive the TLS mode from the new port
		f.TLS = ""
	}
	if f.Relay != relay {
		f.RelayTLS = ""
	}
	if f.IMAP != imap {
		f.IMAPTLS = ""
	}

	f.Departments = r.PostForm["departments"]
	f.Off = form.Field(r, "off") != ""
	f.Ends = form.Field(r, "ends")
	f.SecretEnds = 0
	if f.Ends != "" {
		day, err := time.Parse(time.DateOnly, f.Ends)
		if err != nil {
			return form.Invalid("Enter a date such as 2027-06-30.", "ends").Err()
		}
		f.SecretEnds = desk.TimeOf(day)
	}

	return nil
}

// SignInMailAccount handles POST /mail-accounts/{id}/sign-in. It starts or continues OAuth
// authorization by redirect, by pasted redirect URL or by device code.
func (p *Pages) SignInMailAccount(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data mailAccountData
	var err error
	service := p.deps.Accounts
	ctx := r.Context()
	id := r.PathValue("id")

	handle := r.PostFormValue("handle")
	address := r.PostFormValue("address")
	by := r.PostFormValue("by")

	switch {
	case handle != "":
		id, err = service.PollDeviceFlow(ctx, who.Actor, handle)
		if err == nil {
			return p.finishMailSignIn(w, r, who, id)
		}

		if errors.Is(err, desk.ErrMailCodePending) {
			data.Code = pendingCode(r)
			data.Waits = true
			err = nil
		}
	case address != "":
		id, err = service.FinishSignInFromURL(ctx, who.Actor, address)
		if err == nil {
			return p.finishMailSignIn(w, r, who, id)
		}
	case by == "code":
		data.Code, err = service.BeginDeviceFlow(ctx, who.Actor, id)
	case by == "address":
		data.Page, err = service.SignInURL(ctx, who.Actor, id, desk.PastedRedirect)
	default:
		var to string
		to, err = service.SignInURL(ctx, who.Actor, id, p.mailRedirect())
		if err == nil {
			return session.Redirect(w, r, to)
		}
	}

	return p.showStoredAccount(w, r, who, data, err)
}

// pendingCode returns the device code submitted with the form, so that it can be shown again.
func pendingCode(r *http.Request) desk.MailDeviceCode {
	code := desk.MailDeviceCode{Code: form.Field(r, "code"), Handle: r.PostFormValue("handle")}
	if page := form.Field(r, "url"); strings.HasPrefix(page, "https://") || strings.HasPrefix(page, "http://") {
		code.URL = page
	}
	return code
}

// finishMailSignIn redirects to a newly authorized mail account and flashes the next step.
func (p *Pages) finishMailSignIn(w http.ResponseWriter, r *http.Request, who *session.Identity, id string) error {
	a, err := session.Read(p.Service, r, who, desk.Reader.MailAccount, id)
	if err != nil {
		return err
	}

	next := "Test the account to check receiving."
	if a.Unconfirmed() {
		next = "Before the desk reads this mailbox, please confirm that it belongs to the library."
	}
	return p.RedirectWithSuccess(w, r, mailAccountsPath+"/"+id, "Signed in. Queued email is being sent. "+next)
}

// MailSignedIn handles GET /mail-accounts/signed-in, the OAuth redirect URI. The state parameter
// proves that the same user started the flow.
func (p *Pages) MailSignedIn(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	if why := q.Get("error"); why != "" {
		text, _, _ := strings.Cut(form.Line(q.Get("error_description")), " Trace ID")
		message := "The provider denied access: " + strings.TrimSpace(form.Line(why)+" "+text)
		return p.RedirectWithError(w, r, mailAccountsPath, message)
	}

	id, err := p.deps.Accounts.FinishSignIn(r.Context(), who.Actor, p.mailRedirect(), q.Get("state"), q.Get("code"))
	if err != nil {
		return p.NothingChanged(w, r, mailAccountsPath, adminops.ExplainMail(err))
	}
	return p.finishMailSignIn(w, r, who, id)
}

// ConfirmMailbox handles POST /mail-accounts/{id}/mailbox. It previews the newest messages or, if
// "edition" is set, confirms that this is the library's mailbox.
func (p *Pages) ConfirmMailbox(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	if seen := r.PostFormValue("edition"); seen != "" {
		version, err := strconv.ParseUint(seen, 10, 64)
		if err != nil {
			return &desk.Error{Code: desk.Invalid, Field: desk.FieldStaleVersion}
		}

		const message = "Confirmed. Emails received since the account was added become tickets. Test the account next."
		err = p.FormManager(r, who).ConfirmMailbox(r.Context(), id, version)
		return p.Finish(w, r, mailAccountsPath+"/"+id, message, err)
	}

	view, err := p.deps.Accounts.ViewMailbox(r.Context(), who.Actor, id)
	return p.showStoredAccount(w, r, who, mailAccountData{View: &view}, err)
}

// TestMailAccount handles POST /mail-accounts/{id}/test.
func (p *Pages) TestMailAccount(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	if err := p.deps.Accounts.TestAccount(r.Context(), who.Actor, id); err != nil {
		return p.showStoredAccount(w, r, who, mailAccountData{}, err)
	}
	message := "Sending a test email. Reload this page in a minute to see the result."
	return p.RedirectWithSuccess(w, r, mailAccountsPath+"/"+id, message)
}

// RemoveMailAccount handles POST /mail-accounts/{id}/remove.
func (p *Pages) RemoveMailAccount(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.FormManager(r, who).RemoveMailAccount(r.Context(), r.PathValue("id"))
	return p.Finish(w, r, mailAccountsPath, "The mail account was removed. The mailbox itself is not affected.", err)
}
