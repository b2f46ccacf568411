// SPDX-License-Identifier: Apache-2.0

package system

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// MailAccounts is the part of the node's mail service that the pages use. adminops.ExplainMail
// explains its errors.
type MailAccounts interface {
	adminops.MailAccounts
	// Accounts returns the effective mail accounts, starting with the one from the configuration
	// file.
	Accounts(r desk.Reader) []*desk.MailAccount
	// SignInURL returns the OAuth authorization URL for the given redirect URI.
	SignInURL(ctx context.Context, by desk.Actor, id, redirect string) (string, error)
	// FinishSignInFromURL completes authorization from a desk.PastedRedirect URL that the user copied from
	// the browser.
	FinishSignInFromURL(ctx context.Context, by desk.Actor, address string) (id string, err error)
	// FinishSignIn completes authorization with the state and code from the OAuth callback.
	FinishSignIn(ctx context.Context, by desk.Actor, redirect, state, code string) (id string, err error)
	// BeginDeviceFlow starts the device code flow.
	BeginDeviceFlow(ctx context.Context, by desk.Actor, id string) (desk.MailDeviceCode, error)
	// PollDeviceFlow completes the device code flow. It returns desk.ErrMailCodePending until the
	// user has entered the code.
	PollDeviceFlow(ctx context.Context, by desk.Actor, handle string) (id string, err error)
	// ViewMailbox returns a preview of the mailbox, so that an admin can check that it is the right
	// one.
	ViewMailbox(ctx context.Context, by desk.Actor, id string) (desk.MailboxView, error)
	// TestAccount starts a test, and Testing reports whether one is running on this node.
	TestAccount(ctx context.Context, by desk.Actor, id string) error
	IsSelfTestRunning(id string) bool
}

const mailAccountsPath = "/mail-accounts"

type mailAccountRow struct {
	ID, Address, For, Text string
	State                  string // "good", "wait" or "bad"
	Word                   string // name of the state
}

type mailListData struct {
	Rows      []mailAccountRow
	Skipped   []skippedMail
	Warnings  []string
	Providers []desk.MailProvider
	Staff     bool // staff may answer tickets by email
	Checked   bool // the desk trusts an account's sender authentication
	Relayed   bool // all accounts send through a relay, so no test can change that
}

// MailAccountsPage handles GET /mail-accounts.
func (p *Pages) MailAccountsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := mailListData{Providers: desk.MailProviders()}
	page := session.Page{Title: "Mail accounts", Section: mailAccountsPath, Data: &data}
	return p.Show(w, r, who, "mailaccounts", page, func(rd desk.Reader) error {
		all := p.deps.Accounts.Accounts(rd)
		data.Skipped = skippedMailOf(rd, all...)
		data.Warnings = wording.SharedMailboxes(all, "")
		data.Staff = rd.Setting(desk.StaffMailSetting) == desk.SettingOn
		data.Relayed = len(all) > 0 && !slices.ContainsFunc(all, func(a *desk.MailAccount) bool { return a.Relay == "" })
		name := session.DepartmentNames(rd.DepartmentNames())
		general := desk.MailSender(all, func(*desk.MailAccount) bool { return false })

		for _, a := range all {
			var names []string
			for _, d := range a.Departments {
				names = append(names, name(d))
			}

			if a == general {
				names = append(names, "All other departments")
			}

			row := mailAccountRow{
				ID:      a.ID,
				Address: mailAccountTitle(a),
				For:     cmp.Or(strings.Join(names, ", "), "None selected"),
			}

			f := p.describeMailStatus(rd, a, &row)
			data.Checked = data.Checked || f.ChecksSenders(a.Provider)
			data.Rows = append(data.Rows, row)
		}

		return nil
	})
}

// findMailAccount returns the effective mail account with the given ID.
func (p *Pages) findMailAccount(rd desk.Reader, id string) (*desk.MailAccount, error) {
	all := p.deps.Accounts.Accounts(rd)
	if i := slices.IndexFunc(all, func(a *desk.MailAccount) bool { return a.ID == id }); i >= 0 {
		return all[i], nil
	}
	return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}
}

// mailAccountTitle returns the heading of an account. The one in the configuration file may have no address.
func mailAccountTitle(a *desk.MailAccount) string {
	if a.ID == desk.ConfiguredMail {
		return cmp.Or(a.Address, a.Server, a.IMAP) + " (from the configuration)"
	}
	return a.Address
}

