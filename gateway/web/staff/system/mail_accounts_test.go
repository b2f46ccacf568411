// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func withProvider(p *stafftest.FakeMailProvider) func(*session.Config, *staff.Deps) {
	return func(_ *session.Config, d *staff.Deps) { d.Admin.Accounts = p }
}

// An admin adds a mail account, signs in by redirect and by device code, tests it and removes it.
func TestMailAccounts(t *testing.T) {
	var l *stafftest.Library
	p := &stafftest.FakeMailProvider{L: &l}
	l = stafftest.NewLibrary(t, withProvider(p))
	rosa := l.As("rosa")
	rosa.Get("/mail-accounts").AssertContains(t, http.StatusOK, "smtp.library.example:587 (from the configuration)", "not tested", "Microsoft 365", "Another server")
	rosa.Get("/mail-accounts/new?provider=microsoft").AssertContains(t, http.StatusOK, "A mailbox at Microsoft 365", "https://staff.desk.example/mail-accounts/signed-in")
	add := []string{"client_secret", "s3cret", "provider", "microsoft", "address", "Help@library.example", "sign_in", "oauth", "tenant", "library.example", "departments", "reference"}
	rosa.Post("/mail-accounts/new", add...).AssertContains(t, http.StatusUnprocessableEntity, "The client id is missing.")
	rosa.Post("/mail-accounts/new", append(add, "client", "x", "ends", "soon")...).AssertContains(t, http.StatusUnprocessableEntity, "Enter a date such as 2027-06-30.")
	rosa.PostAndFollow("/mail-accounts/new", append(add, "client", "x", "ends", "2027-06-30")...).AssertContains(t, http.StatusOK, "Help@library.example", "Next, sign in as a user with access to this mailbox.")
	const path = "/mail-accounts/help-library.example"
	if len(p.Typed) != 1 || p.Typed[0] != "s3cret" || strings.Contains(rosa.Get(path).Body, "s3cret") {
		t.Errorf("submitted secrets = %q, want s3cret once, and never on the page", p.Typed)
	}
	second := append([]string{"server", "mail.library.example:587", "password", "x"}, "address", "second@library.example", "sign_in", "password", "departments", "reference")
	rosa.Post("/mail-accounts/new", second...).AssertContains(t, http.StatusUnprocessableEntity, "One of these departments already has a mail account.")

	to := rosa.Post(path + "/sign-in").Location()
	if !strings.HasPrefix(to, "https://login.provider.example/?") {
		t.Errorf("sign-in redirects to %s, want the provider", to)
	}
	rosa.Get("/mail-accounts/signed-in?state=help-library.example&code=bad")
	rosa.Get("/mail-accounts").AssertContains(t, http.StatusOK, "This sign-in is over")
	if p := rosa.Get("/mail-accounts/signed-in?state=help-library.example&code=good"); p.Location() != path {
		t.Errorf("the OAuth callback redirects to %s, want the account's page", p.Location())
	}
	rosa.Get(path).AssertContains(t, http.StatusOK, "Signed in. Queued email is being sent.")
	rosa.Post(path+"/sign-in", "by", "code").AssertContains(t, http.StatusOK, "ABCD-EFGH", "https://provider.example/device")
	done := []string{"handle", "help-library.example", "code", "ABCD-EFGH", "url", "javascript:alert(1)"}
	if page := rosa.Post(path+"/sign-in", done...); !strings.Contains(page.Text(), "The code hasn’t been entered yet.") || strings.Contains(page.Body, "javascript:") {
		t.Errorf("the page does not report the pending code, or has a javascript: URL: %s", page.Text())
	}
	p.Typing = true
	rosa.PostAndFollow(path+"/sign-in", done...).AssertContains(t, http.StatusOK, "Signed in.")

	rosa.PostAndFollow(path+"/test").AssertContains(t, http.StatusOK, "Sending a test email.")
	l.DoAsAdmin(&desk.SetMailTestResult{Result: desk.MailTestResult{
		Account:    "help-library.example",
		Sent:       true,
		Arrived:    true,
		Plus:       desk.MailTestNo,
		Copies:     desk.MailTestYes,
		AuthServID: desk.NoAuthServID,
		Advice:     []string{"Ask <b>them</b>."},
	}})
	rosa.Get(path).AssertContains(t, http.StatusOK, "Plus addressing no", "Senders are checked by the provider", "Ask <b>them</b>.")
	l.DoAsAdmin(&desk.ReportMailAccount{
		Account:   "help-library.example",
		Problem:   "the provider rejected the sign-in: invalid_grant",
		Permanent: true,
	})
	rosa.Get("/mail-accounts").AssertContains(t, http.StatusOK, "stopped", "The provider rejected the sign-in: invalid_grant. Emails stay queued until it works again.")
	rosa.PostAndFollow(path+"/remove").AssertContains(t, http.StatusOK, "The mail account was removed.")
	rosa.Get(path).AssertContains(t, http.StatusNotFound)
	l.As("lena").Get("/mail-accounts").AssertContains(t, http.StatusForbidden)

	// What a form doesn't show stays as it was.
	l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
		ID:      "own",
		Address: "own@library.example",
		Server:  "127.0.0.1:2525",
		TLS:     "none",
		SignIn:  desk.MailPassword,
	}})
	rosa.SaveAndFollow("/mail-accounts/own", "address", "own@library.example", "server", "127.0.0.1:2525", "user", "desk").AssertContains(t, http.StatusOK, "The account was saved.")
	l.Read(func(rd desk.Reader) error {
		a, err := rd.MailAccount("own")
		if err == nil && (a.TLS != "none" || a.User != "desk") {
			t.Errorf("account = %+v, want TLS none and user desk", a)
		}
		return err
	})

	// Another server asks for the password again, and keeps what was typed.
	moved := []string{"address", "own@library.example", "server", "mail.elsewhere.example:587"}
	rosa.Save("/mail-accounts/own", moved...).AssertContains(t, http.StatusUnprocessableEntity, "please type the password again")
	if page := rosa.Save("/mail-accounts/own", moved...); !strings.Contains(page.Body, `value="mail.elsewhere.example:587"`) {
		t.Error("the rejected form lost the server name")
	}
	rosa.SaveAndFollow("/mail-accounts/own", append(moved, "password", "new")...).AssertContains(t, http.StatusOK, "The account was saved.")
}

