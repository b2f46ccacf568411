// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// MailAccounts is the part of the node's mail service that the pages use. manage.ExplainMail explains its errors.
type MailAccounts interface {
	manage.MailAccounts
	// Accounts returns the accounts that the node goes by, that of the configuration file first.
	Accounts(r desk.Reader) []*desk.MailAccount
	// SignInURL returns the URL of the provider's page, which leads back to redirect.
	SignInURL(ctx context.Context, by desk.Actor, id, redirect string) (string, error)
	// FinishPasted takes the address that people copy from their browser once it has led to desk.PastedRedirect.
	FinishPasted(ctx context.Context, by desk.Actor, address string) (id string, err error)
	// FinishSignIn takes the values that the provider's page has sent back.
	FinishSignIn(ctx context.Context, by desk.Actor, redirect, state, code string) (id string, err error)
	BeginDevice(ctx context.Context, by desk.Actor, id string) (desk.MailCode, error)
	// FinishDevice checks whether the code has been entered; the error is desk.ErrMailCodePending if not.
	FinishDevice(ctx context.Context, by desk.Actor, handle string) (id string, err error)
	// ViewMailbox opens the account's mailbox, so that somebody can recognise it.
	ViewMailbox(ctx context.Context, by desk.Actor, id string) (desk.MailboxView, error)
	// TestAccount starts a test, and Testing reports whether one is running on this node.
	TestAccount(ctx context.Context, by desk.Actor, id string) error
	Testing(id string) bool
}

const mailAccountsPath = "/mail-accounts"

type mailRow struct {
	ID, Address, For, Text string
	State                  string // "good", "wait" or "bad"
	Word                   string // name of the state
}

type mailListData struct {
	Rows      []mailRow
	Skipped   []skippedMail
	Providers []desk.MailProvider
	Staff     bool // may answer by e-mail
	Checked   bool // a test has found out which server checks senders
}

// MailAccountsPage handles GET /mail-accounts.
func (p *Pages) MailAccountsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := mailListData{Providers: desk.MailProviders()}
	return p.Show(w, r, who, "mailaccounts", session.Page{Title: "Mail accounts", Section: mailAccountsPath, Data: &data}, func(rd desk.Reader) error {
		all := p.deps.Accounts.Accounts(rd)
		data.Skipped = skippedMailOf(rd, all...)
		data.Staff = rd.Setting(desk.StaffMailSetting) == desk.SettingOn
		name := session.DepartmentNames(rd.DepartmentNames())
		general := desk.MailSender(all, func(*desk.MailAccount) bool { return false })
		for _, a := range all {
			var names []string
			for _, d := range a.Departments {
				names = append(names, name(d))
			}
			if a == general {
				names = append(names, "everybody else")
			}
			row := mailRow{ID: a.ID, Address: mailName(a), For: cmp.Or(strings.Join(names, ", "), "nobody yet: tick a department")}
			f := p.mailState(rd, a, &row)
			data.Checked = data.Checked || f.AuthServID != ""
			data.Rows = append(data.Rows, row)
		}
		return nil
	})
}

// oneMailAccount returns one of the mail accounts that the node goes by.
func (p *Pages) oneMailAccount(rd desk.Reader, id string) (*desk.MailAccount, error) {
	all := p.deps.Accounts.Accounts(rd)
	if i := slices.IndexFunc(all, func(a *desk.MailAccount) bool { return a.ID == id }); i >= 0 {
		return all[i], nil
	}
	return nil, &desk.Error{Code: desk.NotFound, Field: "account"}
}

// mailName returns the heading of an account. The one in the configuration file may have no address.
func mailName(a *desk.MailAccount) string {
	if a.ID == desk.ConfiguredMail {
		return cmp.Or(a.Address, a.Server, a.IMAP) + " (from the configuration)"
	}
	return a.Address
}

