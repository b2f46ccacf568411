// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestMailAccounts(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}}))
	boss := desk.Actor{Kind: desk.AdminKind, ID: "local"}
	node := desk.NodeActor("n0")
	do := func(by desk.Actor, c desk.Command) error {
		t.Helper()
		_, err := s.Do(t.Context(), desk.Request{Actor: by, Command: c})
		return err
	}
	refused := func(err error, code desk.ErrorCode, field string) {
		t.Helper()
		if !errors.Is(err, &desk.Error{Code: code, Field: field}) {
			t.Errorf("got %v, want %s: %s", err, code, field)
		}
	}
	good := desk.MailAccount{
		ID:          "help",
		Address:     "help@library.example",
		Server:      "smtp.library.example:587",
		TLS:         "starttls",
		User:        "help",
		SignIn:      desk.MailPassword,
		Departments: []string{"reference"},
	}
	refused(do(desk.StaffActor("lena", "s"), &desk.SetMailAccount{Account: good}), desk.NotAllowed, "")
	must(t, do(boss, &desk.SetMailAccount{Account: good, Secret: []byte("sealed")}))
	for field, change := range map[string]func(*desk.MailAccount){
		"id":          func(a *desk.MailAccount) { a.ID = "no id" },
		"address":     func(a *desk.MailAccount) { a.Address = "nobody" },
		"server":      func(a *desk.MailAccount) { a.Server = "" },
		"sign_in":     func(a *desk.MailAccount) { a.SignIn = "" },
		"client":      func(a *desk.MailAccount) { a.SignIn = desk.MailOAuth },
		"departments": func(a *desk.MailAccount) { a.Departments = []string{"nowhere"} },
		"folder":      func(a *desk.MailAccount) { a.Folder = "a\nb" },
	} {
		a := good
		a.ID = "other"
		a.Address = "other@library.example"
		a.Departments = nil
		change(&a)
		refused(do(boss, &desk.SetMailAccount{Account: a}), desk.Invalid, field)
	}
	second := good
	second.ID = "second"
	second.Address = "HELP@library.example"
	refused(do(boss, &desk.SetMailAccount{Account: second}), desk.Exists, "address")
	second.Address = "second@library.example"
	refused(do(boss, &desk.SetMailAccount{Account: second}), desk.Exists, "departments")
	refused(do(boss, &desk.SetMailAccount{Account: good}), desk.Exists, "id")
	good.Version = 7
	refused(do(boss, &desk.SetMailAccount{Account: good}), desk.Conflict, "account")

	// A token refresh never overwrites a sign-in that happened meanwhile.
	must(t, do(node, &desk.SetMailSecret{Account: "help", Replaces: 1, Secret: []byte("renewed")}))
	must(t, do(boss, &desk.SetMailSecret{Account: "help", Secret: []byte("signed in")}))
	refused(do(node, &desk.SetMailSecret{
		Account:  "help",
		Replaces: 2,
		Secret:   []byte("late"),
	}), desk.Conflict, "secret")
	must(t, s.View(t.Context(), node, func(r desk.Reader) error {
		v, err := r.MailSecret("help")
		if err == nil && (string(v.Sealed) != "signed in" || v.Version != 3) {
			t.Errorf("the secret is %+v", v)
		}
		return err
	}))

	// Admins are notified once of each problem, and once of each warning that the secret expires.
	for _, x := range []desk.ReportMailAccount{
		{Problem: "no"}, {Problem: "still no"}, {}, {Days: 30}, {Days: 30}, {Days: 7}, {Problem: "again", Days: 7},
	} {
		x.Account = "help"
		must(t, do(node, &x))
	}
	var told []uint64
	for b, err := range s.Subscribe(t.Context(), node, desk.TopicAccount("rosa"), desk.Cursor{}) {
		must(t, err)
		for _, e := range b.Events {
			if e.Kind == desk.MailAccountProblem && slices.Equal(e.Audience.Staff, []string{"rosa"}) {
				told = append(told, e.N)
			}
		}
		break
	}
	if !slices.Equal(told, []uint64{0, 30, 7, 0}) {
		t.Errorf("told %d", told)
	}
	must(t, do(node, &desk.SetMailTestResult{Result: desk.MailTestResult{
		Account: desk.ConfiguredMail,
		Sent:    true,
		Plus:    desk.MailTestYes,
	}}))
	must(t, do(boss, &desk.RemoveMailAccount{ID: "help"}))
	refused(do(node, &desk.ReportMailAccount{Account: "help"}), desk.NotFound, "account")
	must(t, s.View(t.Context(), boss, func(r desk.Reader) error {
		all := r.MailAccounts()
		v := r.MailAccountStatus("help")
		f := r.MailTestResult(desk.ConfiguredMail)
		if len(all) != 0 || v.Problem != "" || f.At == 0 {
			t.Errorf("left are %v, %v; found was %v", all, v, f)
		}
		return nil
	}))
}