// The account from the configuration becomes editable once it has been replicated.
func TestConfiguredMailAccount(t *testing.T) {
	var l *stafftest.Library
	p := &stafftest.FakeMailProvider{L: &l}
	l = stafftest.NewLibrary(t, withProvider(p))
	rosa := l.As("rosa")
	rosa.Get("/mail-accounts/config").AssertContains(t, http.StatusOK, "Edit this account in the [mail] section")
	rosa.PostBlank("/mail-accounts/config", "server", "relay.library.example:25").AssertContains(t, http.StatusForbidden)
	l.DoAsAdmin(&desk.RaiseLevel{Level: desk.Level})

	l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
		ID:      desk.ConfiguredMail,
		Server:  "127.0.0.1:25",
		TLS:     "none",
		IMAP:    "127.0.0.1:143",
		IMAPTLS: "none",
		SignIn:  desk.MailPassword,
	}})

	rosa.Get("/mail-accounts/config").AssertContains(t, http.StatusOK, "Each department then writes from its own address", "IMAP username")
	rosa.SaveAndFollow("/mail-accounts/config", "address", "", "server", "127.0.0.1:25", "imap", "127.0.0.1:143", "imap_user", "desk", "imap_password", "x").AssertContains(t, http.StatusOK, "The account was saved.")
	l.Read(func(rd desk.Reader) error {
		a, err := rd.MailAccount(desk.ConfiguredMail)
		if err == nil && (a.IMAPUser != "desk" || a.TLS != "none") {
			t.Errorf("account = %+v, want TLS none and IMAP user desk", a)
		}
		return err
	})
}

// Of several accounts without departments, only the first enabled one is shown as the default.
func TestDefaultMailAccount(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, a := range []desk.MailAccount{{ID: "a", Off: true}, {ID: "b"}, {ID: "c"}} {
		a.Address = a.ID + "@library.example"
		a.Server = "mail.library.example:587"
		a.SignIn = desk.MailPassword
		l.DoAsAdmin(&desk.SetMailAccount{Account: a})
	}

	text := l.As("rosa").Get("/mail-accounts").Text()
	_, second, _ := strings.Cut(text, "b@library.example")
	second, _, _ = strings.Cut(second, "c@library.example")
	if strings.Count(text, "All other departments") != 1 || !strings.Contains(second, "All other departments") {
		t.Errorf("the second account is not the only default: %s", text)
	}
}

// An admin previews and confirms a mailbox that is accessed through a user's OAuth sign-in.
func TestConfirmMailbox(t *testing.T) {
	var l *stafftest.Library
	p := &stafftest.FakeMailProvider{L: &l}
	l = stafftest.NewLibrary(t, withProvider(p))
	rosa := l.As("rosa")
	const path = "/mail-accounts/help-library.example"
	rosa.PostAndFollow("/mail-accounts/new", "provider", "microsoft", "address", "help@library.example", "sign_in", "oauth", "client", "x", "user", "ana@library.example")
	rosa.Get(path).AssertContains(t, http.StatusOK, "Is this the library’s mailbox?", "ana@library.example signs in for help@library.example.")
	p.Typing = true
	rosa.PostAndFollow(path+"/sign-in", "handle", "help-library.example").AssertContains(t, http.StatusOK, "please confirm that it belongs to the library")
	page := rosa.Post(path + "/mailbox")
	page.AssertContains(t, http.StatusOK, "the newest emails in help@library.example", "Renewal <b>please</b>", "(no subject)", "Yes, read this mailbox")
	rosa.Post(path+"/mailbox", "edition", "7").AssertContains(t, http.StatusConflict)
	rosa.PostAndFollow(path+"/mailbox", "edition", "1").AssertContains(t, http.StatusOK, "Confirmed.")
	if page := rosa.Get(path); strings.Contains(page.Text(), "Is this the library’s mailbox?") {
		t.Error("the page still asks to confirm the mailbox")
	}
}

