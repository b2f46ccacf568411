// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"slices"
	"time"

	"refdesk/bridge"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/wording"
)

// mailFailureDays is how far back "status" counts messages that were not delivered.
const mailFailureDays = 7

// MailQueueStatus counts undelivered outgoing mail, each number up to desk.MaxCountedMails.
type MailQueueStatus struct {
	Queued  int    `json:"queued"`
	Failed  int    `json:"failed"`
	Summary string `json:"words"`
}

// StatusWithMailQueue adds the outgoing mail to the status. Counting failures reads many records,
// so the periodic health checks do without it.
func (m *Monitor) StatusWithMailQueue(ctx context.Context) (Status, error) {
	s, err := m.Status(ctx)
	if err != nil {
		return s, err
	}

	since := desk.TimeOf(m.Store.Now().AddDate(0, 0, -mailFailureDays))
	q, err := desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) MailQueueStatus {
		if m.Demo && m.Mail.Captured() { // the Outbox page is where the demo delivers
			return MailQueueStatus{Queued: r.Workload().Mails}
		}
		return MailQueueStatus{Queued: r.Workload().Mails, Failed: r.MailFailures(since)}
	})
	if err != nil {
		s.Error = err.Error()
	} else if q.Queued+q.Failed > 0 {
		q.Summary = fmt.Sprintf("Outgoing email: %d queued, %d not delivered in the last %d days. See the Outbox page.",
			q.Queued, q.Failed, mailFailureDays)
		s.Mail = &q
	}
	return s, nil
}

// mailQueueProblems reports email to patrons that no account can send.
func (m *Monitor) mailQueueProblems(ctx context.Context) []problem {
	if !m.Mail.IsMailStalled() {
		return nil
	}
	w, err := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.Workload)
	if err != nil || w.TicketMails == 0 { // mailProblems reports unreadable records
		return nil
	}

	advice := "Add an account with refdesk mail add, or switch one on under Mail accounts."
	if !m.Config.Mail.Accounts {
		advice = "Mail accounts are disabled by mail.accounts = false. On a copy of the real desk, leave them disabled."
	}

	const title = "No mail account can send"
	return []problem{{topic: adminops.TopicMail, title: title, text: fmt.Sprintf(
		"%s, and patrons are waiting for %s. %s",
		title, wording.CountPlain(w.TicketMails, "email"), advice,
	)}}
}

// suspendedMailProblems reports email to patrons that waits for its library's disabled account.
func (m *Monitor) suspendedMailProblems(ctx context.Context) []problem {
	problems, _ := desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) (out []problem) {
		counts := m.Mail.SuspendedMail(r)
		for _, a := range m.Mail.Accounts(r) {
			if counts[a.ID] == 0 {
				continue
			}

			waiting := wording.CountPlain(counts[a.ID], "email")
			if r.Workload().Mails == desk.MaxCountedMails {
				waiting = "at least " + waiting
			}

			title := "The mail account of " + a.Name() + " is disabled"
			out = append(out, problem{topic: adminops.TopicMail, title: title, text: fmt.Sprintf(
				"%s, and patrons are waiting for %s. A library's replies are not sent from another library's mailbox. "+
					"Enable the account under Mail accounts.", title, waiting,
			)})
		}
		return out
	})
	return problems // mailProblems reports unreadable records
}

// alertMailProblems reports email targets in [alarm] that no account can send to. Alerts are not
// queued, so they would be lost.
func (m *Monitor) alertMailProblems() []problem {
	cfg := m.CurrentConfig()
	targets, _ := cfg.AlertTargets() // the configuration has been validated
	byEmail := slices.ContainsFunc(targets, func(t target.Target) bool { return t.Kind == target.Mail })
	if !byEmail || !m.Mail.IsMailStalled() {
		return nil
	}

	const title = "Alerts cannot be emailed"
	return []problem{{topic: adminops.TopicMail, failedAlert: true, title: title, text: title +
		", because no mail account can send. Add one with refdesk mail add, or remove the email addresses from alarm.targets."}}
}

