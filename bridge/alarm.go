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

// alarm reports a chat that waits and that nobody claims. Only the node that leads at that moment does so: a late alarm is of no
// use, so no other node repeats it.
func (b *Bridge) alarm(ctx context.Context, e desk.Event) {
	b.raise(ctx, b.chatAlarm(&e, e.N), nil)
}

// chatAlarm makes the alarm about an event's chat, which has waited for some seconds.
func (b *Bridge) chatAlarm(e *desk.Event, waited uint64) webhook.Alarm {
	return webhook.Alarm{Event: e.Seq, Chat: e.Chat, Department: e.Department, Waited: time.Duration(waited) * time.Second, Board: b.page("/board")}
}

// departmentName returns the name of a department, or its ID if it is gone.
func departmentName(r desk.Reader, id string) string {
	if d, err := r.Department(id); err == nil {
		return d.Name
	}
	return id
}

// urgent reports a call for help in a chat in which somebody may be in danger, to the targets of alarms and to each contact's own address,
// and the desk learns who has got it. While nobody answers, it does so again now and then.
func (b *Bridge) urgent(ctx context.Context, e desk.Event) {
	if e.Value != "marked" && (e.Value != desk.HelpCalled || e.Ref == 0) {
		return
	}
	a := b.chatAlarm(&e, e.Ref)
	var mails []string
	contacts := map[string]string{} // by address
	caller, err := read(ctx, b, func(r desk.Reader) (string, error) {
		for _, account := range r.ContactsFor(e.Department) {
			p, err := r.StaffMember(account)
			if err != nil {
				return "", err
			}
			if p.Email != "" && account != e.Staff {
				mails, contacts[p.Email] = append(mails, p.Email), account
			}
		}
		return r.PublicName(e.Staff), nil
	})
	if err != nil {
		b.warn(ctx, "read who is told of an urgent chat", err, "chat", e.Chat)
	}
	a.Caller = cmp.Or(caller, e.Staff)
	a.Told = func(to target.Kind, address string) {
		b.helpReached(ctx, e.Chat, desk.HelpRecipient{Staff: contacts[address], By: string(to)})
	}
	b.raise(ctx, a, mails)
}

// helpReached lets the desk know whom a call for help has reached.
func (b *Bridge) helpReached(ctx context.Context, chat uint64, who desk.HelpRecipient) {
	_, err := b.propose(ctx, &desk.ReportHelp{Chat: chat, Recipient: who})
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.NoQuorum, Field: "version"}) {
		b.warn(ctx, "report whom a call for help has reached", err, "chat", chat)
	}
}

// alarmOf makes the alarm that webhooks get of an event; nil if there is nothing to tell any more. late says that it couldn't be told at once.
func (b *Bridge) alarmOf(r desk.Reader, what desk.WebhookType, e *desk.Event, late bool) (*webhook.Alarm, error) {
	var a webhook.Alarm
	switch what {
	case desk.ChatUnclaimedType:
		chat, err := r.Chat(e.Chat)
		if err != nil || late && chat.State != desk.Waiting {
			return nil, err
		}
		a = b.chatAlarm(e, e.N)
	case desk.ChatUrgentType:
		a = b.chatAlarm(e, e.Ref)
		a.Caller = cmp.Or(r.PublicName(e.Staff), e.Staff)
	case desk.MailAccountType:
		x := r.MailAccountStatus(e.Value)
		if x.Problem == "" && e.N == 0 {
			return nil, nil
		}
		return new(b.mailAccountAlarm(x, e.N)), nil
	default:
		return b.failedBackup(r)
	}
	a.Name = departmentName(r, e.Department)
	return &a, nil
}

// raise sends an alarm about a chat to the targets of its department, and by mail to further addresses.
func (b *Bridge) raise(ctx context.Context, a webhook.Alarm, mails []string) {
	name, err := desk.Get(ctx, b.store, b.node(), func(r desk.Reader) string { return departmentName(r, a.Department) })
	if err != nil {
		b.warn(ctx, "read the department of an alarm", err)
	}
	a.Name = cmp.Or(name, a.Department)
	b.tell(ctx, a, mails)
}

