// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"strings"

	"refdesk/bridge/oauth"
	"refdesk/bridge/selftest"
	"refdesk/cluster/desk"
)

// TestAccount queues a self-test, in which the account sends email to itself and inspects what
// arrives. The results are stored and used from then on. Tests run one at a time. It returns Busy
// if the queue is full.
func (b *Bridge) TestAccount(ctx context.Context, by desk.Actor, id string) error {
	switch a, err := b.accountForAdmin(ctx, by, id); {
	case err != nil:
		return err
	case a.Server == "":
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}
	case a.Unconfirmed():
		return &oauth.Error{Why: "before the test, please confirm that this is the library's mailbox", Final: true}
	}

	b.accounts.mu.Lock()
	defer b.accounts.mu.Unlock()

	if b.accounts.testing[id] {
		return nil
	}

	select {
	case b.accounts.tests <- id:
		b.accounts.testing[id] = true
		return nil
	default:
		return &desk.Error{Code: desk.Busy}
	}
}

// SendTestMail sends a test message from an account to any address. It returns why the server did
// not accept it, or "" if it did.
func (b *Bridge) SendTestMail(ctx context.Context, by desk.Actor, id, to string) (failure string, err error) {
	a, err := b.accountForAdmin(ctx, by, id)
	switch {
	case err != nil:
		return "", err
	case a.Server == "":
		return "", &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}
	case !desk.ValidEmail(to):
		return "", &desk.Error{Code: desk.Invalid, Field: desk.FieldEmail}
	}

	x := selftest.Account{Instance: b.instance, Address: a.Address, SMTP: a.smtp()}
	if x.Address == "" {
		x.Address, _, err = b.accounts.departmentAddresses(ctx)
		if err != nil {
			return "", err
		}
	}

	if err := selftest.SendTo(ctx, x, to); err != nil {
		failure = err.Error()
	}
	return failure, nil
}

// accountForAdmin checks that by may manage mail accounts, and returns the account freshly loaded.
func (b *Bridge) accountForAdmin(ctx context.Context, by desk.Actor, id string) (*mailAccount, error) {
	if b.cfg.NoAccounts {
		return nil, ErrNoAccounts
	}
	if _, err := desk.Get(ctx, b.store, by, desk.Reader.MailAccounts); err != nil { // permission check
		return nil, err
	}
	if err := b.accounts.reload(ctx); err != nil {
		return nil, err
	}
	if a := b.accounts.byID(id); a != nil {
		return a, nil
	}

	return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}
}

// ErrNoAccounts means that stored mail accounts are disabled by Config.NoAccounts.
var ErrNoAccounts = &oauth.Error{Why: "mail accounts are disabled on this desk by mail.accounts = false", Final: true}

// IsSelfTestRunning reports whether a self-test of the account is queued or running on this node.
func (b *Bridge) IsSelfTestRunning(id string) bool {
	b.accounts.mu.Lock()
	defer b.accounts.mu.Unlock()
	return b.accounts.testing[id]
}

// runSelfTests runs queued self-tests until ctx is cancelled.
func (s *mailAccounts) runSelfTests(ctx context.Context) error {
	for {
		select {
		case id := <-s.tests:
			s.testOne(ctx, id)
		case <-ctx.Done():
			return nil
		}
	}
}

func (s *mailAccounts) testOne(ctx context.Context, id string) {
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.testing, id)
	}()

	a := s.byID(id)
	if a == nil {
		return // it was removed
	}

	x := selftest.Account{
		ID:       id,
		Instance: s.b.instance,
		DNS:      s.b.cfg.DNS,
		Address:  a.Address,
		Provider: a.Provider,
		SMTP:     a.smtp(),
		IMAP:     a.imap(),
		Bounce:   strings.Replace(a.Address, "@", "+bounce@", 1),
	}

	if a.Address == "" {
		var err error
		x.Address, x.Other, err = s.departmentAddresses(ctx)
		if err != nil {
			s.b.warn(ctx, "test a mail account", err)
			return
		}
		x.Bounce = "bounce+selftest@" + s.b.cfg.Domain
	}

	if a.Relay != "" {
		x.Provider = "" // its SPF record does not cover the relay
	}

	x.SMTP.EnvelopeFrom = ""
	x.SMTP.From = ""
	found := selftest.Run(ctx, x)
	if ctx.Err() != nil {
		return
	}

	// The probes passed through the relay, so their hops don't show which servers are the provider's.
	if a.Relay != "" {
		found.AuthServID = a.testResult.AuthServID
		found.Hosts = a.testResult.Hosts
	}
	if _, err := s.b.propose(ctx, &desk.SetMailTestResult{Result: found}); err != nil {
		s.b.warn(ctx, "keep what the test of a mail account found", err, "account", id)
		return
	}

	if err := s.reload(ctx); err != nil {
		s.b.warn(ctx, "read the mail accounts", err)
	}
}

// byID returns an account, even a disabled one, or nil if it does not exist.
func (s *mailAccounts) byID(id string) *mailAccount {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range s.all {
		if a.ID == id {
			return a
		}
	}
	return nil
}

// departmentAddresses returns two addresses of departments that have no mail account of their own;
// other is "" if there is only one.
func (s *mailAccounts) departmentAddresses(ctx context.Context) (address, other string, err error) {
	err = s.b.view(ctx, func(r desk.Reader) error {
		address = s.b.addressOf(r, nil, s.b.defaultDepartment(r))
		for _, v := range r.Departments(desk.TimeOf(s.b.cfg.Now())) {
			if s.within(nil).forDepartment(v.ID).Address == "" && !v.Default {
				other = v.ID + "@" + s.b.cfg.Domain
			}
		}
		return nil
	})
	return address, other, err
}
