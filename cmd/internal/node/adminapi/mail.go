// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"cmp"
	"context"
	"errors"
	"time"

	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/wording"
)

// MailArgs are the arguments of "mail add".
type MailArgs struct {
	desk.MailAccount
	Password, ClientSecret string // optional
	RelayPassword          string `json:",omitempty"`
}

// MailResult is a row of "mail list".
type MailResult struct {
	ID          string    `json:"id"`
	Address     string    `json:"address"`
	Provider    string    `json:"provider"`
	Departments []string  `json:"departments"`
	Problem     string    `json:"trouble"` // empty if no problem is known
	Lasting     bool      `json:"lasting"` // the problem needs an admin's action
	Testing     bool      `json:"testing"`
	Tested      time.Time `json:"tested,omitzero"`
	Out         bool      `json:"out"` // the last test email was sent
	Back        bool      `json:"back"`
	Why         string    `json:"why"`
	Plus        string    `json:"plus"`   // "yes", "no" or ""
	Copies      string    `json:"copies"` // "yes", "no" or ""
	Advice      []string  `json:"advice"`
	Receives    string    `json:"receives"` // "yes", "no" or ""; unlike Back, it does not depend on Out
	Relay       string    `json:"relay,omitempty"`
	Warnings    []string  `json:"warnings,omitempty"` // only from "mail add"
}

// formatTestOutcome formats a finding of a mail account test.
func formatTestOutcome(f desk.MailTestOutcome) string {
	return [...]string{desk.MailTestUnknown: "", desk.MailTestYes: "yes", desk.MailTestNo: "no"}[f]
}

func (s *Server) listMail(r desk.Reader, _ struct{}) ([]MailResult, error) {
	out := []MailResult{}
	for _, a := range s.Mail.Accounts(r) {
		v := r.MailAccountStatus(a.ID)
		f := r.MailTestResult(a.ID)
		x := MailResult{
			ID:          a.ID,
			Address:     cmp.Or(a.Address, a.Server),
			Provider:    a.Provider,
			Departments: a.Departments,
			Problem:     v.Problem,
			Lasting:     v.Permanent,
			Testing:     s.Mail.IsSelfTestRunning(a.ID),
			Out:         f.Sent,
			Back:        f.Arrived,
			Why:         f.Why,
			Plus:        formatTestOutcome(f.Plus),
			Copies:      formatTestOutcome(f.Copies),
			Advice:      f.Advice,
			Receives:    formatTestOutcome(f.ReceiveOutcome()),
			Relay:       a.Relay,
		}

		if f.At != 0 {
			x.Tested = f.At.Std()
		}
		out = append(out, x)
	}

	return out, nil
}

func (s *Server) addMail(ctx context.Context, a MailArgs) (MailResult, error) {
	secrets := desk.MailSecrets{Password: a.Password, Client: a.ClientSecret, RelayPassword: a.RelayPassword}
	x, err := s.manager().SetMailAccount(ctx, s.Mail, a.MailAccount, secrets)
	if errors.Is(err, &desk.Error{Code: desk.Exists, Field: desk.FieldID}) {
		return MailResult{}, &ctl.Error{
			Code: string(desk.Exists),
			Text: err.Error() + " Give this one another with --id, or change the existing account with refdesk mail set.",
		}
	}
	if err != nil {
		return MailResult{}, err
	}
	return MailResult{ID: x.ID, Address: x.Address, Warnings: s.mailWarnings(ctx, x.ID)}, nil
}

// mailWarnings returns the warnings about an account that was just saved.
func (s *Server) mailWarnings(ctx context.Context, id string) []string {
	all, _ := desk.Get(ctx, s.Store, s.Store.Actor(), s.Mail.Accounts) // the change has succeeded regardless
	return wording.SharedMailboxes(all, id)
}

// MailTestArgs are the arguments of "mail test".
type MailTestArgs struct {
	ByID
	To string `json:",omitempty"` // send one email to this address instead of starting a self-test
}

// MailTestResult is the result of "mail test" with a recipient.
type MailTestResult struct {
	Accepted bool
	Failure  string
}

func (s *Server) testMail(ctx context.Context, a MailTestArgs) (any, error) {
	if a.To == "" {
		return nil, adminops.ExplainMail(s.Mail.TestAccount(ctx, replica.Admin(), a.ID))
	}

	failure, err := s.Mail.SendTestMail(ctx, replica.Admin(), a.ID, a.To)
	if err != nil {
		return nil, adminops.ExplainMail(err)
	}
	return MailTestResult{Accepted: failure == "", Failure: failure}, nil
}

// MailSignInArgs are the arguments of "mail code".
type MailSignInArgs struct {
	ID         string
	DeviceCode bool // use the device code flow, or fail
	CanPaste   bool // the caller can paste the redirect URL of the browser flow
}

