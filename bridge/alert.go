// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/bridge/webhook"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
)

// alertUnclaimed sends the alert for an unclaimed chat. Only the current leader sends it. It is not
// repeated after a failover, because a late alert is useless.
func (b *Bridge) alertUnclaimed(ctx context.Context, e desk.Event) {
	b.raise(ctx, b.chatAlert(&e, e.N), nil)
}

// chatAlert builds the alert for the event's chat. waited is in seconds.
func (b *Bridge) chatAlert(e *desk.Event, waited uint64) webhook.Alert {
	return webhook.Alert{
		Event:      e.Seq,
		Chat:       e.Chat,
		Department: e.Department,
		Waited:     time.Duration(waited) * time.Second,
		URL:        b.pageURL(fmt.Sprint("/chats/", e.Chat)),
	}
}

// departmentName returns the name of a department, or its ID if it is gone.
func departmentName(r desk.Reader, id string) string {
	if d, err := r.Department(id); err == nil {
		return d.Name
	}
	return id
}

// alertUrgent sends an urgent chat's call for help to the alert targets and to each emergency
// contact, and records who was reached. The event repeats until the call is answered.
func (b *Bridge) alertUrgent(ctx context.Context, e desk.Event) {
	if e.Value != desk.ValueMarked && (e.Value != desk.HelpCalled || e.Ref == 0) {
		return
	}

	a := b.chatAlert(&e, e.Ref)
	var emails []string
	contacts := map[string]string{} // by address
	caller, err := read(ctx, b, func(r desk.Reader) (string, error) {
		for _, account := range r.ContactsFor(e.Department) {
			p, err := r.StaffMember(account)
			if err != nil {
				return "", err
			}
			if p.Email != "" && account != e.Staff {
				emails = append(emails, p.Email)
				contacts[p.Email] = account
			}
		}
		return r.PublicName(e.Staff), nil
	})
	if err != nil {
		b.warn(ctx, "read urgent chat contacts", err, "chat", e.Chat)
	}

	a.Caller = cmp.Or(caller, e.Staff)
	a.Told = func(to target.Kind, address string) {
		b.helpReached(ctx, e.Chat, desk.HelpRecipient{Staff: contacts[address], By: string(to)})
	}
	b.raise(ctx, a, emails)
}

// helpReached records that a call for help was delivered to a recipient.
func (b *Bridge) helpReached(ctx context.Context, chat uint64, who desk.HelpRecipient) {
	_, err := b.propose(ctx, &desk.ReportHelpCall{Chat: chat, Recipient: who})
	if err != nil {
		b.warn(ctx, "record delivery of a call for help", err, "chat", chat)
	}
}

// alertOf builds the webhook alert for an event, or returns nil if it is obsolete. late is set for
// retries.
func (b *Bridge) alertOf(r desk.Reader, what desk.WebhookType, e *desk.Event, late bool) (*webhook.Alert, error) {
	var a webhook.Alert
	switch what {
	case desk.ChatUnclaimedType:
		chat, err := r.Chat(e.Chat)
		if err != nil || (late && chat.State != desk.Waiting) {
			return nil, err
		}
		a = b.chatAlert(e, e.N)
	case desk.ChatUrgentType:
		a = b.chatAlert(e, e.Ref)
		a.Caller = cmp.Or(r.PublicName(e.Staff), e.Staff)
	case desk.MailAccountType:
		x := r.MailAccountStatus(e.Value)
		if x.Problem == "" && e.N == 0 {
			return nil, nil
		}
		return new(b.mailAccountAlert(x, e.N)), nil
	default:
		return b.failedBackup(r)
	}

	a.Name = departmentName(r, e.Department)
	return &a, nil
}

// raise sends a chat alert to its department's targets and to the given email addresses.
func (b *Bridge) raise(ctx context.Context, a webhook.Alert, emails []string) {
	name, err := desk.Get(ctx, b.store, b.node(), func(r desk.Reader) string { return departmentName(r, a.Department) })
	if err != nil {
		b.warn(ctx, "read the department of an alert", err)
	}
	a.Name = cmp.Or(name, a.Department)
	b.sendAlert(ctx, a, emails)
}

// DescribeMailProblem describes a mail account's problem and how to fix it.
func DescribeMailProblem(name string, s desk.MailAccountStatus) string {
	advice := "Emails stay queued, and the desk will keep trying. Check that the server is running and reachable."
	if s.Permanent {
		advice = "Emails stay queued. Once the problem is fixed, click Test on the Mail accounts page."
	}
	if IsRefusalProblem(s) { // a self-test would pass
		advice = "Emails stay queued and are retried. Show this reply to your mail administrator, " +
			"and check the fix with refdesk mail test " + s.Account + " --to ADDRESS."
	}
	return stoppedText(name, s) + advice
}

