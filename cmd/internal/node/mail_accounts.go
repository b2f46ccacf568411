// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"refdesk/bridge"
	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/admin"
)

// MailArgs are the arguments of "mail add".
type MailArgs struct {
	desk.MailAccount
	Password, ClientSecret string // "" = none
}

// MailResult is a row of "mail list".
type MailResult struct {
	ID          string    `json:"id"`
	Address     string    `json:"address"`
	Provider    string    `json:"provider"`
	Departments []string  `json:"departments"`
	Problem     string    `json:"trouble"` // "" = it works, as far as anybody knows
	Lasting     bool      `json:"lasting"` // somebody has to do something about it
	Testing     bool      `json:"testing"`
	Tested      time.Time `json:"tested,omitzero"`
	Out         bool      `json:"out"` // the last test's mail left
	Back        bool      `json:"back"`
	Why         string    `json:"why"`
	Plus        string    `json:"plus"`   // "yes", "no" or ""
	Copies      string    `json:"copies"` // "yes", "no" or ""
	Advice      []string  `json:"advice"`
}

// factWords describes the results of a mail account's test.
func factWords(f desk.MailFact) string {
	return [...]string{desk.MailFactUnknown: "", desk.MailFactYes: "yes", desk.MailFactNo: "no"}[f]
}

func (n *Node) listMail(r desk.Reader, _ struct{}) ([]MailResult, error) {
	out := []MailResult{}
	for _, a := range n.mail.Accounts(r) {
		v, f := r.MailAccountStatus(a.ID), r.MailFindings(a.ID)
		x := MailResult{
			ID: a.ID, Address: cmp.Or(a.Address, a.Server), Provider: a.Provider, Departments: a.Departments, Problem: v.Problem, Lasting: v.Lasting, Testing: n.mail.Testing(a.ID),
			Out: f.Sent, Back: f.Arrived, Why: f.Why, Plus: factWords(f.Plus), Copies: factWords(f.Copies), Advice: f.Advice,
		}
		if f.At != 0 {
			x.Tested = f.At.Std()
		}
		out = append(out, x)
	}
	return out, nil
}

func (n *Node) addMail(ctx context.Context, a MailArgs) (MailResult, error) {
	x, err := n.manager().SetMailAccount(ctx, n.mail, a.MailAccount, desk.MailSecrets{Password: a.Password, Client: a.ClientSecret})
	if errors.Is(err, &desk.Error{Code: desk.Exists, Field: "id"}) {
		return MailResult{}, &ctl.Error{Code: string(desk.Exists), Text: err.Error() + " Give this one another with --id, or change the existing account with refdesk mail set."}
	}
	if err != nil {
		return MailResult{}, err
	}
	return MailResult{ID: x.ID, Address: x.Address}, nil
}

func (n *Node) testMail(ctx context.Context, a ByID) (any, error) {
	return nil, manage.ExplainMail(n.mail.TestAccount(ctx, adminActor(), a.ID))
}

// MailSignInArgs are the arguments of "mail code".
type MailSignInArgs struct {
	ID         string
	DeviceCode bool // use the device code flow, or fail
	CanPaste   bool // the caller can paste the redirect URL of the browser flow
}

// beginMailSignIn returns either a device code, or only the URL of the provider's sign-in page.
func (n *Node) beginMailSignIn(ctx context.Context, args MailSignInArgs) (desk.MailCode, error) {
	account, err := desk.Read(ctx, n.store, adminActor(), func(r desk.Reader) (*desk.MailAccount, error) {
		return r.MailAccount(args.ID)
	})
	if err != nil {
		return desk.MailCode{}, manage.ExplainMail(err)
	}

	if args.DeviceCode || prefersDeviceCode(account, args.CanPaste) {
		code, err := n.mail.BeginDevice(ctx, adminActor(), args.ID)
		return code, manage.ExplainMail(err)
	}

	page, err := n.mail.SignInURL(ctx, adminActor(), args.ID, desk.PastedRedirect)
	return desk.MailCode{URL: page}, manage.ExplainMail(err)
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

// MailPasted is the address in somebody's browser after they signed in.
type MailPasted struct{ Address string }

func (n *Node) finishMailPasted(ctx context.Context, a MailPasted) (MailSignedIn, error) {
	id, err := n.mail.FinishPasted(ctx, adminActor(), a.Address)
	return n.mailSignedIn(ctx, id, err)
}

// MailSignedIn is the progress of a sign-in.
type MailSignedIn struct {
	Done        bool
	Unconfirmed bool          // somebody has to confirm next whose mailbox it is
	Slower      time.Duration // by how much the pause before the next question has to grow
}

func (n *Node) finishMailSignIn(ctx context.Context, a desk.MailCode) (MailSignedIn, error) {
	id, err := n.mail.FinishDevice(ctx, adminActor(), a.Handle)
	switch {
	case errors.Is(err, oauth.ErrSlowDown):
		return MailSignedIn{Slower: oauth.SlowDown}, nil
	case errors.Is(err, desk.ErrMailCodePending):
		return MailSignedIn{}, nil
	}
	return n.mailSignedIn(ctx, id, err)
}

func (n *Node) mailSignedIn(ctx context.Context, id string, err error) (MailSignedIn, error) {
	if err != nil {
		return MailSignedIn{}, manage.ExplainMail(err)
	}
	a, err := desk.Read(ctx, n.store, adminActor(), func(r desk.Reader) (*desk.MailAccount, error) { return r.MailAccount(id) })
	return MailSignedIn{Done: true, Unconfirmed: err == nil && a.Unconfirmed()}, manage.ExplainMail(err)
}

// MailboxResult is what somebody sees of an account's mailbox in order to recognise it.
type MailboxResult struct {
	Address string
	Version uint64   `json:"Edition"` // of the account, for MailboxConfirmed
	Newest  []string // subjects, the newest one first
}

func (n *Node) viewMailbox(ctx context.Context, a ByID) (MailboxResult, error) {
	v, err := n.mail.ViewMailbox(ctx, adminActor(), a.ID)
	x := MailboxResult{Address: v.Address, Version: v.Version}
	for _, m := range v.Newest {
		x.Newest = append(x.Newest, m.Subject)
	}
	return x, manage.ExplainMail(err)
}

// MailboxConfirmed confirms that the mailbox that somebody has seen is the library's.
type MailboxConfirmed struct {
	ID      string
	Version uint64 `json:"Edition"`
}

func (n *Node) confirmMailbox(ctx context.Context, a MailboxConfirmed) (any, error) {
	return nil, n.manager().ConfirmMailbox(ctx, a.ID, a.Version)
}

// mailStatus is the status of a mail account in use.
type mailStatus struct {
	desk.MailAccountStatus
	name string
}

// mailStatuses returns the status of each mail account in use.
func (n *Node) mailStatuses(r desk.Reader) (out []mailStatus) {
	for _, a := range n.mail.Accounts(r) {
		if !a.Off {
			out = append(out, mailStatus{r.MailAccountStatus(a.ID), a.Name()})
		}
	}
	return out
}

// mailProblems lists the mail accounts that don't work.
func (n *Node) mailProblems(ctx context.Context) (out []problem) {
	accounts, err := desk.Get(ctx, n.store, n.actor(), n.mailStatuses)
	if err != nil {
		return []problem{{text: fmt.Sprintf("The records can't be read: %v. Run refdesk verify.", err)}}
	}
	for _, a := range accounts {
		if a.Problem != "" {
			out = append(out, problem{topic: admin.TopicMail, text: bridge.MailTrouble(a.name, a.MailAccountStatus)})
		}
	}
	return out
}