// beginMailSignIn returns either a device code, or only the URL of the provider's sign-in page.
func (s *Server) beginMailSignIn(ctx context.Context, args MailSignInArgs) (desk.MailDeviceCode, error) {
	account, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.MailAccount, error) {
		return r.MailAccount(args.ID)
	})
	if err != nil {
		return desk.MailDeviceCode{}, adminops.ExplainMail(err)
	}

	if args.DeviceCode || prefersDeviceCode(account, args.CanPaste) {
		code, err := s.Mail.BeginDeviceFlow(ctx, replica.Admin(), args.ID)
		return code, adminops.ExplainMail(err)
	}

	page, err := s.Mail.SignInURL(ctx, replica.Admin(), args.ID, desk.PastedRedirect)
	return desk.MailDeviceCode{URL: page}, adminops.ExplainMail(err)
}

// prefersDeviceCode reports whether an account signs in with a device code by default. Entra's
// default policies block that flow, so a Microsoft account does only if the browser flow is unavailable.
func prefersDeviceCode(a *desk.MailAccount, canPaste bool) bool {
	if a.Provider != desk.ProviderMicrosoft {
		return a.DeviceURL != ""
	}

	deviceOnly := a.DeviceURL != "" && a.AuthURL == ""
	return deviceOnly || !canPaste
}

// MailRedirectArgs holds the OAuth redirect URL that the user pasted after signing in.
type MailRedirectArgs struct{ Address string }

func (s *Server) finishMailPasted(ctx context.Context, a MailRedirectArgs) (MailSignedIn, error) {
	id, err := s.Mail.FinishSignInFromURL(ctx, replica.Admin(), a.Address)
	return s.mailSignedIn(ctx, id, err)
}

// MailSignedIn is the progress of an OAuth sign-in.
type MailSignedIn struct {
	Done        bool
	Unconfirmed bool          // the admin must still confirm that it is the right mailbox
	Slower      time.Duration // amount to add to the polling interval
}

func (s *Server) finishMailSignIn(ctx context.Context, a desk.MailDeviceCode) (MailSignedIn, error) {
	id, err := s.Mail.PollDeviceFlow(ctx, replica.Admin(), a.Handle)
	switch {
	case errors.Is(err, oauth.ErrSlowDown):
		return MailSignedIn{Slower: oauth.SlowDown}, nil
	case errors.Is(err, desk.ErrMailCodePending):
		return MailSignedIn{}, nil
	}
	return s.mailSignedIn(ctx, id, err)
}

func (s *Server) mailSignedIn(ctx context.Context, id string, err error) (MailSignedIn, error) {
	if err != nil {
		return MailSignedIn{}, adminops.ExplainMail(err)
	}
	a, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.MailAccount, error) {
		return r.MailAccount(id)
	})
	return MailSignedIn{Done: true, Unconfirmed: err == nil && a.Unconfirmed()}, adminops.ExplainMail(err)
}

// MailboxResult is a preview that lets an admin recognize a mailbox.
type MailboxResult struct {
	Address string
	Version uint64   `json:"Edition"` // account version, to pass in MailboxConfirmed
	Newest  []string // subjects, newest first
}

func (s *Server) viewMailbox(ctx context.Context, a ByID) (MailboxResult, error) {
	v, err := s.Mail.ViewMailbox(ctx, replica.Admin(), a.ID)
	x := MailboxResult{Address: v.Address, Version: v.Version}
	for _, m := range v.Newest {
		x.Newest = append(x.Newest, m.Subject)
	}
	return x, adminops.ExplainMail(err)
}

// MailboxConfirmed holds the arguments of "mail confirm", which accepts a previewed mailbox.
type MailboxConfirmed struct {
	ID      string
	Version uint64 `json:"Edition"`
}

func (s *Server) confirmMailbox(ctx context.Context, a MailboxConfirmed) (any, error) {
	return nil, s.manager().ConfirmMailbox(ctx, a.ID, a.Version)
}

// SkippedMailArgs are the arguments of "mail skipped", which imports or dismisses skipped emails.
type SkippedMailArgs struct {
	ID     string
	Action desk.SkippedMailAction
}

func (s *Server) decideSkippedMail(ctx context.Context, a SkippedMailArgs) (any, error) {
	return nil, s.manager().DecideSkippedMail(ctx, s.Mail, a.ID, a.Action, 0)
}

// MailRemoved is the result of "mail remove".
type MailRemoved struct {
	Stalled bool // no account is left that can send
	Queued  int
}

func (s *Server) removeMail(ctx context.Context, a ByID) (MailRemoved, error) {
	if err := s.manager().RemoveMailAccount(ctx, a.ID); err != nil {
		return MailRemoved{}, err
	}

	return desk.Get(ctx, s.Store, s.Store.Actor(), func(r desk.Reader) MailRemoved {
		sender := desk.MailSender(s.Mail.Accounts(r), func(*desk.MailAccount) bool { return true })
		return MailRemoved{Stalled: sender == nil || sender.Off, Queued: r.Workload().Mails}
	})
}