func TestBrowserMailAccounts(t *testing.T) {
	t.Parallel()
	var l *stafftest.Live
	p := &stafftest.FakeMailProvider{}
	l = stafftest.NewLive(t, withProvider(p))
	p.L = &l.Library
	s := stafftest.NewScreen(t, l)
	s.SignIn("rosa")
	s.Open("/mail-accounts/new?provider=microsoft")
	s.CheckLayout("mail-account-new")

	l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
		ID:       "help",
		Address:  "help@library.example",
		Provider: "microsoft",
		Server:   "smtp.office365.com:587",
		IMAP:     "outlook.office365.com:993",
		SignIn:   desk.MailOAuth,
		Client:   "x",
	}})

	l.DoAsAdmin(&desk.SetMailTestResult{Result: desk.MailTestResult{
		Account:    "help",
		Sent:       true,
		Arrived:    true,
		Plus:       desk.MailTestNo,
		Copies:     desk.MailTestYes,
		AuthServID: desk.NoAuthServID,
		Advice:     []string{"library.example has no SPF record, so other servers can't tell which servers may send its mail. Ask whoever looks after the domain to add one with include:spf.protection.outlook.com."},
	}})

	reportSkippedMail(l.Library)
	s.Open("/mail-accounts")
	s.CheckLayout("mail-accounts")
	s.Open("/mail-accounts/help")
	s.CheckLayout("mail-account")
	for _, way := range []string{"password", "oauth", "app"} {
		s.Open("/mail-accounts/new?provider=google&sign_in=" + way)
		s.CheckLayout("mail-account-google-" + way)
	}

	l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
		ID:       "shared",
		Address:  "info@library.example",
		Provider: "google",
		Server:   "smtp.gmail.com:587",
		IMAP:     "imap.gmail.com:993",
		SignIn:   desk.MailOAuth,
		Client:   "x",
	}})

	s.Open("/mail-accounts/shared")
	s.Click(`button[value="address"]`)
	s.WaitFor(`$("#pasted")`)
	s.CheckLayout("mail-account-pasted")

	l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
		ID:       "shared",
		Address:  "info@library.example",
		Provider: "microsoft",
		Server:   "smtp.office365.com:587",
		IMAP:     "outlook.office365.com:993",
		SignIn:   desk.MailOAuth,
		Client:   "x",
		User:     "ana@library.example",
		Version:  1,
	}})

	s.Open("/mail-accounts/shared")
	s.CheckLayout("mail-account-unconfirmed")
	s.Click(`form[action$="/mailbox"] button`)
	s.WaitFor(`$("input[name=edition]")`)
	s.CheckLayout("mail-account-mailbox")
	s.Click(`form[action$="/mailbox"] button`)
	s.WaitFor(`document.body.textContent.includes("Confirmed.")`)

	l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
		ID:      "own",
		Address: "own@library.example",
		Server:  "mail.library.example:587",
		SignIn:  desk.MailPassword,
	}})

	s.Open("/mail-accounts/own")
	s.Run(`$("#server").value = "mail.elsewhere.example:587"`)
	s.Click("form.fields button.main")
	s.WaitFor(`document.querySelector("#password[aria-invalid]")`)
	s.CheckLayout("mail-account-moved")
}

func TestSenderCheckOfRelayedAccount(t *testing.T) {
	for provider, want := range map[string]string{desk.ProviderMicrosoft: "the provider", desk.ProviderGoogle: "the provider", "": "unknown"} {
		var l *stafftest.Library
		l = stafftest.NewLibrary(t, withProvider(&stafftest.FakeMailProvider{L: &l}))
		l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
		l.DoAsAdmin(&desk.SetMailAccount{Account: desk.MailAccount{
			ID: "help", Address: "help@library.example", Provider: provider, SignIn: desk.MailPassword,
			Server: "mail.library.example:587", Relay: "relay.library.example:25",
		}})
		l.DoAsAdmin(&desk.SetMailTestResult{Result: desk.MailTestResult{Account: "help", Sent: true, Arrived: true}})

		rosa := l.As("rosa")
		rosa.Get("/mail-accounts/help").AssertContains(t, http.StatusOK, "Senders are checked by "+want)
		if warns := strings.Contains(rosa.Get("/mail-accounts").Text(), "hasn’t been verified yet"); warns != (provider == "") {
			t.Errorf("provider %q: got a warning = %t, want %t", provider, warns, !warns)
		}
	}
}