// mailState describes the state of an account, and returns what the last test found.
func (p *Pages) mailState(rd desk.Reader, a *desk.MailAccount, row *mailRow) desk.MailFindings {
	v, f, learnt := rd.MailAccountStatus(a.ID), rd.MailFindings(a.ID), rd.MailObservations(a.ID)
	set := func(state, word, text string) { row.State, row.Word, row.Text = state, word, text }
	switch {
	case a.Off:
		set("wait", "off", "It neither sends nor reads. E-mails wait until it is on again.")
	case p.deps.Accounts.Testing(a.ID):
		set("wait", "being tested", "The desk is writing to itself. That takes up to a minute.")
	case v.Problem != "" && a.Unconfirmed():
		set("wait", "waits for you", sentenceOf(v.Problem))
	case v.Problem != "":
		set("bad", "stopped", sentenceOf(v.Problem)+" E-mails wait until it works again.")
	case f.At == 0:
		set("wait", "not tested", "Test it: the desk writes to itself and sees what arrives.")
	case !f.Sent || !f.Arrived:
		set("bad", "test failed", sentenceOf(f.Why))
	case len(f.Advice) > 0:
		set("good", "works", "Mail goes out and comes back. The account's page says what would make it better.")
	default:
		set("good", "works", "Mail goes out and comes back.")
	}
	if learnt.Copies != "" && !a.Off {
		row.Text += " Copies of sent e-mails can’t be put into the mailbox: " + strings.TrimRight(learnt.Copies, ".") + "."
	}
	return f
}

// sentenceOf turns the message of a server or provider into a sentence.
func sentenceOf(s string) string {
	if s == "" {
		return ""
	}
	return strings.TrimRight(wording.Capital(s), ".") + "."
}

// mailForm is the form of an account, as typed.
type mailForm struct {
	desk.MailAccount
	Ends string // date on which the client secret expires
}

// mailFact is one result of a test.
type mailFact struct{ Name, Text string }

type mailData struct {
	form.Mistake
	Form         mailForm
	New          bool
	Own          bool   // it is the desk's own server, from the configuration file
	Configured   bool   // the desk goes by that file, since some nodes can't read such a record yet
	ProviderName string // "" = another server
	Departments  []form.Choice
	Row          mailRow
	Skipped      []skippedMail
	Facts        []mailFact
	Advice       []string
	Tested       session.Moment
	Redirect     string // redirect URL to register with the provider
	SignsIn      bool   // somebody signs in for the account
	Ways         []mailWay
	Page         string // of the provider, to sign in on and to copy the address back
	Code         desk.MailCode
	Waits        bool              // the code has not been entered yet
	View         *desk.MailboxView // the mailbox as somebody looks into it; nil = nobody does
}

// mailWay is a way for an account to sign in.
type mailWay struct {
	SignIn desk.MailSignIn
	Name   string
	Needs  string // from whoever looks after the organisation's accounts
}

// mailWays returns the ways to sign in at a provider, the simplest one first; none if there is only one.
func mailWays(provider string) []mailWay {
	switch provider {
	case desk.ProviderMicrosoft:
		return []mailWay{
			{SignIn: desk.MailOAuth, Name: "Somebody signs in", Needs: "Somebody who may register applications in Microsoft Entra registers the desk once, and an administrator presses “Grant admin consent” there. Then somebody signs in here who may use the mailbox. An administrator of Exchange turns on authenticated SMTP for that person."},
			{SignIn: desk.MailApp, Name: "Nobody signs in", Needs: "An administrator registers the desk in Microsoft Entra, consents to its application permissions, and gives it access to the mailbox in Exchange."},
		}
	case desk.ProviderGoogle:
		return []mailWay{
			{SignIn: desk.MailPassword, Name: "App password", Needs: "The mailbox needs 2-Step Verification. Then its owner makes an app password at myaccount.google.com/apppasswords. In Google Workspace, an administrator has to allow IMAP for the mailbox."},
			{SignIn: desk.MailOAuth, Name: "Somebody signs in", Needs: "Somebody makes an OAuth client in the Google Cloud console, of the type “Desktop app” or “Web application”. Then somebody signs in here with the mailbox’s account."},
			{SignIn: desk.MailApp, Name: "Service account", Needs: "An administrator of Google Workspace allows the client ID of a service account for the scope https://mail.google.com/ (domain-wide delegation). Nobody signs in, and the desk reads this mailbox only. The key of the service account opens every mailbox of the domain, so keep it safe."},
		}
	}
	return nil
}

