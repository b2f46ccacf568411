// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"refdesk/bridge/smtpclient"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// HasProblemTarget reports whether system problems reach an alert target or a webhook. A failing
// webhook and the desk's own mailbox do not count.
func (b *Bridge) HasProblemTarget(ctx context.Context) bool {
	for _, to := range b.notifier.Targets() {
		if to.Kind == target.Mail && to.Department == "" && !b.IsOwnAddress(ctx, to.Address) {
			return true
		}
	}

	return slices.ContainsFunc(b.webhooks.list(ctx), func(hook desk.WebhookView) bool {
		return receivesProblems(hook) && b.DescribeWebhookProblem(hook, b.cfg.Now()) == ""
	})
}

func receivesProblems(hook desk.WebhookView) bool {
	return hook.Department == "" && slices.Contains(hook.Types, desk.WebhookAlert)
}

// AdminAddresses returns the distinct email addresses of the enabled admins, except the desk's own.
func (b *Bridge) AdminAddresses(ctx context.Context) (addresses []string, err error) {
	staff, err := desk.Get(ctx, b.store, b.node(), desk.Reader.StaffList)
	for _, p := range staff {
		if p.Role != desk.RoleAdmin || p.Disabled || p.Email == "" || b.IsOwnAddress(ctx, p.Email) {
			continue
		}
		if !slices.ContainsFunc(addresses, func(a string) bool { return strings.EqualFold(a, p.Email) }) {
			addresses = append(addresses, p.Email)
		}
	}
	return addresses, err
}

// EmailAdmins sends a message about the desk's health, and fails if it reached none of the addresses.
// It bypasses the outbox, which needs a quorum and disk space, and would deliver outdated news.
func (b *Bridge) EmailAdmins(ctx context.Context, addresses []string, subject, text string) error {
	text += "\n\nYou get this email as an admin of the desk. To see the current status, or to stop these emails:\n" + b.pageURL("/nodes")

	var failed lifetime.ItemErrors
	sent := false
	for _, to := range addresses {
		err := b.sendByAnyAccount(ctx, desk.SystemMail{To: to, Subject: subject, Text: text})
		if err != nil {
			b.warn(ctx, "email an admin about problems", err)
		}
		failed.Add(err)
		sent = sent || err == nil
	}

	if sent {
		return nil
	}
	return failed.Err()
}

// sendByAnyAccount is like Send, but falls back on the other accounts, since the default one may be
// the problem. A system email that may have been delivered counts as sent.
func (b *Bridge) sendByAnyAccount(ctx context.Context, l desk.SystemMail) error {
	usual, err := desk.Get(ctx, b.store, b.node(), func(r desk.Reader) string { return b.fromAddress(r, b.defaultDepartment(r)) })
	if err != nil {
		return err
	}

	senders := []string{usual}
	for _, a := range b.accounts.enabled() {
		if a.canSend() && a.Address != "" && a != b.accounts.forAddress(usual) {
			senders = append(senders, a.Address)
		}
	}

	var first error
	for _, from := range senders {
		err := b.sendFrom(ctx, from, l)
		failure, ok := errors.AsType[*smtpclient.Error](err)
		if err == nil || (ok && failure.Kind == smtpclient.OutcomeUnknown) {
			return nil
		}
		first = cmp.Or(first, err)
	}
	return first
}