// mailStatus is the status of a mail account in use.
type mailStatus struct {
	desk.MailAccountStatus
	account *desk.MailAccount
}

// mailStatuses returns the status of each mail account in use.
func (m *Monitor) mailStatuses(r desk.Reader) (out []mailStatus) {
	for _, a := range m.Mail.Accounts(r) {
		allowed := m.Config.Mail.Accounts || a.ID == desk.ConfiguredMail
		if allowed && !a.Off {
			out = append(out, mailStatus{r.MailAccountStatus(a.ID), a})
		}
	}
	return out
}

// sharedMailboxes warns of accounts in use that compete for one mailbox. That is not a problem, so that
// an upgrade does not fail monitoring checks.
func (m *Monitor) sharedMailboxes(r desk.Reader) []string {
	var inUse []*desk.MailAccount
	for _, s := range m.mailStatuses(r) {
		inUse = append(inUse, s.account)
	}
	return wording.SharedMailboxes(inUse, "")
}

// mailProblems lists the mail accounts that don't work, or whose client secret expires soon.
func (m *Monitor) mailProblems(ctx context.Context) (out []problem) {
	accounts, err := desk.Get(ctx, m.Store, m.Store.Actor(), m.mailStatuses)
	if err != nil {
		return []problem{{text: fmt.Sprintf("The records can't be read: %v. Run refdesk verify.", err)}}
	}

	for _, a := range accounts {
		if a.Problem != "" {
			out = append(out, problem{
				topic:      adminops.TopicMail,
				hasEvent:   true,
				userCaused: bridge.IsRefusalProblem(a.MailAccountStatus),
				text:       bridge.DescribeMailAccountProblem(a.account, a.MailAccountStatus),
			})
		}

		// It has no topic, because the account still works.
		out = append(out, nonEmpty(problem{hasEvent: true, text: bridge.SecretWarning(a.account, m.Store.Now())})...)
	}
	return out
}

// MailFailing reports whether the last check found a mail account that doesn't work. It never blocks.
func (m *Monitor) MailFailing() bool { return m.mailFailing.Load() }

func (p problem) isMailAccountFailure() bool {
	return p.topic == adminops.TopicMail && p.hasEvent && !p.userCaused
}

// incomingMailProblems reports skipped emails, and questions that get no acknowledgement.
func (m *Monitor) incomingMailProblems(ctx context.Context, now time.Time) []problem {
	problems, err := desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) (out []problem) {
		for _, a := range m.Mail.Accounts(r) {
			if state := r.MailboxState(a.ID, a.Address); state.Skipped() > 0 {
				out = append(out, skippedMailProblem(a, state))
			}
		}

		if r.AutomaticMailLimited(desk.TimeOf(now)) {
			const title = "The hourly limit on automatic emails was reached"
			out = append(out, problem{topic: adminops.TopicMail, userCaused: true, title: title, text: title +
				". New questions still become tickets and staff replies are sent, but some patrons get no acknowledgement. " +
				"Check the newest tickets for spam."})
		}
		return out
	})
	if err != nil {
		return nil // mailProblems reports unreadable records
	}

	return problems
}

func skippedMailProblem(a *desk.MailAccount, state desk.MailboxState) problem {
	title := "Emails to " + a.Name() + " were skipped"
	text := title + ". " + wording.SkippedMail(state)

	switch {
	case state.Importing:
	case state.Importable() > 0:
		text += fmt.Sprintf(" Run refdesk mail import %[1]s or refdesk mail dismiss %[1]s, or use the Mail accounts page.", a.ID)
	default:
		text += fmt.Sprintf(" To clear this warning, run refdesk mail dismiss %s.", a.ID)
	}
	return problem{topic: adminops.TopicMail, userCaused: state.Importable() == 0, title: title, text: text}
}