// MailTrouble says what is wrong with a mail account, and what to do.
func MailTrouble(name string, s desk.MailAccountStatus) string {
	then := "E-mails wait, and the desk keeps trying. See whether the server runs and can be reached."
	if s.Lasting {
		then = "E-mails wait. When that is fixed, press Test on the page Mail accounts."
	}
	return "The mail of " + name + " is at a standstill: " + s.Problem + ". " + then
}

// BackupTrouble says what is wrong with the nightly backup.
func BackupTrouble(why string) string {
	return "Something is wrong with the nightly backup: " + why + "."
}

// mailAccountAlarm makes the alarm about a mail account that doesn't work, or whose secret ends in some days. Mail can tell of it if another
// account sends.
func (b *Bridge) mailAccountAlarm(s desk.MailAccountStatus, days uint64) webhook.Alarm {
	name := "the desk"
	if a := b.accounts.named(s.Account); a != nil {
		name = a.Name()
	}
	a := webhook.Alarm{Kind: "mail-account", Head: "Mail of " + name + " is at a standstill", Said: MailTrouble(name, s), Board: b.page("/mail-accounts")}
	if days > 0 {
		a.Head = fmt.Sprintf("The sign-in of %s ends in %d days", name, days)
		if days == 1 {
			a.Head = "The sign-in of " + name + " ends tomorrow"
		}
		a.Said = a.Head + ": it needs a new client secret."
	}
	return a
}

// backupAlarm reports that the nightly backup fails.
func (b *Bridge) backupAlarm(ctx context.Context) {
	switch a, err := read(ctx, b, b.failedBackup); {
	case err != nil:
		b.warn(ctx, "read how the backups stand", err)
	case a != nil:
		b.tell(ctx, *a, nil)
	}
}

// failedBackup makes the alarm about the nightly backup; nil if all is well.
func (b *Bridge) failedBackup(r desk.Reader) (*webhook.Alarm, error) {
	x, err := r.BackupStatus()
	if err != nil || x.Problem == "" {
		return nil, err
	}
	return &webhook.Alarm{Kind: "backup", Head: "The desk’s backup needs you", Said: BackupTrouble(x.Problem), Board: b.page("/nodes")}, nil
}

// NodesAlarm reports a problem that the log doesn't carry. Without a majority no mail leaves: then only the targets that take messages hear
// of it, whichever node says so.
func (b *Bridge) NodesAlarm(ctx context.Context, head, said string, majority bool) {
	a := webhook.Alarm{Kind: "nodes", Head: head, Said: said, Board: b.page("/nodes")}
	b.notifier.Notify(a)
	b.webhooks.tellNow(ctx, a)
	if majority {
		b.mailAll(ctx, a, nil)
	}
}

// page is the address of one of the staff's pages, "" if they have none.
func (b *Bridge) page(path string) string {
	if b.cfg.Board == nil {
		return ""
	}
	return strings.TrimSuffix(b.cfg.Board(), "/board") + path
}

// tell sends an alarm to the targets that take messages, unless they are told from the records, and by mail.
func (b *Bridge) tell(ctx context.Context, a webhook.Alarm, mails []string) {
	if !b.webhooks.ready.Load() {
		b.notifier.Notify(a)
	}
	b.mailAll(ctx, a, mails)
}

// mailAll sends an alarm by mail: to the given addresses, and to those among the targets of its department.
func (b *Bridge) mailAll(ctx context.Context, a webhook.Alarm, mails []string) {
	for _, to := range b.notifier.Targets() {
		if to.Kind == target.Mail && to.For(a.Department) && !slices.Contains(mails, to.Address) {
			mails = append(mails, to.Address)
		}
	}
	m := a.Message("", b.cfg.Now())
	var all sync.WaitGroup
	defer all.Wait()
	for _, to := range mails {
		all.Go(func() {
			err := b.Send(ctx, desk.Letter{To: to, Subject: m.Title, Text: m.Text})
			switch {
			case err == nil && a.Told != nil:
				a.Told(target.Mail, to)
			case err != nil && !errors.Is(err, ErrCaptured):
				b.warn(ctx, "mail an alarm", err, "chat", a.Chat)
			}
		})
	}
}