// stoppedText describes a mail account's problem. Advice follows it.
func stoppedText(name string, s desk.MailAccountStatus) string {
	return "Email for " + name + " has stopped: " + strings.TrimRight(s.Problem, ".") + ". "
}

// DescribeBackupProblem describes a failure of the nightly backup.
func DescribeBackupProblem(why string) string {
	return "Something is wrong with the nightly backup: " + strings.TrimRight(why, ".") + "."
}

// mailAccountAlert builds the alert for a failing account or, if days > 0, an expiring client
// secret. The alert can still be emailed through another account.
func (b *Bridge) mailAccountAlert(s desk.MailAccountStatus, days uint64) webhook.Alert {
	account := &desk.MailAccount{}
	if a := b.accounts.byID(s.Account); a != nil {
		account = &a.MailAccount
	}

	name := account.Name()
	a := webhook.Alert{
		Kind: "mail-account",
		Head: "Email for " + name + " has stopped",
		Said: DescribeMailAccountProblem(account, s),
		URL:  b.pageURL("/mail-accounts"),
	}

	if days > 0 {
		a.Head = fmt.Sprintf("The sign-in for %s expires in %d days", name, days)
		if days == 1 {
			a.Head = "The sign-in for " + name + " expires tomorrow"
		}
		a.Said = a.Head + ": it needs a new client secret."
	}
	return a
}

// backupAlert reports that the nightly backup fails.
func (b *Bridge) backupAlert(ctx context.Context) {
	switch a, err := read(ctx, b, b.failedBackup); {
	case err != nil:
		b.warn(ctx, "read backup status", err)
	case a != nil:
		b.sendAlert(ctx, *a, nil)
	}
}

// failedBackup builds the alert for a failed nightly backup, or returns nil if there is no failure.
func (b *Bridge) failedBackup(r desk.Reader) (*webhook.Alert, error) {
	x, err := r.BackupStatus()
	if err != nil || x.Problem == "" {
		return nil, err
	}

	return &webhook.Alert{
		Kind: "backup",
		Head: "The desk’s backup needs attention",
		Said: DescribeBackupProblem(x.Problem),
		URL:  b.pageURL("/nodes"),
	}, nil
}

// SendClusterAlert sends a cluster alert from any node, bypassing the Raft log. Without a quorum it goes
// only to webhooks, not by email.
func (b *Bridge) SendClusterAlert(ctx context.Context, head, text string, majority bool) {
	a := webhook.Alert{Kind: "nodes", Head: head, Said: text, URL: b.pageURL("/nodes")}
	b.notifier.Notify(a)
	b.webhooks.sendDirect(ctx, a)
	if majority {
		b.emailAlert(ctx, a, nil)
	}
}

// pageURL returns the absolute URL of a staff page, or "" if no base URL is configured.
func (b *Bridge) pageURL(path string) string {
	if b.cfg.Board == nil {
		return ""
	}
	return strings.TrimSuffix(b.cfg.Board(), "/board") + path
}

// sendAlert emails an alert. It also notifies the configured webhooks directly, unless the
// replicated webhook queue handles them.
func (b *Bridge) sendAlert(ctx context.Context, a webhook.Alert, emails []string) {
	if !b.webhooks.ready.Load() {
		b.notifier.Notify(a)
	}
	b.emailAlert(ctx, a, emails)
}

// emailAlert emails an alert to the given addresses and to its department's email targets.
func (b *Bridge) emailAlert(ctx context.Context, a webhook.Alert, emails []string) {
	for _, to := range b.notifier.Targets() {
		if to.Kind == target.Mail && to.For(a.Department) && !slices.Contains(emails, to.Address) {
			emails = append(emails, to.Address)
		}
	}

	m := a.Message("", b.cfg.Now())
	var all sync.WaitGroup
	defer all.Wait()

	for _, to := range emails {
		all.Go(func() {
			err := b.Send(ctx, desk.SystemMail{To: to, Subject: m.Title, Text: m.Text})
			switch {
			case err == nil && a.Told != nil:
				a.Told(target.Mail, to)
			case err != nil && !errors.Is(err, ErrCaptured):
				b.warn(ctx, "send alert email", err, "chat", a.Chat)
			}
		})
	}
}
