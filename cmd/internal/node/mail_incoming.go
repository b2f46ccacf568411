// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/wording"
)

// SkippedMailArgs are the arguments of "mail skipped", which imports or dismisses skipped emails.
type SkippedMailArgs struct {
	ID     string
	Action desk.SkippedMailAction
}

func (n *Node) decideSkippedMail(ctx context.Context, a SkippedMailArgs) (any, error) {
	return nil, n.manager().DecideSkippedMail(ctx, n.mail, a.ID, a.Action, 0)
}

// incomingMailProblems reports skipped emails, and questions that get no acknowledgement.
func (n *Node) incomingMailProblems(ctx context.Context, now time.Time) []problem {
	problems, err := desk.Get(ctx, n.store, n.actor(), func(r desk.Reader) (out []problem) {
		for _, a := range n.mail.Accounts(r) {
			if state := r.MailboxState(a.ID, a.Address); state.Skipped() > 0 {
				out = append(out, skippedMailProblem(a, state))
			}
		}

		if r.AutomaticMailLimited(desk.At(now)) {
			const head = "The hourly limit on automatic emails was reached"
			out = append(out, problem{topic: admin.TopicMail, head: head, text: head +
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
	head := "Emails to " + a.Name() + " were skipped"
	text := head + ". " + wording.SkippedMail(state)

	switch {
	case state.Importing:
	case state.Importable() > 0:
		text += fmt.Sprintf(" Run refdesk mail import %[1]s or refdesk mail dismiss %[1]s, or use the Mail accounts page.", a.ID)
	default:
		text += fmt.Sprintf(" To clear this warning, run refdesk mail dismiss %s.", a.ID)
	}
	return problem{topic: admin.TopicMail, head: head, text: text}
}