// describeMailStatus fills in row's status fields and returns the results of the last test.
func (p *Pages) describeMailStatus(rd desk.Reader, a *desk.MailAccount, row *mailAccountRow) desk.MailTestResult {
	v := rd.MailAccountStatus(a.ID)
	f := rd.MailTestResult(a.ID)
	observed := rd.MailObservations(a.ID)
	set := func(state, word, text string) {
		row.State = state
		row.Word = word
		row.Text = text
	}

	switch {
	case a.Off:
		set("wait", "off", "This account is disabled. Emails stay queued until it is enabled.")
	case p.deps.Accounts.IsSelfTestRunning(a.ID):
		set("wait", "being tested", "Sending a test email. This takes up to a minute.")
	case v.Problem != "" && a.Unconfirmed():
		set("wait", "action needed", asSentence(v.Problem))
	case v.Problem != "":
		set("bad", "stopped", asSentence(v.Problem)+" Emails stay queued until it works again.")
	case f.At == 0:
		set("wait", "not tested", "Run a test to check sending and receiving.")
	case !f.Sent || !f.Arrived:
		set("bad", "test failed", asSentence(f.Why))
	case len(f.Advice) > 0:
		set("good", "works", "Sending and receiving work. See the account’s page for recommendations.")
	default:
		set("good", "works", "Sending and receiving work.")
	}

	if observed.Copies != "" && !a.Off {
		row.Text += " Copies of sent emails can’t be saved to the mailbox: " + strings.TrimRight(observed.Copies, ".") + "."
	}
	return f
}

// asSentence capitalizes a server's message and ends it with a full stop.
func asSentence(s string) string {
	if s == "" {
		return ""
	}
	return strings.TrimRight(wording.Capitalize(s), ".") + "."
}

// mailAccountForm holds the submitted values of a mail account.
type mailAccountForm struct {
	desk.MailAccount
	Ends string // date on which the client secret expires
}

// mailTestResult is one line of an account's test report.
type mailTestResult struct{ Name, Text string }

type mailAccountData struct {
	form.ValidationError
	Form         mailAccountForm
	New          bool
	Own          bool   // the account comes from the configuration file
	Configured   bool   // read-only, because some nodes cannot store it as a record yet
	ProviderName string // "" for a custom server
	Departments  []form.Choice
	Row          mailAccountRow
	Skipped      []skippedMail
	Warnings     []string
	Facts        []mailTestResult
	Advice       []string
	Tested       session.DisplayTime
	Redirect     string // redirect URL to register with the provider
	SignsIn      bool   // the account needs interactive OAuth authorization
	Ways         []mailAuthMethod
	Page         string // authorization URL for the pasted-redirect flow
	Code         desk.MailDeviceCode
	Waits        bool              // the device code has not been entered yet
	View         *desk.MailboxView // mailbox preview, if requested
}

// mailAuthMethod is an authentication method for a mail account.
type mailAuthMethod struct {
	SignIn desk.MailSignIn
	Name   string
	Needs  string // prerequisites at the provider
}

// mailAuthMethods returns a provider's authentication methods, simplest first, or nil if there is
// no choice.
func mailAuthMethods(provider string) []mailAuthMethod {
	switch provider {
	case desk.ProviderMicrosoft:
		return []mailAuthMethod{
			{
				SignIn: desk.MailOAuth,
				Name:   "User sign-in (OAuth)",
				Needs:  "Register the desk as an application in Microsoft Entra and have an administrator click “Grant admin consent”. Then sign in here as a user with access to the mailbox. An Exchange administrator must enable authenticated SMTP for that user.",
			},
			{
				SignIn: desk.MailApp,
				Name:   "App-only access",
				Needs:  "An administrator registers the desk in Microsoft Entra, consents to its application permissions, and gives it access to the mailbox in Exchange.",
			},
		}
	case desk.ProviderGoogle:
		return []mailAuthMethod{
			{
				SignIn: desk.MailPassword,
				Name:   "App password",
				Needs:  "The mailbox needs 2-Step Verification. Then its owner creates an app password at myaccount.google.com/apppasswords. In Google Workspace, an administrator has to allow IMAP for the mailbox.",
			},
			{
				SignIn: desk.MailOAuth,
				Name:   "User sign-in (OAuth)",
				Needs:  "Create an OAuth client in the Google Cloud console, of the type “Desktop app” or “Web application”. Then sign in here with the mailbox’s account.",
			},
			{
				SignIn: desk.MailApp,
				Name:   "Service account",
				Needs:  "An administrator of Google Workspace allows the client ID of a service account for the scope https://mail.google.com/ (domain-wide delegation). No user sign-in is needed, and the desk reads this mailbox only. The key of the service account opens every mailbox of the domain, so keep it safe.",
			},
		}
	}
	return nil
}