// A change that would send the secret to another server clears it, regardless of the actor.
func TestMailSecretClearedOnServerChange(t *testing.T) {
	own := desk.MailAccount{
		ID:      "own",
		Address: "own@library.example",
		Server:  "mail.library.example:587",
		TLS:     "starttls",
		IMAP:    "mail.library.example:993",
		IMAPTLS: "tls",
		SignIn:  desk.MailPassword,
	}

	provided := desk.MailAccount{
		ID:       "own",
		Address:  "own@library.example",
		Provider: "google",
		Server:   "smtp.gmail.com:587",
		TLS:      "starttls",
		SignIn:   desk.MailOAuth,
		Client:   "desk",
	}

	for name, tc := range map[string]struct {
		from   desk.MailAccount
		change func(*desk.MailAccount)
		keeps  bool
	}{
		"another host":           {own, func(a *desk.MailAccount) { a.Server = "mail.elsewhere.example:587" }, false},
		"another port":           {own, func(a *desk.MailAccount) { a.Server = "mail.library.example:2587" }, false},
		"TLS off":                {own, func(a *desk.MailAccount) { a.TLS = "none" }, false},
		"another mailbox":        {own, func(a *desk.MailAccount) { a.IMAP = "mail.elsewhere.example:993" }, false},
		"TLS off in the mailbox": {own, func(a *desk.MailAccount) { a.IMAPTLS = "none" }, false},
		"another token address":  {provided, func(a *desk.MailAccount) { a.TokenURL = "https://login.elsewhere.example/token" }, false},
		"another code address":   {provided, func(a *desk.MailAccount) { a.DeviceURL = "https://login.elsewhere.example/code" }, false},
		"another provider":       {provided, func(a *desk.MailAccount) { a.Provider = "microsoft" }, false},
		"no mailbox":             {own, func(a *desk.MailAccount) { a.IMAP = "" }, true},
		"capitals":               {own, func(a *desk.MailAccount) { a.Server = "Mail.Library.example:587" }, true},
		"TLS from the start":     {own, func(a *desk.MailAccount) { a.TLS = "tls" }, true},
		"a name to sign in with": {own, func(a *desk.MailAccount) { a.User = "desk" }, true},
		"a tenant":               {provided, func(a *desk.MailAccount) { a.Tenant = "library.example" }, true},
	} {
		s := desktest.NewCurrentStore()
		must(t, s.Admin(&desk.SetMailAccount{Account: tc.from, Secret: []byte("sealed")}))
		a := tc.from
		a.Version = 1
		tc.change(&a)
		must(t, s.Admin(&desk.SetMailAccount{Account: a}))

		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			v, err := r.MailSecret("own")
			if err == nil && (len(v.Sealed) > 0) != tc.keeps {
				t.Errorf("%s: the secret is %q", name, v.Sealed)
			}
			return err
		}))
	}
}