// NewMailAccountPage handles GET /mail-accounts/new.
func (p *Pages) NewMailAccountPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	a := desk.MailAccount{SignIn: desk.MailPassword}
	if id := r.URL.Query().Get("provider"); providerName(id) != "" {
		a.Provider, a.SignIn = id, mailWays(id)[0].SignIn
	}
	return p.showMailAccount(w, r, who, mailData{New: true, Form: mailForm{MailAccount: a}}, nil)
}

func providerName(id string) string {
	for _, x := range desk.MailProviders() {
		if x.ID == id {
			return x.Name
		}
	}
	return ""
}

// MailAccountPage handles GET /mail-accounts/{id}.
func (p *Pages) MailAccountPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showStoredAccount(w, r, who, mailData{}, nil)
}

// showStoredAccount shows the account in the path with what a step has added to its page, or else with why its provider or server has refused the step.
func (p *Pages) showStoredAccount(w http.ResponseWriter, r *http.Request, who *session.Identity, data mailData, stepErr error) error {
	var refusal form.Mistake
	if err := refusal.Take(manage.ExplainMail(stepErr)); err != nil {
		return err
	}
	if stepErr != nil {
		data = mailData{}
	}
	if err := p.readMailAccount(r, who, &data); err != nil {
		return err
	}
	return p.showMailAccount(w, r, who, data, form.Late(refusal.Error, "").Err())
}

// readMailAccount reads the account in the path.
func (p *Pages) readMailAccount(r *http.Request, who *session.Identity, data *mailData) error {
	a, err := session.Read(p.Service, r, who, p.oneMailAccount, r.PathValue("id"))
	if err != nil {
		return err
	}
	data.Own = a.ID == desk.ConfiguredMail
	data.Configured = data.Own && a.Version == 0
	data.Form.MailAccount = *a
	if a.SecretEnds != 0 {
		data.Form.Ends = a.SecretEnds.Std().UTC().Format(time.DateOnly)
	}
	return nil
}

func (p *Pages) showMailAccount(w http.ResponseWriter, r *http.Request, who *session.Identity, data mailData, formErr error) error {
	a := &data.Form.MailAccount
	data.ProviderName, data.Redirect, data.Ways = providerName(a.Provider), p.mailRedirect(), mailWays(a.Provider)
	data.SignsIn = !data.New && a.SignIn == desk.MailOAuth
	chosen := desk.MailSignIn(r.URL.Query().Get("sign_in"))
	if slices.ContainsFunc(data.Ways, func(w mailWay) bool { return w.SignIn == chosen }) {
		a.SignIn = chosen
	}
	page := session.Page{Title: mailName(a), Section: mailAccountsPath, Data: &data, Err: formErr}
	if data.New {
		page.Title = "Add a mail account"
	}
	return p.Show(w, r, who, "mailaccount", page, func(rd desk.Reader) error {
		if data.Departments = choicesOf(rd.DepartmentNames(), a.Departments...); data.New {
			return nil
		}
		data.Skipped = skippedMailOf(rd, a)
		f := p.mailState(rd, a, &data.Row)
		if f.At != 0 {
			data.Facts, data.Advice, data.Tested = mailFacts(f), f.Advice, p.Moment(f.At)
		}
		return nil
	})
}

// mailRedirect returns the URL to which the providers' sign-in pages lead back.
func (p *Pages) mailRedirect() string { return p.Config.URL + mailAccountsPath + "/signed-in" }

// mailFacts describes the results of a test.
func mailFacts(f desk.MailFindings) []mailFact {
	yes := func(ok bool) string {
		if ok {
			return "yes"
		}
		return "no. " + sentenceOf(f.Why)
	}
	fact := func(x desk.MailFact) string { return [...]string{"not known", "yes", "no"}[x] }
	out := []mailFact{{"Mail goes out", yes(f.Sent)}}
	if !f.Sent {
		return out
	}
	out = append(out, mailFact{"It comes back", yes(f.Arrived)}, mailFact{"Addresses with a plus arrive", fact(f.Plus)},
		mailFact{"The provider keeps copies of sent mail", fact(f.Copies)})
	judge := f.AuthServID
	switch judge {
	case "":
		judge = "nobody; forged senders are recognised by other signs"
	case desk.NoAuthServID:
		judge = "the provider"
	}
	return append(out, mailFact{"Senders are checked by", judge})
}
