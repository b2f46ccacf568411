// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"net/url"
	"time"

	"refdesk/cluster/desk"
)

// noMailServer is the mail service of a node whose configuration names no server.
type noMailServer struct{ *FakeMailProvider }

func (noMailServer) Accounts(r desk.Reader) []*desk.MailAccount { return r.MailAccounts() }

// fakeMailer records the email that the pages send.
type fakeMailer Library

func (p *fakeMailer) Notify(_ context.Context, n desk.SystemMail) error {
	if p.MailErr == nil {
		p.Mails = append(p.Mails, n)
	}
	return p.MailErr
}

func (p *fakeMailer) Reply(_ context.Context, mail uint64, text string) error {
	p.PatronReplies = append(p.PatronReplies, Decimal(mail)+" "+text)
	return nil
}

// FakeMailProvider fakes the mail service and an OAuth provider. The state is the account ID, and
// the valid code is "good".
type FakeMailProvider struct {
	L      **Library
	Typed  []string
	tested []string
	Typing bool // the user has entered the device code
}

func (p *FakeMailProvider) Accounts(r desk.Reader) []*desk.MailAccount {
	all := r.MailAccounts()
	if len(all) > 0 && all[0].ID == desk.ConfiguredMail {
		return all
	}

	return append([]*desk.MailAccount{{
		ID:     desk.ConfiguredMail,
		Server: "smtp.library.example:587",
		SignIn: desk.MailPassword,
	}}, all...)
}

func (p *FakeMailProvider) SetAccount(ctx context.Context, by desk.Actor, a desk.MailAccount, typed desk.MailSecrets) error {
	if a.SignIn != desk.MailPassword && a.Client == "" {
		return mailError("the client id is missing")
	}
	if typed.Password == "" && a.Server == "mail.elsewhere.example:587" {
		return &desk.Error{Code: desk.Invalid, Field: "password"}
	}

	p.Typed = append(p.Typed, typed.Password+typed.IMAPPassword+typed.Client)
	_, err := (*p.L).Store.Do(ctx, desk.Request{Actor: by, Command: &desk.SetMailAccount{Account: a, Secret: []byte("sealed")}})
	return err
}

func (p *FakeMailProvider) SignInURL(_ context.Context, _ desk.Actor, id, redirect string) (string, error) {
	return "https://login.provider.example/?" + url.Values{"state": {id}, "redirect_uri": {redirect}}.Encode(), nil
}

func (p *FakeMailProvider) FinishSignInFromURL(ctx context.Context, by desk.Actor, address string) (string, error) {
	at, err := url.Parse(address)
	if err != nil {
		return "", err
	}
	return p.FinishSignIn(ctx, by, "", at.Query().Get("state"), at.Query().Get("code"))
}

func (p *FakeMailProvider) FinishSignIn(_ context.Context, _ desk.Actor, _, state, code string) (string, error) {
	if code != "good" {
		return "", mailError("this sign-in is over or was begun by somebody else; begin it again")
	}
	return state, nil
}

func (p *FakeMailProvider) BeginDeviceFlow(_ context.Context, _ desk.Actor, id string) (desk.MailDeviceCode, error) {
	return desk.MailDeviceCode{URL: "https://provider.example/device", Code: "ABCD-EFGH", Handle: id}, nil
}

func (p *FakeMailProvider) PollDeviceFlow(_ context.Context, _ desk.Actor, handle string) (string, error) {
	if !p.Typing {
		return "", desk.ErrMailCodePending
	}
	return handle, nil
}

func (p *FakeMailProvider) ViewMailbox(ctx context.Context, by desk.Actor, id string) (v desk.MailboxView, err error) {
	err = (*p.L).Store.View(ctx, by, func(r desk.Reader) error {
		a, err := r.MailAccount(id)
		if err == nil {
			v = desk.MailboxView{
				Address: a.MailboxUser(),
				Version: a.Version,
				Newest:  []desk.MailSummary{{Subject: "Renewal <b>please</b>", Received: desk.TimeOf(time.Now())}, {}},
			}
		}

		return err
	})
	return v, err
}

func (p *FakeMailProvider) TestAccount(_ context.Context, _ desk.Actor, id string) error {
	p.tested = append(p.tested, id)
	return nil
}

func (p *FakeMailProvider) IsSelfTestRunning(string) bool { return false }

// mailError is a mail service error with a message for users.
type mailError string

func (r mailError) Error() string { return string(r) }

func (r mailError) Reason() string { return string(r) }