// A Microsoft mailbox with a delegate's login is read only after an admin has confirmed it. Changing the
// mailbox requires a new confirmation.
func TestConfirmMailbox(t *testing.T) {
	s := desktest.NewCurrentStore()
	shared := desk.MailAccount{
		ID:       "help",
		Address:  "help@library.example",
		Provider: desk.ProviderMicrosoft,
		Server:   "smtp.office365.com:587",
		IMAP:     "outlook.office365.com:993",
		SignIn:   desk.MailOAuth,
		Client:   "desk",
		User:     "ana@library.example",
	}

	for name, tc := range map[string]struct {
		change func(*desk.MailAccount)
		asks   bool
	}{
		"a person signs in":    {func(*desk.MailAccount) {}, true},
		"the mailbox signs in": {func(a *desk.MailAccount) { a.User = "" }, false},
		"by its whole name":    {func(a *desk.MailAccount) { a.User = "Help@Library.example" }, false},
		"nothing is read":      {func(a *desk.MailAccount) { a.IMAP = "" }, false},
		"another provider":     {func(a *desk.MailAccount) { a.Provider = desk.ProviderGoogle }, false},
	} {
		a := shared
		tc.change(&a)
		if a.Unconfirmed() != tc.asks {
			t.Errorf("%s: somebody has to confirm it: %t", name, a.Unconfirmed())
		}
	}

	shared.Confirmed = true // has no effect here
	must(t, s.Admin(&desk.SetMailAccount{Account: shared}))
	is := func() (a desk.MailAccount) {
		t.Helper()
		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			got, err := r.MailAccount("help")
			if err == nil {
				a = *got
			}
			return err
		}))

		return a
	}

	if a := is(); !a.Unconfirmed() || a.MailboxUser() != "help@library.example" {
		t.Errorf("a new account reads the mailbox of %s; confirmed: %t", a.MailboxUser(), a.Confirmed)
	}
	if err := s.Admin(&desk.ConfirmMailbox{Account: "help", Version: 7}); !errors.Is(err, &desk.Error{Code: desk.Conflict, Field: "account"}) {
		t.Errorf("another mailbox than the one that was shown: %v", err)
	}

	must(t, s.Admin(&desk.ConfirmMailbox{Account: "help", Version: 1}))
	a := is()
	a.User = "ben@library.example"
	a.Departments = nil
	must(t, s.Admin(&desk.SetMailAccount{Account: a}))
	a = is()
	if a.Unconfirmed() {
		t.Error("somebody else signs in for the same mailbox, and has to confirm it again")
	}

	a.Address = "desk@library.example"
	must(t, s.Admin(&desk.SetMailAccount{Account: a}))
	a = is()
	if !a.Unconfirmed() {
		t.Error("another mailbox is read without anybody having seen it")
	}
}

// The configured account is created by a node, and edited like the others. Its departments send from
// their own addresses.
func TestConfiguredMailAccount(t *testing.T) {
	s := desktest.NewCurrentStore()
	own := desk.MailAccount{
		ID:       desk.ConfiguredMail,
		Server:   "127.0.0.1:25",
		TLS:      "none",
		IMAPUser: "desk",
		SignIn:   desk.MailPassword,
	}

	node := desk.NodeActor("n0")
	do := func(by desk.Actor, c desk.Command) error {
		_, err := s.Do(t.Context(), desk.Request{Actor: by, Command: c})
		return err
	}

	invalid := func(err error, field, what string) {
		t.Helper()
		if !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: field}) {
			t.Errorf("%s: got %v", what, err)
		}
	}

	must(t, s.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}}))

	invalid(do(desk.StaffActor("rosa", "s"), &desk.SetMailAccount{Account: own}), "id", "made by a person")
	must(t, do(node, &desk.SetMailAccount{Account: own}))
	own.Version = 1
	own.Server = ""
	invalid(s.Admin(&desk.SetMailAccount{Account: own}), "server", "without any server")
	own.IMAP = "mail.library.example:993"
	must(t, s.Admin(&desk.SetMailAccount{Account: own}))
	own.ID = "other"
	invalid(do(node, &desk.SetMailAccount{Account: own}), "address", "another account without an address")
	must(t, s.Admin(&desk.RemoveMailAccount{ID: desk.ConfiguredMail}))
}
