// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

var signInMailJob = lifetime.Job{
	Name: "sign-in emails",
	Impact: "A password reset link or a warning about failed sign-ins was not sent. " +
		"To check that they work again, request a reset link on this node's sign-in page.",
}

// errNothingToSend means that an account needs no email, or cannot get one.
var errNothingToSend = errors.New("no email to send")

// reportSignInMail reports the outcome of queuing a sign-in email. Anyone can name an unknown account
// or reach a recipient's daily limit, so neither counts as a failure or a success. The report does
// not include the username, which may be a mistyped password.
func (p *Pages) reportSignInMail(ctx context.Context, err error) {
	unknown := err != nil && desk.IgnoreHidden(err) == nil
	switch {
	case unknown || errors.Is(err, errNothingToSend):
	case session.Refusal(err, desk.Busy) != nil:
		p.Log.WarnContext(ctx, "sign-in email not sent: the daily limit is reached")
	default:
		signInMailJob.Report(ctx, p.Log, err)
	}
}

// RunAccountMail sends the email triggered by unauthenticated requests, until ctx is done: requested
// links, and warnings about guessed passwords or two-factor codes (auth.Service.PasswordGuessingAlerts and
// CodeGuessingAlerts).
func (p *Pages) RunAccountMail(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-lifetime.Tick(linkInterval):
			p.SendQueuedLinks(ctx)
		case owner := <-p.Accounts.PasswordGuessingAlerts():
			p.Log.WarnContext(ctx, "someone tries passwords", "staff", owner)
			err := p.mailOwner(ctx, owner, desk.SystemMail{
				Subject: "Someone is trying to sign in as you",
				Text: "Today, several wrong passwords were entered for {account}, in a browser that you haven't used before.\n\n" +
					"If that was you, you can ignore this email. If it wasn't, nobody got in, and each further attempt is delayed for longer. " +
					"If you use this password anywhere else, please choose a new one here:\n\n{page}\n\n" +
					"You can still sign in where you usually do. In another browser, this link skips the delay. It works for {life}:\n\n{link}\n",
			})
			p.reportSignInMail(ctx, err)
		case owner := <-p.Accounts.CodeGuessingAlerts():
			p.Log.WarnContext(ctx, "someone who has the password tries codes", "staff", owner)
			err := p.mailOwner(ctx, owner, desk.SystemMail{
				Subject: "Someone knows your password",
				Text: "Today, someone entered the correct password for {account}, and then several wrong codes.\n\n" +
					"If that was you, you can ignore this email. If it wasn't, nobody got in, but someone knows your password. Please choose a new one here. " +
					"When you sign in, enter two consecutive codes from your authenticator app:\n\n{page}\n",
			})
			p.reportSignInMail(ctx, err)
		}
	}
}

// mailBypassLink emails a link that bypasses sign-in throttling, at most once an hour.
func (p *Pages) mailBypassLink(ctx context.Context, owner string) error {
	dedupKey := sha256.Sum256(fmt.Append(nil, "wait ", owner, " ", p.Config.Now().Truncate(time.Hour).Unix()))
	return p.mailOwner(ctx, owner, desk.SystemMail{
		Subject: "Sign in without waiting", ID: fmt.Sprintf("%x", dedupKey[:16]),
		Text: "Someone, hopefully you, had to wait when signing in to {account}, because many wrong passwords came from the same network.\n\n" +
			"Use this link to sign in right away with your usual password. The link works for {life}:\n\n{link}\n\n" +
			"If it wasn't you, you can ignore this email: the link is useless without your password.\n",
	})
}

// mailOwner expands the {placeholders} in a system email and sends it to the account's owner.
func (p *Pages) mailOwner(ctx context.Context, owner string, systemMail desk.SystemMail) error {
	member, library, err := p.AdminManager(p.Node()).Addressee(ctx, owner)
	if err != nil || p.Mailer == nil || member.Email == "" || member.Disabled {
		return cmp.Or(err, errNothingToSend)
	}

	token := p.Accounts.NewWaitLink(owner, p.Config.Now())
	if strings.Contains(systemMail.Text, "{link}") {
		systemMail.Deadline = desk.TimeOf(p.Config.Now().Add(auth.WaitLinkTTL))
	}

	systemMail.Name = member.Name
	systemMail.To = member.Email
	systemMail.Text = "Hello " + member.Name + ",\n\n" + strings.NewReplacer(
		"{account}", "your help desk account "+owner+" at "+library, "{page}", p.URL()+"/devices",
		"{link}", p.URL()+session.WaitLinkPath+token, "{life}", wording.DurationInWords(auth.WaitLinkTTL),
	).Replace(systemMail.Text)
	return p.Mailer.Notify(ctx, systemMail)
}

// WarnIdleAccount sends a one-time warning that an account will be disabled because its owner has not
// signed in through OIDC recently.
func (p *Pages) WarnIdleAccount(ctx context.Context, who desk.SoonIdleAccount) error {
	mailStatus, err := p.CheckMail(ctx)
	provider := p.Provider()
	if err != nil || mailStatus.None || who.Email == "" || provider == nil {
		return err
	}

	_, library, err := p.AdminManager(p.Node()).Addressee(ctx, who.Account)
	if err != nil {
		return err
	}

	zone, err := p.ReadZone(ctx, "")
	if err != nil {
		return err
	}

	day := who.At.Std().In(zone).Format("2 January 2006")
	dedupKey := sha256.Sum256([]byte("idle " + who.Account + " " + day))
	return p.Mailer.Notify(ctx, desk.SystemMail{
		Name: who.Name, To: who.Email, ID: hex.EncodeToString(dedupKey[:16]), Deadline: who.At,
		Subject: "Please sign in to the help desk at " + library,
		Text: "Hello " + who.Name + ",\n\n" +
			"You haven't signed in to the help desk at " + library + " with your " + provider.Name() + " for a long time. On " + day +
			" your account will be disabled, in XMPP clients too.\n\n" +
			"To keep it, sign in once before then:\n\n" + p.URL() + "/sign-in\n\n" +
			"If you have never used your " + provider.Name() + " there, an admin may have to link it first.\n\n" +
			"If you don't work there any more, you can ignore this email.\n",
	})
}