// NewMailAccountPage handles GET /mail-accounts/new.
func (p *Pages) NewMailAccountPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	a := desk.MailAccount{SignIn: desk.MailPassword}
	if id := r.URL.Query().Get("provider"); providerName(id) != "" {
		a.Provider = id
		a.SignIn = mailAuthMethods(id)[0].SignIn
	}
	return p.showMailAccount(w, r, who, mailAccountData{New: true, Form: mailAccountForm{MailAccount: a}}, nil)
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
	return p.showStoredAccount(w, r, who, mailAccountData{}, nil)
}

// showStoredAccount renders the account named in the path after a setup step. It shows the step's
// output from data or, if the step failed, the provider's error.
func (p *Pages) showStoredAccount(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data mailAccountData, stepErr error,
) error {
	var refusal form.ValidationError
	if err := refusal.CaptureError(adminops.ExplainMail(stepErr)); err != nil {
		return err
	}
	if stepErr != nil {
		data = mailAccountData{}
	}
	if err := p.readMailAccount(r, who, &data); err != nil {
		return err
	}

	return p.showMailAccount(w, r, who, data, form.Conflict(refusal.Error, "").Err())
}

// readMailAccount loads the account named in the request path into data.
func (p *Pages) readMailAccount(r *http.Request, who *session.Identity, data *mailAccountData) error {
	a, err := session.Read(p.Service, r, who, p.findMailAccount, r.PathValue("id"))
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

func (p *Pages) showMailAccount(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data mailAccountData, formErr error,
) error {
	a := &data.Form.MailAccount
	data.ProviderName = providerName(a.Provider)
	data.Redirect = p.mailRedirect()
	data.Ways = mailAuthMethods(a.Provider)
	data.SignsIn = !data.New && a.SignIn == desk.MailOAuth
	chosen := desk.MailSignIn(r.URL.Query().Get("sign_in"))
	if slices.ContainsFunc(data.Ways, func(w mailAuthMethod) bool { return w.SignIn == chosen }) {
		a.SignIn = chosen
	}

	page := session.Page{Title: mailAccountTitle(a), Section: mailAccountsPath, Data: &data, Err: formErr}
	if data.New {
		page.Title = "Add a mail account"
	}

	return p.Show(w, r, who, "mailaccount", page, func(rd desk.Reader) error {
		data.Departments = form.DepartmentChoices(rd.DepartmentNames(), a.Departments...)
		if data.New {
			return nil
		}

		data.Skipped = skippedMailOf(rd, a)
		data.Warnings = wording.SharedMailboxes(p.deps.Accounts.Accounts(rd), a.ID)
		f := p.describeMailStatus(rd, a, &data.Row)
		if f.At != 0 {
			data.Facts = mailTestResults(a, f)
			data.Advice = f.Advice
			data.Tested = p.MomentFor(rd, "", f.At)
		}
		return nil
	})
}

// mailRedirect returns the OAuth redirect URI.
func (p *Pages) mailRedirect() string { return p.Config.URL + mailAccountsPath + "/signed-in" }

// mailTestResults formats the findings of an account test.
func mailTestResults(a *desk.MailAccount, f desk.MailTestResult) []mailTestResult {
	yesOrNo := func(ok bool) string {
		if ok {
			return "yes"
		}
		return "no. " + asSentence(f.Why)
	}

	fact := func(x desk.MailTestOutcome) string { return [...]string{"unknown", "yes", "no"}[x] }
	out := []mailTestResult{{"Sending", yesOrNo(f.Sent)}}
	if !f.Sent {
		return append(out, mailTestResult{"Receiving", fact(f.ReceiveOutcome())})
	}

	out = append(out, mailTestResult{"Receiving", yesOrNo(f.Arrived)},
		mailTestResult{"Plus addressing", fact(f.Plus)},
		mailTestResult{"The provider keeps copies of sent mail", fact(f.Copies)})
	return append(out, mailTestResult{"Senders are checked by", senderChecker(a, f)})
}

// senderChecker says whose sender authentication the desk trusts for an account.
func senderChecker(a *desk.MailAccount, f desk.MailTestResult) string {
	switch {
	case f.AuthServID != "" && f.AuthServID != desk.NoAuthServID:
		return f.AuthServID
	case f.ChecksSenders(a.Provider):
		return "the provider"
	case a.Relay != "":
		return "unknown, because a test through a relay can’t show it; forged senders are recognised by other signs"
	}
	return "nobody; forged senders are recognised by other signs"
}
