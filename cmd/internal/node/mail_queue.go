// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/wording"
)

// DemoFile is the file in which "refdesk demo" keeps its state, beside its nodes' directories.
const DemoFile = "demo.json"

// isDemo reports whether "refdesk demo" created this node. A real desk may set http.demo_page too.
func (n *Node) isDemo() bool {
	_, err := os.Stat(filepath.Join(n.cfg.Desk.Dir, "..", "..", DemoFile))
	return n.cfg.HTTP.DemoPage && err == nil
}

// mailFailureDays is how far back "status" counts messages that were not delivered.
const mailFailureDays = 7

// MailQueueStatus counts undelivered outgoing mail, each number up to desk.MaxCountedMails.
type MailQueueStatus struct {
	Queued  int    `json:"queued"`
	Failed  int    `json:"failed"`
	Summary string `json:"words"`
}

// statusWithMailQueue adds the outgoing mail to the status. Counting failures reads many records,
// so the periodic health checks do without it.
func (n *Node) statusWithMailQueue(ctx context.Context, _ struct{}) (StatusResult, error) {
	s, err := n.status(ctx, struct{}{})
	if err != nil {
		return s, err
	}

	since := desk.At(time.Now().AddDate(0, 0, -mailFailureDays))
	q, err := desk.Get(ctx, n.store, n.actor(), func(r desk.Reader) MailQueueStatus {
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
func (n *Node) mailQueueProblems(ctx context.Context) []problem {
	if !n.mail.Stalled() {
		return nil
	}
	w, err := desk.Get(ctx, n.store, n.actor(), desk.Reader.Workload)
	if err != nil || w.TicketMails == 0 { // mailProblems reports unreadable records
		return nil
	}

	const head = "No mail account can send"
	return []problem{{topic: admin.TopicMail, head: head, text: fmt.Sprintf(
		"%s, and patrons are waiting for %s. Add an account with refdesk mail add, or switch one on under Mail accounts.",
		head, wording.CountPlain(w.TicketMails, "email"),
	)}}
}

// MailRemoved is the result of "mail remove".
type MailRemoved struct {
	Stalled bool // no account is left that can send
	Queued  int
}

func (n *Node) removeMail(ctx context.Context, a ByID) (MailRemoved, error) {
	if err := n.manager().RemoveMailAccount(ctx, a.ID); err != nil {
		return MailRemoved{}, err
	}

	return desk.Get(ctx, n.store, n.actor(), func(r desk.Reader) MailRemoved {
		sender := desk.MailSender(n.mail.Accounts(r), func(*desk.MailAccount) bool { return true })
		return MailRemoved{Stalled: sender == nil || sender.Off, Queued: r.Workload().Mails}
	})
}
